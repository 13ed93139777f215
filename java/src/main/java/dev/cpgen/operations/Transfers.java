package dev.cpgen.operations;

import dev.cpgen.placement.Move;
import dev.cpgen.placement.Snapshot;
import dev.cpgen.placement.Survey;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.reassignment.Copies;
import dev.cpgen.reassignment.Marks;
import dev.cpgen.reassignment.Reassignments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** The moves of runs: records them before they start, watches them, and cancels them. */
final class Transfers {
    /** What is on its way. */
    static final class Traffic {
        /** The partitions that move, whoever has started them. */
        final Set<TopicPartition> moving = new HashSet<>();
        /** The bytes that have arrived for the moves that were asked about. */
        long arrived;
        /** The bytes in all unfinished copies on the brokers that were asked. */
        long copied;
        /** What the moves of runs still copy between brokers. */
        Copies copies;
        /** True if one of them can never end, because the disk of its new replica has failed. */
        boolean isStranded;
    }

    private final Admin admin;
    private final Journal journal;
    private final Reassignments reassignments;
    /** The numbers of the partitions that runs have started to move, by topic. */
    private final Marks started;

    Transfers(Admin admin, Journal journal) {
        this.admin = admin;
        this.journal = journal;
        reassignments = new Reassignments(admin);
        started = new Marks(journal, "moves");
    }

    /** Returns the moves whose partitions are still where the plan has found them. */
    List<Move> current(List<Move> moves) throws ExecutionException, InterruptedException {
        Map<TopicPartition, int[]> now = new HashMap<>();
        for (TopicDescription topic : Survey.topics(admin, topicsOf(moves))) {
            for (TopicPartitionInfo info : topic.partitions())
                now.put(
                        new TopicPartition(topic.name(), info.partition()),
                        info.replicas().stream().mapToInt(Node::id).toArray());
        }
        return moves.stream()
                .filter(move -> Arrays.equals(now.get(move.name()), move.from.replicas))
                .collect(Collectors.toList());
    }

    private static Set<String> topicsOf(List<Move> moves) {
        return moves.stream().map(move -> move.from.topic).collect(Collectors.toSet());
    }

    void start(List<Move> moves, Snapshot snapshot) throws ExecutionException, InterruptedException {
        Map<String, List<String>> marks = new TreeMap<>();
        for (Move move : moves)
            marks.computeIfAbsent(move.from.topic, none -> new ArrayList<>())
                    .add(Integer.toString(move.from.partition));
        started.add(marks);
        journal.fence();
        Reassignments.await(reassignments.start(moves, snapshot).values());
    }

    /** Asks the brokers that get data by `batch`, or all brokers if it is empty. */
    Traffic traffic(List<Move> batch) throws ExecutionException, InterruptedException {
        Traffic traffic = new Traffic();
        Map<TopicPartition, PartitionReassignment> running = new HashMap<>(reassignments.running());
        traffic.moving.addAll(running.keySet());
        running.keySet().retainAll(ours());
        traffic.copies = Copies.read(admin, running);
        Map<Integer, List<Move>> incoming = new TreeMap<>();
        for (Move move : batch)
            for (int slot : move.copies())
                incoming.computeIfAbsent(move.to.replicas[slot], none -> new ArrayList<>())
                        .add(move);
        for (int broker : Health.serving(admin)) {
            if (!batch.isEmpty() && !incoming.containsKey(broker)) continue;
            Map<TopicPartition, Long> sizes = new HashMap<>();
            Set<TopicPartition> present = new HashSet<>();
            Set<TopicPartition> copied = new HashSet<>();
            boolean hasFailedDisk = false;
            for (LogDirDescription disk : reassignments.disks(broker).values()) {
                hasFailedDisk |= disk.error() != null;
                disk.replicaInfos().forEach((partition, replica) -> {
                    (replica.isFuture() ? copied : present).add(partition);
                    sizes.merge(partition, replica.size(), Math::min);
                    PartitionReassignment move = running.get(partition);
                    if (replica.isFuture()
                            || (move != null && move.addingReplicas().contains(broker)))
                        traffic.copied += replica.size();
                });
            }
            // If the disk of a replica fails, its unfinished copy on another disk stays and never grows.
            if (hasFailedDisk) copied.retainAll(present);
            traffic.moving.addAll(copied);
            for (Map.Entry<TopicPartition, PartitionReassignment> move : running.entrySet())
                traffic.isStranded |= hasFailedDisk
                        && move.getValue().addingReplicas().contains(broker)
                        && !present.contains(move.getKey());
            for (Move move : incoming.getOrDefault(broker, List.of()))
                traffic.arrived += Math.min(move.from.bytes, sizes.getOrDefault(move.name(), 0L));
        }
        return traffic;
    }

    /** Returns the partitions that runs have started to move. */
    Set<TopicPartition> ours() {
        Set<TopicPartition> ours = new HashSet<>();
        started.all().forEach((topic, numbers) -> {
            for (String number : numbers) ours.add(new TopicPartition(topic, Integer.parseInt(number)));
        });
        return ours;
    }

    /** Forgets the moves, which have ended. */
    void forget() {
        started.remove(started.all().keySet());
    }

    /** Lets the partitions that runs have started to move stay where they were. */
    void cancel() throws ExecutionException, InterruptedException {
        Set<TopicPartition> ours = ours();
        if (ours.isEmpty()) return;
        journal.fence();
        reassignments.cancel(ours);
        forget();
    }

    /** Elects the preferred leaders of these topics where they are in sync. */
    void elect(List<TopicDescription> topics) throws ExecutionException, InterruptedException {
        Set<TopicPartition> displaced = new HashSet<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo info : topic.partitions()) {
                Node preferred = info.replicas().get(0);
                if (info.isr().contains(preferred) && !preferred.equals(info.leader()))
                    displaced.add(new TopicPartition(topic.name(), info.partition()));
            }
        }
        if (!displaced.isEmpty())
            admin.electLeaders(ElectionType.PREFERRED, displaced).partitions().get();
    }

    /** Returns the partitions of these topics that have no leader. */
    static Set<String> offline(List<TopicDescription> topics) {
        Set<String> offline = new TreeSet<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo info : topic.partitions())
                if (info.leader() == null || info.leader().isEmpty())
                    offline.add(topic.name() + "-" + info.partition());
        }
        return offline;
    }
}
