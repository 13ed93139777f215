package dev.cpgen.provision.kind;

import dev.cpgen.balance.Amounts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Says how far moves are. `cpgen apply` takes a new line for progress, so moves that stand still print none. */
final class MoveProgress {
    private static final long PAUSE_SECONDS = 60;
    private static final int ANSWER_MILLIS = 10_000;

    private long measured = seconds();
    private int partitions;
    /** The bytes to copy at the start of the estimate, and the fewest since. */
    private long first;

    private long least;
    private long begin;

    private static long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
    }

    /** Measures once a minute. */
    void print(Admin admin, Map<TopicPartition, PartitionReassignment> running) throws InterruptedException {
        if (seconds() - measured < PAUSE_SECONDS) return;
        measured = seconds();
        line(running.size(), bytesLeft(admin, running), measured).ifPresent(System.out::println);
    }

    /** Returns nothing unless moves have started, ended or advanced. */
    Optional<String> line(int moving, long left, long now) {
        String line = "Partitions that still move: " + moving + ", with " + Amounts.bytes(left) + " to copy.";
        boolean hasAdvanced = moving < partitions || left < least;
        boolean areNew = moving > partitions;
        partitions = moving;
        if (areNew) {
            first = left;
            least = left;
            begin = now;
            return Optional.of(line + " A higher provisioning.moveThrottle makes it faster, except on brokers that have"
                    + " a rate of their own.");
        }
        if (!hasAdvanced) return Optional.empty();
        least = Math.min(least, left);
        if (left >= first) return Optional.of(line);
        long estimate = (long) ((double) left * (now - begin) / (first - left));
        return Optional.of(line + " About " + Amounts.time(estimate) + " left.");
    }

    /** Returns what the new replicas lack of the largest one. A broker that does not answer counts as empty. */
    private static long bytesLeft(Admin admin, Map<TopicPartition, PartitionReassignment> running)
            throws InterruptedException {
        Set<Integer> brokers = new HashSet<>();
        running.values().forEach(move -> brokers.addAll(move.replicas()));
        Map<TopicPartition, Long> largest = new HashMap<>();
        long copied = 0;
        // One broker at a time, because each answer lists all its replicas.
        for (int broker : brokers) {
            for (Map.Entry<TopicPartition, Long> size : sizes(admin, broker).entrySet()) {
                PartitionReassignment move = running.get(size.getKey());
                if (move == null) continue;
                largest.merge(size.getKey(), size.getValue(), Math::max);
                if (move.addingReplicas().contains(broker)) copied += size.getValue();
            }
        }
        long whole = 0;
        for (Map.Entry<TopicPartition, Long> size : largest.entrySet())
            whole += size.getValue()
                    * running.get(size.getKey()).addingReplicas().size();
        return whole - copied;
    }

    private static Map<TopicPartition, Long> sizes(Admin admin, int broker) throws InterruptedException {
        KafkaFuture<Map<String, LogDirDescription>> disks = admin.describeLogDirs(
                        Set.of(broker), new DescribeLogDirsOptions().timeoutMs(ANSWER_MILLIS))
                .descriptions()
                .get(broker);
        Map<TopicPartition, Long> sizes = new HashMap<>();
        try {
            for (LogDirDescription disk : disks.get().values())
                disk.replicaInfos().forEach((name, replica) -> sizes.merge(name, replica.size(), Math::max));
        } catch (ExecutionException silent) {
            // The moves go on without a figure.
        }
        return sizes;
    }
}
