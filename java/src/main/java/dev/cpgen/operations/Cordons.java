package dev.cpgen.operations;

import dev.cpgen.placement.Goal;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.reassignment.Configs;
import dev.cpgen.reassignment.Marks;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Keeps new partitions off what leaves (KIP-1066). It needs Kafka 4.3 and its metadata version. */
final class Cordons {
    private static final String PROPERTY = "cordoned.log.dirs";

    private final Admin admin;
    private final Configs brokers;
    /** `*` or paths, by broker. */
    private final Marks marks;

    Cordons(Admin admin, Journal journal) {
        this.admin = admin;
        brokers = new Configs(admin, ConfigResource.Type.BROKER);
        marks = new Marks(journal, "cordons");
    }

    /** Cordons what leaves, and lifts the cordons that runs have put on other brokers that serve. */
    void follow(Goal goal) throws ExecutionException, InterruptedException {
        Map<String, Set<String>> known = marks.all();
        for (int id : Health.serving(admin)) {
            String broker = Integer.toString(id);
            Set<String> wanted = goal.leaving.contains(id) ? Set.of("*") : goal.leavingDisks.getOrDefault(id, Set.of());
            Set<String> ours = known.getOrDefault(broker, Set.of());
            if (!wanted.isEmpty() || !ours.isEmpty()) set(broker, wanted, ours);
        }
    }

    private void set(String broker, Set<String> wanted, Set<String> ours)
            throws ExecutionException, InterruptedException {
        Config config = brokers.read(Set.of(broker)).get(broker);
        if (config.get(PROPERTY) == null) return;
        Set<String> now = Configs.list(config, PROPERTY);
        Set<String> next = new TreeSet<>(now);
        next.removeAll(ours);
        if (next.contains("*")) return;
        Set<String> added = new TreeSet<>(wanted);
        added.removeAll(next);
        // `*` cannot stand beside paths.
        if (added.contains("*") && !next.isEmpty()) return;
        next.addAll(added);
        if (next.equals(now) && !added.isEmpty()) return;
        if (!added.isEmpty()) marks.add(Map.of(broker, added));
        try {
            brokers.write(Map.of(broker, Collections.singletonMap(PROPERTY, Configs.joined(next))));
            System.out.println("Broker " + broker + (added.isEmpty() ? " is uncordoned." : " is cordoned: " + added));
        } catch (ExecutionException error) {
            Throwable cause = error.getCause();
            boolean isRefused =
                    cause instanceof InvalidConfigurationException || cause instanceof InvalidRequestException;
            if (added.isEmpty() || !isRefused) throw error;
            System.out.println(
                    "Broker " + broker + " cannot be cordoned, and may get new partitions: " + cause.getMessage());
            added.clear();
        }
        if (added.isEmpty()) marks.remove(Set.of(broker));
    }

    /** True if a run has cordoned this broker. */
    boolean has(int broker) {
        return marks.all().containsKey(Integer.toString(broker));
    }

    /** Lifts the cordon of a stopped broker, which only controllers can do. Its id would come back cordoned. */
    void lift(int id, Admin controllers) throws ExecutionException, InterruptedException {
        Map<String, Map<String, String>> change =
                Map.of(Integer.toString(id), Collections.singletonMap(PROPERTY, null));
        new Configs(controllers, ConfigResource.Type.BROKER).write(change);
        marks.remove(change.keySet());
    }
}
