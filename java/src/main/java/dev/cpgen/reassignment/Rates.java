package dev.cpgen.reassignment;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The rates at which brokers copy replicas. All moves share them, so a rate that somebody else has set stays as it is.
 * Brokers before Kafka 4 hide the value of a rate; then the record alone says whose it is.
 */
public final class Rates {
    private static final String LEADER = "leader.replication.throttled.rate";
    /** Earlier releases have set it, so it is still removed. `Copies` says why it is not set. */
    private static final String FOLLOWER = "follower.replication.throttled.rate";
    /** It limits copies between the disks of a broker. These are in no ISR. */
    private static final String DISKS = "replica.alter.log.dirs.io.max.bytes.per.second";

    private final Admin admin;
    private final Configs brokers;
    private final Marks marks;
    private final List<String> properties;

    private long lastThrottle;
    private Map<Integer, Long> lastShares = Map.of();

    /** `marks` has `PROPERTY=RATE` by broker. Earlier releases of provisioning wrote only `RATE`, for both of its rates. */
    public Rates(Admin admin, Marks marks, boolean movesBetweenDisks) {
        this.admin = admin;
        this.marks = marks;
        brokers = new Configs(admin, ConfigResource.Type.BROKER);
        properties = movesBetweenDisks ? List.of(LEADER, FOLLOWER, DISKS) : List.of(LEADER, FOLLOWER);
    }

    /** Returns the properties of the brokers that serve. */
    private Map<String, Config> read() throws ExecutionException, InterruptedException {
        Set<String> serving = new TreeSet<>();
        for (Node node : admin.describeCluster().nodes().get()) serving.add(node.idString());
        return brokers.read(serving);
    }

    /** Returns the rates that a broker lacks, or that a run has set, each with the value that resets it. */
    private Map<String, String> ours(Config config, Set<String> recorded) {
        Map<String, String> resets = new TreeMap<>();
        for (String property : properties) {
            ConfigEntry now = config.get(property);
            boolean isUnset = now == null || now.source() != ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG;
            if (isUnset || recorded.stream().anyMatch(mark -> claims(mark, now))) resets.put(property, null);
        }
        return resets;
    }

    private static boolean claims(String mark, ConfigEntry entry) {
        String rate = mark.substring(mark.indexOf('=') + 1);
        return (mark.equals(rate) || mark.startsWith(entry.name() + "="))
                && (entry.value() == null || entry.value().equals(rate));
    }

    /** Calls `set` if its rates differ from the last ones. */
    public void follow(Copies copies, long throttle) throws ExecutionException, InterruptedException {
        if (throttle != lastThrottle || !copies.rates(throttle).equals(lastShares)) set(copies, throttle);
    }

    /** Gives each broker its rate for these copies. One that sends nothing gets the lowest, in case it becomes a leader. */
    public void set(Copies copies, long throttle) throws ExecutionException, InterruptedException {
        Map<Integer, Long> shares = copies.rates(throttle);
        long lowest = shares.isEmpty() ? throttle : Collections.min(shares.values());
        Map<String, Set<String>> recorded = marks.all();
        Map<String, Set<String>> newMarks = new HashMap<>();
        Map<String, Map<String, String>> changes = new TreeMap<>();
        read().forEach((broker, config) -> {
            Map<String, String> rates = ours(config, recorded.getOrDefault(broker, Set.of()));
            rates.replace(LEADER, Long.toString(shares.getOrDefault(Integer.valueOf(broker), lowest)));
            rates.replace(DISKS, Long.toString(throttle));
            rates.forEach((property, rate) -> {
                if (rate != null)
                    newMarks.computeIfAbsent(broker, none -> new TreeSet<>()).add(property + "=" + rate);
            });
            changes.put(broker, rates);
        });
        marks.add(newMarks);
        brokers.write(changes);
        lastThrottle = throttle;
        lastShares = shares;
    }

    /** Removes the rates that runs have set. Returns the brokers that keep theirs for now, because they are down. */
    public Set<String> remove() throws ExecutionException, InterruptedException {
        Map<String, Set<String>> recorded = marks.all();
        lastThrottle = 0;
        if (recorded.isEmpty()) return Set.of();
        Map<String, Map<String, String>> changes = new TreeMap<>();
        read().forEach((broker, config) -> {
            if (recorded.containsKey(broker)) changes.put(broker, ours(config, recorded.get(broker)));
        });
        brokers.write(changes);
        marks.remove(changes.keySet());
        return marks.all().keySet();
    }
}
