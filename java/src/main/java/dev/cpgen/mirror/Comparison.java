package dev.cpgen.mirror;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads a partition in both clusters up to its last offset sync, and finds the originals that the copy lacks.
 *
 * <p>The copy must have each original in the same order, and may have more between them. Of a compacted partition it must
 * have the last record of each key, or a newer one. Errors go one way: a range may include records that do have a copy.
 */
final class Comparison implements AutoCloseable {
    /** The most keys in memory. A partition with more is read several times, for a part of its keys each. */
    private static final int KEYS = 400_000;

    /** Originals that may have no copy. */
    static final class Gap {
        private final TopicPartition partition;
        private final Fingerprint first;
        private final long last;

        Gap(TopicPartition partition, Fingerprint first, long last) {
            this.partition = partition;
            this.first = first;
            this.last = last;
        }

        @Override
        public String toString() {
            return partition + " may have no copy from offset " + first.offset + " to " + last + ", which begins at "
                    + Instant.ofEpochMilli(first.timestamp);
        }
    }

    private final Records originals;
    private final Records copies;
    private final int mostKeys;

    Comparison(Side original, Side copy) {
        this(original, copy, KEYS);
    }

    Comparison(Side original, Side copy, int mostKeys) {
        originals = original.bulkReader();
        copies = copy.bulkReader();
        this.mostKeys = mostKeys;
    }

    /** Compares all records, from the original `first` on. */
    List<Gap> ofRecords(TopicPartition partition, Fingerprint first, Syncs.Sync sync) {
        List<Gap> gaps = new ArrayList<>();
        long inOriginal = first.offset;
        Long inCopy = Fingerprint.find(copies, Map.of(partition, first)).get(partition);
        if (inCopy == null) {
            // The copy begins later.
            Map<TopicPartition, Fingerprint> head = Fingerprint.first(copies, Map.of(partition, 0L));
            Long common = Fingerprint.find(originals, head).get(partition);
            if (common == null || common > sync.source) return List.of(new Gap(partition, first, sync.source));
            gaps.add(new Gap(partition, first, Math.max(first.offset, common - 1)));
            inOriginal = common;
            inCopy = head.get(partition).offset;
        }
        Supplier<ConsumerRecord<byte[], byte[]>> copied = copies.reader(partition, inCopy);
        scan(partition, inOriginal, sync, record -> {
            Fingerprint original = new Fingerprint(record);
            for (var next = copied.get(); next != null; next = copied.get())
                if (original.matches(new Fingerprint(next))) return true;
            gaps.add(new Gap(partition, original, sync.source));
            return false;
        });
        return gaps;
    }

    /** Compares the last record of each key, from the original `first` on. */
    List<Gap> ofKeys(TopicPartition partition, Fingerprint first, Syncs.Sync sync) {
        Fingerprint lowest = null;
        long highest = -1;
        for (int part = 0, parts = 1; part < parts; ) {
            Optional<Map<Long, Fingerprint>> lacking = lackingKeys(partition, first, sync, part, parts);
            if (lacking.isEmpty()) {
                parts *= 2;
                part = 0;
                continue;
            }
            for (Fingerprint record : lacking.get().values()) {
                if (lowest == null || record.offset < lowest.offset) lowest = record;
                highest = Math.max(highest, record.offset);
            }
            part++;
        }
        return lowest == null ? List.of() : List.of(new Gap(partition, lowest, highest));
    }

    /** Returns the last originals of one part of the keys that the copy lacks. Empty: that part has too many keys. */
    private Optional<Map<Long, Fingerprint>> lackingKeys(
            TopicPartition partition, Fingerprint first, Syncs.Sync sync, int part, int parts) {
        Map<Long, Fingerprint> latest = new HashMap<>();
        scan(partition, first.offset, sync, record -> {
            long key = Fingerprint.hash(record.key());
            if (record.value() == null) latest.remove(key);
            else if (Math.floorMod(key, parts) == part) latest.put(key, new Fingerprint(record));
            return latest.size() <= mostKeys;
        });
        if (latest.size() > mostKeys) return Optional.empty();
        copies.scan(Map.of(partition, 0L), record -> {
            latest.computeIfPresent(
                    Fingerprint.hash(record.key()),
                    (key, original) ->
                            record.offset() > sync.copy || original.matches(new Fingerprint(record)) ? null : original);
            return !latest.isEmpty();
        });
        return Optional.of(latest);
    }

    private void scan(
            TopicPartition partition, long from, Syncs.Sync sync, Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        originals.scan(
                Map.of(partition, from),
                record -> record.offset() <= sync.source && (Records.isNoop(record) || wantsMore.test(record)));
    }

    @Override
    public void close() {
        originals.close();
        copies.close();
    }
}
