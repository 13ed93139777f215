package dev.cpgen.reassignment;

import dev.cpgen.placement.Move;
import dev.cpgen.placement.Snapshot;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;

/** Starts, lists and cancels moves in Kafka, between brokers and between disks. */
public final class Reassignments {
    private final Admin admin;

    public Reassignments(Admin admin) {
        this.admin = admin;
    }

    /** Returns the moves between brokers, whoever has started them. */
    public Map<TopicPartition, PartitionReassignment> running() throws ExecutionException, InterruptedException {
        return admin.listPartitionReassignments().reassignments().get();
    }

    public Map<String, LogDirDescription> disks(int broker) throws ExecutionException, InterruptedException {
        return admin.describeLogDirs(List.of(broker)).descriptions().get(broker).get();
    }

    /** Starts moves that were planned for `snapshot`. Returns Kafka's answers for those that change their brokers. */
    public Map<TopicPartition, KafkaFuture<Void>> start(List<Move> moves, Snapshot snapshot)
            throws ExecutionException, InterruptedException {
        Map<Integer, List<Snapshot.Disk>> disks = new HashMap<>();
        for (Snapshot.Broker broker : snapshot.brokers) disks.put(broker.id, broker.disks);
        Map<TopicPartitionReplica, String> paths = new HashMap<>();
        Map<TopicPartition, Optional<NewPartitionReassignment>> assignments = new HashMap<>();
        for (Move move : moves) {
            for (int slot : move.copies()) {
                int broker = move.to.replicas[slot];
                if (disks.get(broker).size() > 1)
                    paths.put(replica(move.name(), broker), disks.get(broker).get(move.to.disk(slot)).path);
            }
            if (!Arrays.equals(move.from.replicas, move.to.replicas))
                assignments.put(move.name(), Optional.of(new NewPartitionReassignment(move.replicas())));
        }
        chooseDisks(paths);
        if (assignments.isEmpty()) return Map.of();
        return admin.alterPartitionReassignments(assignments).values();
    }

    private static TopicPartitionReplica replica(TopicPartition partition, int broker) {
        return new TopicPartitionReplica(partition.topic(), partition.partition(), broker);
    }

    /** A broker that lacks a replica refuses, and remembers the disk for when it gets it. */
    private void chooseDisks(Map<TopicPartitionReplica, String> paths) throws ExecutionException, InterruptedException {
        if (!paths.isEmpty())
            await(admin.alterReplicaLogDirs(paths).values().values(), ReplicaNotAvailableException.class);
    }

    /** Lets these partitions stay where they were. */
    public void cancel(Set<TopicPartition> partitions) throws ExecutionException, InterruptedException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> none = new HashMap<>();
        for (TopicPartition partition : partitions) none.put(partition, Optional.empty());
        await(admin.alterPartitionReassignments(none).values().values(), NoReassignmentInProgressException.class);
        for (Node broker : admin.describeCluster().nodes().get()) {
            Map<TopicPartitionReplica, String> present = new HashMap<>();
            Set<TopicPartitionReplica> copied = new HashSet<>();
            disks(broker.id())
                    .forEach((path, disk) -> disk.replicaInfos().forEach((partition, info) -> {
                        if (!partitions.contains(partition)) return;
                        if (info.isFuture()) copied.add(replica(partition, broker.id()));
                        else present.put(replica(partition, broker.id()), path);
                    }));
            present.keySet().retainAll(copied);
            chooseDisks(present);
        }
    }

    /** Waits for answers. A topic that was deleted meanwhile is no error. */
    public static void await(Collection<KafkaFuture<Void>> answers) throws ExecutionException, InterruptedException {
        for (KafkaFuture<Void> answer : answers) Configs.exists(answer);
    }

    private static void await(Collection<KafkaFuture<Void>> answers, Class<? extends Exception> harmless)
            throws ExecutionException, InterruptedException {
        for (KafkaFuture<Void> answer : answers) {
            try {
                Configs.exists(answer);
            } catch (ExecutionException error) {
                if (!harmless.isInstance(error.getCause())) throw error;
            }
        }
    }
}
