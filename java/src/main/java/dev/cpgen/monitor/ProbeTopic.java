package dev.cpgen.monitor;

import dev.cpgen.common.Placement;
import dev.cpgen.common.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The topic of the probe. Each broker leads one of its partitions, so that the probe reaches all of them. */
final class ProbeTopic {
    private static final String HOUR = "3600000";
    private static final Map<String, String> CONFIG =
            Map.of("cleanup.policy", "delete", "retention.ms", HOUR, "segment.ms", HOUR);

    private final String name;
    private final int replicas;

    ProbeTopic(String name, int replicas) {
        this.name = name;
        this.replicas = replicas;
    }

    /** Creates the topic, or corrects it. Returns its partitions with their ends. */
    Map<TopicPartition, Long> reconcile(Admin admin) throws Exception {
        Collection<Node> brokers = admin.describeCluster().nodes().get();
        TopicDescription topic = describe(admin);
        // A broker may be away for a moment. Without it, replicas would get a wrong place.
        if (brokers.size() >= replicas) {
            if (topic == null) {
                create(admin, brokers);
                return Map.of();
            }
            configure(admin);
            place(admin, brokers, topic);
            lead(admin, topic);
        } else if (topic == null) {
            throw new Refusal("it needs " + replicas + " brokers, and " + brokers.size() + " are there");
        }
        return ends(admin, topic);
    }

    private TopicDescription describe(Admin admin) throws Exception {
        try {
            return admin.describeTopics(List.of(name)).allTopicNames().get().get(name);
        } catch (ExecutionException error) {
            if (error.getCause() instanceof UnknownTopicOrPartitionException) return null;
            throw error;
        }
    }

    private void create(Admin admin, Collection<Node> brokers) throws Exception {
        Placement placement = new Placement(brokers, List.of());
        Map<Integer, List<Integer>> partitions = new TreeMap<>();
        for (Node broker : brokers) partitions.put(partitions.size(), ledBy(broker, placement));
        try {
            admin.createTopics(List.of(new NewTopic(name, partitions).configs(CONFIG)))
                    .all()
                    .get();
        } catch (ExecutionException error) {
            // The broker that described it did not know it yet.
            if (!(error.getCause() instanceof TopicExistsException)) throw error;
        }
    }

    private List<Integer> ledBy(Node broker, Placement placement) {
        return placement.of(new TopicPartitionInfo(0, broker, List.of(broker), List.of(broker)), replicas);
    }

    private void configure(Admin admin) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        Config now = admin.describeConfigs(List.of(resource)).all().get().get(resource);
        List<AlterConfigOp> changes = new ArrayList<>();
        CONFIG.forEach((property, value) -> {
            ConfigEntry entry = now.get(property);
            if (entry == null || !value.equals(entry.value()))
                changes.add(new AlterConfigOp(new ConfigEntry(property, value), OpType.SET));
        });
        if (!changes.isEmpty())
            admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
    }

    /**
     * Adds partitions for new brokers, and gives all partitions the right number of replicas. Existing partitions stay
     * where they are: somebody may have emptied a broker to remove it.
     */
    private void place(Admin admin, Collection<Node> brokers, TopicDescription topic) throws Exception {
        Map<Integer, Node> without = new TreeMap<>();
        for (Node broker : brokers) without.put(broker.id(), broker);
        for (TopicPartitionInfo partition : topic.partitions())
            without.remove(partition.replicas().get(0).id());
        Placement placement = new Placement(brokers, List.of(topic));
        int missing = brokers.size() - topic.partitions().size();
        List<List<Integer>> more = new ArrayList<>();
        for (Node broker : without.values()) {
            if (more.size() < missing) more.add(ledBy(broker, placement));
        }
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            if (partition.replicas().size() == replicas) continue;
            List<Integer> target = placement.of(partition, replicas);
            moves.put(of(partition), Optional.of(new NewPartitionReassignment(target)));
        }
        if (!more.isEmpty()) {
            int count = topic.partitions().size() + more.size();
            admin.createPartitions(Map.of(name, NewPartitions.increaseTo(count, more)))
                    .all()
                    .get();
        }
        if (moves.isEmpty()) return;
        boolean isMoving = !admin.listPartitionReassignments(moves.keySet())
                .reassignments()
                .get()
                .isEmpty();
        if (!isMoving) admin.alterPartitionReassignments(moves).all().get();
    }

    /** Makes the first replicas the leaders again after their brokers were away. */
    private void lead(Admin admin, TopicDescription topic) throws Exception {
        Set<TopicPartition> others = new HashSet<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            Node first = partition.replicas().get(0);
            if (!first.equals(partition.leader()) && partition.isr().contains(first)) others.add(of(partition));
        }
        // If it does not work now, it will in the next round.
        if (!others.isEmpty())
            admin.electLeaders(ElectionType.PREFERRED, others).partitions().get();
    }

    private Map<TopicPartition, Long> ends(Admin admin, TopicDescription topic) throws Exception {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            if (partition.leader() != null) request.put(of(partition), OffsetSpec.latest());
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (Map.Entry<TopicPartition, ListOffsetsResult.ListOffsetsResultInfo> end :
                admin.listOffsets(request).all().get().entrySet()) {
            ends.put(end.getKey(), end.getValue().offset());
        }
        return ends;
    }

    private TopicPartition of(TopicPartitionInfo partition) {
        return new TopicPartition(name, partition.partition());
    }
}
