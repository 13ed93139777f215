package dev.cpgen.operations;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Gives the topic with the record its full replicas. It has fewer if it was created while a broker was down. */
final class RecordReplicas implements Check {
    private static final int WANTED = 3;

    private final Admin admin;
    private final TopicPartition partition;
    private boolean hasGrown;

    RecordReplicas(Admin admin, String topic) {
        this.admin = admin;
        partition = new TopicPartition(topic, 0);
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        String topic = partition.topic();
        TopicPartitionInfo info = admin.describeTopics(Set.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .get(0);
        List<Node> wanted =
                grown(info.replicas(), admin.describeCluster().nodes().get());

        if (wanted.size() > info.replicas().size()) {
            List<Integer> ids = wanted.stream().map(Node::id).collect(Collectors.toList());
            admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(ids))))
                    .all()
                    .get();
            hasGrown = true;
            return List.of("topic " + topic + " gets " + ids.size() + " replicas");
        }
        if (!hasGrown) return List.of();
        if (info.isr().size() < wanted.size()) return List.of("the new replicas of topic " + topic + " catch up");

        ConfigEntry minimum = new ConfigEntry("min.insync.replicas", Integer.toString(wanted.size() - 1));
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(minimum, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        return List.of();
    }

    /** Returns the replicas, with as many of the serving brokers as they lack. Those in a further rack come first. */
    static List<Node> grown(List<Node> replicas, Collection<Node> serving) {
        List<Node> all = new ArrayList<>(replicas);
        Comparator<Node> byRack = Comparator.comparing(
                broker -> all.stream().anyMatch(replica -> Objects.equals(replica.rack(), broker.rack())));
        while (all.size() < WANTED) {
            Optional<Node> next = serving.stream()
                    .filter(broker -> all.stream().noneMatch(replica -> replica.id() == broker.id()))
                    .min(byRack.thenComparing(Node::id));
            if (next.isEmpty()) break;
            all.add(next.get());
        }
        return all;
    }
}
