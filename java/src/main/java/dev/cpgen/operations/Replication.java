package dev.cpgen.operations;

import dev.cpgen.operations.ReplicationChanges.Cluster;
import dev.cpgen.operations.ReplicationChanges.Minimums;
import dev.cpgen.placement.Survey;
import dev.cpgen.reassignment.Configs;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Carries replication factors and values of `min.insync.replicas` to the topics and the cluster that exist.
 *
 * <p>Each round measures the cluster and decides anew, so a run can be killed at any time. It then takes the first step
 * that is left: lower minimums, change replicas, wait until all are in sync, raise minimums. So no topic ever needs more
 * replicas than it has. The run ends with a round that finds nothing to do.
 */
final class Replication {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final List<String> READ_BACK = List.of("the changes are read back");

    private final Admin admin;
    private final Operation operation;
    private final Configs ofTopics;
    private final Configs ofBrokers;

    Replication(Admin admin, Operation operation) {
        this.admin = admin;
        this.operation = operation;
        ofTopics = new Configs(admin, ConfigResource.Type.TOPIC);
        ofBrokers = new Configs(admin, ConfigResource.Type.BROKER);
    }

    void run(Properties client, LongSupplier throttle) throws InterruptedException {
        // A lower minimum is a way out of an outage. It cannot wait for all brokers, nor for a lock in a topic.
        if (operation.replication.replicas.isEmpty()) {
            Check.insist(() -> round(List::of));
            return;
        }
        operation.goal.balance = false;
        try (Scaling scaling = new Scaling(admin, client, operation, throttle)) {
            scaling.move(mover -> () -> round(mover));
        }
    }

    private List<String> round(Check mover) throws ExecutionException, InterruptedException, IOException {
        ReplicationChanges changes = new ReplicationChanges(operation.replication, measure());
        if (!changes.lowered.isEmpty()) return write(changes.lowered);
        operation.goal.replicas = changes.replicas;
        List<String> moving = mover.reasons();
        if (!moving.isEmpty()) return moving;
        changes.replicas.forEach((topic, count) -> System.out.println(topic + ": replicas " + count));
        if (!changes.replicas.isEmpty()) return READ_BACK;
        List<String> lagging = changes.needsMoreInSync ? new Health(admin, operation).reasons() : List.of();
        return !lagging.isEmpty() || changes.raised.isEmpty() ? lagging : write(changes.raised);
    }

    private Cluster measure() throws ExecutionException, InterruptedException {
        Cluster cluster = new Cluster();
        cluster.staying = operation.brokers.size() - operation.replication.leaving.size();
        Set<String> brokers = new TreeSet<>(Set.of(ReplicationChanges.CLUSTER));
        Health.serving(admin).forEach(id -> brokers.add(id.toString()));
        ofBrokers.read(brokers).forEach((broker, config) -> {
            boolean isCluster = broker.equals(ReplicationChanges.CLUSTER);
            Integer dynamic = minimum(
                    config,
                    isCluster ? ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG : ConfigSource.DYNAMIC_BROKER_CONFIG);
            if (dynamic != null) cluster.dynamicMinIsr.put(broker, dynamic);
            if (isCluster) return;
            // While brokers differ, the lowest value counts, so that no rise is missed.
            int inherited = Integer.parseInt(config.get(MIN_ISR).value().strip());
            cluster.inheritedMinIsr =
                    cluster.inheritedMinIsr == 0 ? inherited : Math.min(inherited, cluster.inheritedMinIsr);
        });
        List<TopicDescription> topics = Survey.topics(admin);
        Map<TopicPartition, PartitionReassignment> moves =
                admin.listPartitionReassignments().reassignments().get();
        Map<String, Config> configs =
                ofTopics.read(topics.stream().map(TopicDescription::name).collect(Collectors.toList()));
        for (TopicDescription topic : topics) {
            if (!configs.containsKey(topic.name())) continue;
            IntSummaryStatistics counts = topic.partitions().stream()
                    .mapToInt(info -> {
                        PartitionReassignment move = moves.get(new TopicPartition(topic.name(), info.partition()));
                        return move == null
                                ? info.replicas().size()
                                : move.replicas().size()
                                        - move.removingReplicas().size();
                    })
                    .summaryStatistics();
            Integer own = minimum(configs.get(topic.name()), ConfigSource.DYNAMIC_TOPIC_CONFIG);
            cluster.topics.add(new ReplicationChanges.Topic(topic.name(), counts.getMin(), counts.getMax(), own));
        }
        return cluster;
    }

    /** Returns the minimum if it comes from `source`, or else null. */
    private static Integer minimum(Config config, ConfigSource source) {
        ConfigEntry entry = config.get(MIN_ISR);
        return entry == null || entry.source() != source
                ? null
                : Integer.valueOf(entry.value().strip());
    }

    private List<String> write(Minimums minimums) throws ExecutionException, InterruptedException {
        write(ofTopics, minimums.ofTopics, "");
        write(ofBrokers, minimums.ofBrokers, "broker ");
        return READ_BACK;
    }

    private static void write(Configs configs, Map<String, Integer> minimums, String kind)
            throws ExecutionException, InterruptedException {
        Map<String, Map<String, String>> changes = new HashMap<>();
        minimums.forEach((name, value) ->
                changes.put(name, Collections.singletonMap(MIN_ISR, value == null ? null : value.toString())));
        configs.write(changes);
        minimums.forEach((name, value) -> System.out.println((name.isEmpty() ? "the cluster" : kind + name) + ": "
                + MIN_ISR + " " + ReplicationChanges.text(value)));
    }
}
