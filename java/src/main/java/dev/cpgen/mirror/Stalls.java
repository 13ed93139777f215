package dev.cpgen.mirror;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the records at which tasks of a mirror have failed. Connect names neither topic nor offset.
 *
 * <p>It looks behind the offsets of the connector. An offset sync can lie beyond a refused record, because the producer still
 * sends the batches that follow it.
 */
final class Stalls {
    /** A broker refuses a whole batch, so the record need not be the first that waits. */
    private static final int DEPTH = 5000;

    static final class Stall {
        final TopicPartition partition;
        final long offset;
        /** The end of a sentence about the record. */
        final String cause;

        Stall(TopicPartition partition, long offset, String cause) {
            this.partition = partition;
            this.offset = offset;
            this.cause = cause;
        }

        @Override
        public String toString() {
            return "the record of " + partition + " at offset " + offset + " " + cause;
        }
    }

    private final Connectors connectors;
    private final Side source;
    private final Side target;
    /** Where the failed tasks stood at the last search, and what that has found. */
    private Map<TopicPartition, Long> searched = Map.of();

    private List<Stall> found = List.of();

    Stalls(Work work, Side source, Side target) {
        connectors = new Connectors(work);
        this.source = source;
        this.target = target;
    }

    /** Returns the records that copies refuse. If there is none, it returns the first ones that wait for a failed task. */
    List<Stall> find(Copy copy) throws ExecutionException, InterruptedException, IOException {
        Set<String> failed = connectors.partitionsOfFailedTasks();
        Map<TopicPartition, Long> next = new HashMap<>();
        if (!failed.isEmpty()) {
            Map<TopicPartition, Long> done = connectors.offsets().orElse(Map.of());
            for (TopicPartition one : copy.partitions)
                if (failed.contains(one.toString())) next.put(one, done.getOrDefault(one, -1L) + 1);
        }
        if (!next.equals(searched) || found.isEmpty()) found = next.isEmpty() ? List.of() : search(next);
        searched = next;
        return found;
    }

    private List<Stall> search(Map<TopicPartition, Long> next)
            throws ExecutionException, InterruptedException, IOException {
        Set<String> topics = next.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        topics.retainAll(target.records().topics().keySet());
        long largestRequest = connectors.largestRequest();
        Map<String, Acceptance> copies = Copies.each(
                target.configs(topics),
                config -> new Acceptance(Limits.of(config), new Retention(config).compacts(), largestRequest));
        Map<TopicPartition, Stall> waiting = new HashMap<>();
        Map<TopicPartition, Integer> counts = new HashMap<>();
        List<Stall> stalls = new ArrayList<>();
        source.records().scan(next, record -> {
            TopicPartition partition = Records.of(record);
            waiting.putIfAbsent(partition, new Stall(partition, record.offset(), "waits for a failed task"));
            if (!copies.containsKey(record.topic())) return false;
            var refusal = copies.get(record.topic()).refusal(record, System.currentTimeMillis());
            refusal.ifPresent(cause -> stalls.add(new Stall(partition, record.offset(), cause)));
            return refusal.isEmpty() && counts.merge(partition, 1, Integer::sum) < DEPTH;
        });
        if (stalls.isEmpty()) stalls.addAll(waiting.values());
        stalls.sort(Comparator.comparing(stall -> stall.partition.toString()));
        return stalls;
    }
}
