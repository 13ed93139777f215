package dev.cpgen.provision.kind;

import dev.cpgen.provision.run.Ledger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The brokers' replication rate. All moves share it, so one that somebody else has set stays as it is. Brokers before
 * Kafka 4 do not return its value; then the record alone says whose it is.
 */
final class Throttle {
    private static final List<String> RATES =
            List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");

    private final Admin admin;
    private final Configs configs;
    private final String rate;
    private final Ledger ledger;

    Throttle(Admin admin, long rate, Ledger ledger) {
        this.admin = admin;
        this.rate = Long.toString(rate);
        this.ledger = ledger;
        configs = new Configs(admin, ConfigResource.Type.BROKER);
    }

    void set() throws Exception {
        Set<String> brokers = ours();
        ledger.update(brokers, (broker, entry) -> entry.managed.add(rate));
        alter(brokers, rate);
    }

    void remove() throws Exception {
        Set<String> brokers = ours();
        alter(brokers, null);
        ledger.forget(brokers);
    }

    /** Returns the brokers that have no rate, or one that a run has set. */
    private Set<String> ours() throws Exception {
        List<String> all = new ArrayList<>();
        for (Node broker : admin.describeCluster().nodes().get()) all.add(broker.idString());
        Set<String> ours = new TreeSet<>();
        configs.own(all, false).forEach((broker, own) -> {
            Set<String> set = ledger.get(broker).managed;
            Predicate<TopicPlan.Property> isOurs =
                    now -> now == null || (now.value == null ? !set.isEmpty() : set.contains(now.value));
            if (RATES.stream().map(own::get).allMatch(isOurs)) ours.add(broker);
        });
        return ours;
    }

    private void alter(Set<String> brokers, String value) throws Exception {
        Map<String, String> rates = new HashMap<>();
        for (String name : RATES) rates.put(name, value);
        configs.alterAndWait(brokers.stream().collect(Collectors.toMap(broker -> broker, broker -> rates)));
    }
}
