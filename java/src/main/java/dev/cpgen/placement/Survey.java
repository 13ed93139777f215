package dev.cpgen.placement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads a snapshot from Kafka. */
public final class Survey {
    private static final int TOPICS_PER_REQUEST = 1000;

    private Survey() {}

    /** Returns all topics, the internal ones too. */
    public static List<TopicDescription> topics(Admin admin) throws ExecutionException, InterruptedException {
        return topics(
                admin,
                admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get());
    }

    /** Returns those of the named topics that exist. */
    public static List<TopicDescription> topics(Admin admin, Collection<String> wanted)
            throws ExecutionException, InterruptedException {
        List<String> names = new ArrayList<>(wanted);
        List<TopicDescription> topics = new ArrayList<>();
        for (int from = 0; from < names.size(); from += TOPICS_PER_REQUEST) {
            List<String> some = names.subList(from, Math.min(names.size(), from + TOPICS_PER_REQUEST));
            for (KafkaFuture<TopicDescription> topic :
                    admin.describeTopics(some).topicNameValues().values()) {
                try {
                    topics.add(topic.get());
                } catch (ExecutionException error) {
                    if (!(error.getCause() instanceof UnknownTopicOrPartitionException)) throw error;
                }
            }
        }
        return topics;
    }

    public static Snapshot read(Admin admin, Collection<TopicDescription> topics)
            throws ExecutionException, InterruptedException {
        Map<Integer, Snapshot.Broker> brokers = new TreeMap<>();
        Map<TopicPartition, Snapshot.Partition> partitions = new HashMap<>();
        Snapshot snapshot = new Snapshot();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo info : topic.partitions()) {
                Snapshot.Partition partition = new Snapshot.Partition();
                partition.topic = topic.name();
                partition.partition = info.partition();
                partition.replicas = info.replicas().stream().mapToInt(Node::id).toArray();
                partition.disks = new int[partition.replicas.length];
                Arrays.fill(partition.disks, -1);
                for (Node node : info.replicas()) if (!brokers.containsKey(node.id())) add(brokers, node, true);
                partitions.put(new TopicPartition(topic.name(), info.partition()), partition);
                snapshot.partitions.add(partition);
            }
        }
        for (Node node : admin.describeCluster().nodes().get()) {
            Snapshot.Broker broker = add(brokers, node, false);
            // One broker at a time, because each answer lists all its replicas.
            Map<String, LogDirDescription> disks = admin.describeLogDirs(List.of(node.id()))
                    .descriptions()
                    .get(node.id())
                    .get();
            for (Map.Entry<String, LogDirDescription> disk : new TreeMap<>(disks).entrySet())
                addDisk(broker, disk.getKey(), disk.getValue(), partitions);
        }
        for (TopicDescription topic : topics)
            for (TopicPartitionInfo info : topic.partitions())
                findOffline(partitions.get(new TopicPartition(topic.name(), info.partition())), info, brokers);
        snapshot.brokers.addAll(brokers.values());
        return snapshot;
    }

    /** Kafka lists no replicas for a failed disk. They are those that no other disk has, and that do not serve. */
    private static void findOffline(
            Snapshot.Partition partition, TopicPartitionInfo info, Map<Integer, Snapshot.Broker> brokers) {
        boolean hasLeader = info.leader() != null && !info.leader().isEmpty();
        for (int slot = 0; slot < partition.replicas.length; slot++) {
            if (partition.disks[slot] >= 0) continue;
            int id = partition.replicas[slot];
            if (!hasLeader || info.isr().stream().noneMatch(node -> node.id() == id))
                partition.disks[slot] = brokers.get(id).failedDisk();
        }
    }

    private static Snapshot.Broker add(Map<Integer, Snapshot.Broker> brokers, Node node, boolean isDown) {
        Snapshot.Broker broker = new Snapshot.Broker();
        broker.id = node.id();
        broker.rack = node.rack();
        broker.down = isDown;
        brokers.put(broker.id, broker);
        return broker;
    }

    private static void addDisk(
            Snapshot.Broker broker, String path, LogDirDescription said, Map<TopicPartition, Snapshot.Partition> all) {
        Snapshot.Disk disk = new Snapshot.Disk();
        disk.path = path;
        disk.failed = said.error() != null;
        disk.closed = disk.failed;
        said.replicaInfos().forEach((name, replica) -> {
            disk.usedBytes += replica.size();
            Snapshot.Partition partition = all.get(name);
            int slot = partition == null || replica.isFuture() ? -1 : partition.indexOf(broker.id);
            if (slot < 0) return;
            partition.disks[slot] = broker.disks.size();
            partition.bytes = Math.max(partition.bytes, replica.size());
        });
        try {
            if (said.totalBytes().isPresent() && said.usableBytes().isPresent()) {
                disk.totalBytes = said.totalBytes().getAsLong();
                disk.usedBytes = disk.totalBytes - said.usableBytes().getAsLong();
            }
            disk.closed |= said.isCordoned();
        } catch (NoSuchMethodError older) {
            // Clients know sizes from Kafka 3.3 on, and cordons from 4.3 on.
        }
        broker.disks.add(disk);
    }
}
