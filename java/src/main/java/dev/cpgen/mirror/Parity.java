package dev.cpgen.mirror;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks that a copy keeps what its source keeps: it compares the retention of each topic, and the first and the last copied
 * record of each partition. A record that the source itself may delete at any moment does not count.
 */
final class Parity {
    /** A record that expires this soon could do so between the looks at both sides. */
    private static final long MARGIN_MILLIS = Duration.ofMinutes(1).toMillis();

    private static final String AGAIN = ": to copy it again, stop the mirror, and run `cpgen plan failover --back`";

    private final Side source;
    private final Side target;
    /** Keeps the results for compacted partitions that had to be read to their end. */
    private final Readers<Boolean> readers;
    /** What the last call of {@link #faults} has found, and is no fault. */
    final Set<String> notes = new TreeSet<>();

    Parity(Side source, Side target) {
        this.source = source;
        this.target = target;
        readers = new Readers<>(source, target, Readers.PERIOD);
    }

    /** Returns the faults of a copy that has all topics and partitions. */
    List<String> faults(Copy copy) throws ExecutionException, InterruptedException {
        notes.clear();
        Map<String, Retention> originals = source.retention(copy.topics.keySet());
        Map<String, Retention> copies = target.retention(copy.topics.keySet());
        List<String> reasons = new ArrayList<>();
        originals.forEach((topic, original) -> reasons.addAll(differences(topic, original, copies.get(topic))));
        target.configs(copy.topics.keySet()).forEach((topic, config) -> {
            Set<String> strict = Limits.of(config).relaxing(property -> false).keySet();
            if (!strict.isEmpty())
                notes.add("the copy of topic " + topic + " can refuse or change records, by "
                        + String.join(", ", strict));
        });
        Map<TopicPartition, Fingerprint> firsts = firstKept(copy, originals);
        Map<TopicPartition, Fingerprint> lacking = lackingLast(copy, firsts, originals);
        Set<TopicPartition> found = Fingerprint.find(target.records(), firsts).keySet();
        firsts.forEach((partition, first) -> {
            if (!found.contains(partition)) lacking.put(partition, first);
        });
        removeDisplaced(lacking.keySet(), originals);
        Set<TopicPartition> compacted = new HashSet<>(lacking.keySet());
        compacted.removeIf(partition -> !originals.get(partition.topic()).compacts());
        Map<TopicPartition, Boolean> hasAllKeys = readers.read(compacted, (partition, log, copied) -> {
            var kept = new Originals(
                    partition,
                    log,
                    firsts.get(partition).offset,
                    copy.syncs.get(partition),
                    /* isSynced= */ true,
                    originals.get(partition.topic()),
                    System::currentTimeMillis);
            return KeyComparison.gaps(kept, copied, Readers.KEYS).stream()
                    .allMatch(gap -> gap.kind == Gap.Kind.RESTAMPED);
        });
        for (TopicPartition partition : copy.partitions) {
            Fingerprint record = lacking.get(partition);
            if (record == null || (compacted.contains(partition) && hasAllKeys.get(partition))) continue;
            String example = ", such as offset " + record.offset + " of " + Instant.ofEpochMilli(record.timestamp);
            reasons.add("the copy of " + partition + " lacks records of its source"
                    + (compacted.contains(partition) ? "" : example) + AGAIN);
        }
        return reasons;
    }

    private List<String> differences(String topic, Retention original, Retention copy) {
        String subject = "the copy of topic " + topic + " has ";
        if (!copy.hasPolicyOf(original))
            return List.of(subject + copy.difference(Retention.POLICY, original)
                    + ": set `shortenCopies` of the mirror, and check `topics`");
        List<String> shortfalls = copy.shortfalls(original);
        if (original.values.containsKey(Retention.RECORD_SIZE)
                && copy.limit(Retention.RECORD_SIZE) < original.limit(Retention.RECORD_SIZE))
            shortfalls.add(copy.difference(Retention.RECORD_SIZE, original));
        if (!shortfalls.isEmpty())
            return List.of(subject + String.join(", ", shortfalls) + ": check `topics`, and the log of Connect");
        if (!original.shortfalls(copy).isEmpty())
            notes.add("the copy of topic " + topic + " keeps more than its source. `shortenCopies` lets it follow");
        return List.of();
    }

    /** Returns the first copied record of each partition that is not about to expire in the source. */
    private Map<TopicPartition, Fingerprint> firstKept(Copy copy, Map<String, Retention> originals) {
        Map<TopicPartition, Long> from = new HashMap<>();
        Map<TopicPartition, Long> times = new HashMap<>();
        for (TopicPartition partition : copy.syncs.keySet()) {
            long oldest = oldestKept(originals.get(partition.topic()));
            if (oldest > 0) times.put(partition, oldest);
            else from.put(partition, 0L);
        }
        from.putAll(source.records().since(times));
        Map<TopicPartition, Fingerprint> firsts = Fingerprint.first(source.records(), from);
        firsts.entrySet().removeIf(first -> first.getValue().offset > copy.syncs.get(first.getKey()).source);
        return firsts;
    }

    private static long oldestKept(Retention retention) {
        return System.currentTimeMillis() + MARGIN_MILLIS - retention.limit(Retention.TIME);
    }

    /** Returns the last copied records that the source keeps, and that are not where their offset syncs say. */
    private Map<TopicPartition, Fingerprint> lackingLast(
            Copy copy, Map<TopicPartition, Fingerprint> firsts, Map<String, Retention> originals) {
        Map<TopicPartition, Fingerprint> lacking = new HashMap<>(copy.lastOriginals());
        lacking.keySet().retainAll(firsts.keySet());
        lacking.keySet().removeAll(copy.lastCopies().keySet());
        lacking.entrySet()
                .removeIf(last -> last.getValue().timestamp
                        < oldestKept(originals.get(last.getKey().topic())));
        return lacking;
    }

    /** Removes the partitions whose copy is as large as its source may be. */
    private void removeDisplaced(Set<TopicPartition> lacking, Map<String, Retention> originals)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> sizes = null;
        for (TopicPartition partition : new ArrayList<>(lacking)) {
            long bytes = originals.get(partition.topic()).limit(Retention.BYTES);
            if (bytes == Retention.UNLIMITED) continue;
            if (sizes == null) sizes = target.sizes();
            if (sizes.getOrDefault(partition, 0L) < bytes) continue;
            lacking.remove(partition);
            notes.add("the copy of " + partition + " has reached retention.bytes, and begins later than its source");
        }
    }
}
