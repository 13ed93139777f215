package dev.cpgen.mirror;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Finds the records that emptying some topics would lose. A record is no gap if the other platform has it, or if it was copied
 * and the settings of its own topic give it up. The same read finds the records that would stop their {@link Refill}.
 */
final class Audit {
    /** The first record of each partition on the other platform that its emptied topic would not take. */
    final Set<String> refused = new ConcurrentSkipListSet<>();

    private final Side own;
    private final Side other;
    private final Readers<List<Gap>> readers;

    Audit(Side own, Side other) {
        this.own = own;
        this.other = other;
        readers = new Readers<>(own, other, Readers.PERIOD);
    }

    /**
     * Returns the gaps in these topics, to which nobody may write meanwhile.
     *
     * @param syncs the last offset syncs of the mirror that has copied them
     * @param areOriginals false if the topics have become copies since, so that the syncs are those of earlier topics
     */
    List<Gap> gaps(
            Map<String, Integer> topics, Map<TopicPartition, Syncs.Sync> syncs, boolean areOriginals, Refill refill)
            throws ExecutionException, InterruptedException {
        List<TopicPartition> partitions = Records.partitions(topics);
        Map<TopicPartition, Long> ends = own.records().ends(partitions);
        Map<String, Retention> retention = own.retention(topics.keySet());
        Map<String, Integer> theirs = other.records().topics();
        theirs.keySet().retainAll(topics.keySet());
        List<TopicPartition> read = Records.partitions(theirs);
        // A topic that the other platform has deleted meanwhile has no copy.
        syncs.keySet().retainAll(new HashSet<>(read));
        System.out.println("Comparing the records of " + read.size() + " partitions with the other platform.");
        List<Gap> gaps = new ArrayList<>();
        Map<TopicPartition, List<Gap>> results = readers.read(read, (partition, log, there) -> {
            Refill.Inspection copies = refill.inspect(partition.topic(), there);
            List<Gap> found = List.of();
            Syncs.Sync sync = syncs.get(partition);
            if (sync != null) {
                boolean isSynced = areOriginals && sync.source < ends.get(partition);
                Retention keeps = retention.get(partition.topic());
                var originals = new Originals(partition, log, 0, sync, isSynced, keeps, System::currentTimeMillis);
                found = keeps.compacts()
                        ? KeyComparison.gaps(originals, copies, Readers.KEYS)
                        : Comparison.gaps(originals, copies);
            }
            copies.finish().ifPresent(why -> refused.add("the record of " + partition + " " + why));
            return found;
        });
        results.values().forEach(gaps::addAll);
        // A range that reached beyond the end would also waive records that arrive later.
        gaps.forEach(gap -> gap.last = Math.min(gap.last, ends.get(gap.partition) - 1));
        removeDisplaced(gaps, retention);

        Map<TopicPartition, Long> next = new HashMap<>();
        for (TopicPartition one : partitions) next.put(one, syncs.containsKey(one) ? syncs.get(one).source + 1 : 0);
        Fingerprint.first(own.records(), next)
                .forEach((partition, first) -> gaps.add(new Gap(partition, Gap.Kind.UNCOPIED)
                        .add(first.offset, first.timestamp)
                        .until(ends.get(partition) - 1)));
        gaps.sort(Comparator.comparing((Gap gap) -> gap.partition.topic())
                .thenComparing(gap -> gap.partition.partition())
                .thenComparing(gap -> gap.first));
        return gaps;
    }

    /** Removes what `retention.bytes` gives up: the other platform has that many bytes of newer records. */
    private void removeDisplaced(List<Gap> gaps, Map<String, Retention> retention)
            throws ExecutionException, InterruptedException {
        Map<Gap, Long> limits = new HashMap<>();
        for (Gap gap : gaps)
            if (gap.kind == Gap.Kind.TRIMMED)
                limits.put(gap, retention.get(gap.partition.topic()).limit(Retention.BYTES));
        limits.values().removeAll(Set.of(Retention.UNLIMITED));
        if (limits.isEmpty()) return;
        try {
            Map<TopicPartition, Long> sizes = other.sizes();
            gaps.removeIf(gap -> limits.containsKey(gap) && sizes.getOrDefault(gap.partition, 0L) >= limits.get(gap));
        } catch (ExecutionException error) {
            if (!(error.getCause() instanceof AuthorizationException)) throw error;
            System.out.println("WARNING: what retention.bytes has deleted counts as a gap, because the login of the"
                    + " mirror may not read the sizes of partitions: grant it Describe on the cluster");
        }
    }
}
