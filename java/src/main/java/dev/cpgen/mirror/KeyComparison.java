package dev.cpgen.mirror;

import dev.cpgen.mirror.Gap.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Finds the originals that the copy of a compacted partition lacks. Pure, apart from its two logs.
 *
 * <p>The log cleaners of both sides are not equally far, so the copy must have the last record of each key, or a newer one. It
 * may have cleaned a tombstone together with its key.
 */
final class KeyComparison {
    /** The heap that a key takes. */
    static final int BYTES_OF_KEY = 128;
    /** The cleaner may replace a record by one that arrives during the read. This often the read goes on to the new end. */
    private static final int CATCH_UPS = 4;

    private static final class Latest {
        final Fingerprint print;
        final boolean isTombstone;
        /** The copy has an earlier record of the key, so it cannot have cleaned this one. */
        boolean isOutdated;

        Latest(ConsumerRecord<byte[], byte[]> record) {
            print = new Fingerprint(record);
            isTombstone = record.value() == null;
        }
    }

    private final Originals originals;
    private final Log copies;
    private final Gap outdated;
    private final Gap missing;
    private final Gap kept;
    private final Gap restamped;
    /** The lowest original that the copy has. */
    private long firstFound = Long.MAX_VALUE;
    /** The offsets up to the sync at which the copy has no record any more. */
    private long vanished = Long.MAX_VALUE;

    private KeyComparison(Originals originals, Log copies) {
        this.originals = originals;
        this.copies = copies;
        outdated = originals.gap(Kind.UNCOPIED);
        missing = originals.gap(Kind.UNCOPIED);
        kept = originals.gap(Kind.CLEANED);
        restamped = originals.gap(Kind.RESTAMPED);
    }

    /** A partition with more than `mostKeys` keys is read several times, for a part of its keys each. */
    static List<Gap> gaps(Originals originals, Log copies, long mostKeys) {
        for (int parts = 1; ; parts *= 2) {
            KeyComparison comparison = new KeyComparison(originals, copies);
            int part = 0;
            while (part < parts && comparison.compare(part, parts, mostKeys)) part++;
            if (part == parts) return comparison.result();
        }
    }

    /** Returns false if this part has too many keys. */
    private boolean compare(int part, int parts, long mostKeys) {
        Map<Long, Latest> lacking = new HashMap<>();
        var reader = originals.read();
        for (var record = reader.get(); record != null; record = reader.get()) {
            long key = Fingerprint.hash(record.key());
            if (Math.floorMod(key, parts) == part) lacking.put(key, new Latest(record));
            if (lacking.size() > mostKeys) return false;
        }
        removeCopied(lacking);
        for (Latest one : lacking.values()) {
            if (one.isOutdated) outdated.add(one.print.offset, one.print.timestamp);
            else if (!one.isTombstone) {
                missing.add(one.print.offset, one.print.timestamp);
                originals.addIfKept(kept, one.print.offset, one.print.timestamp);
            }
        }
        return true;
    }

    private void removeCopied(Map<Long, Latest> lacking) {
        long next = 0;
        long present = 0;
        for (int round = 0; round < CATCH_UPS && !lacking.isEmpty(); round++) {
            long from = next;
            var reader = copies.read(from);
            for (var copy = reader.get(); copy != null && !lacking.isEmpty(); copy = reader.get()) {
                next = copy.offset() + 1;
                if (copy.offset() <= originals.sync.copy) present++;
                long key = Fingerprint.hash(copy.key());
                Latest original = lacking.get(key);
                if (original != null && settles(original, copy)) lacking.remove(key);
            }
            if (next == from) break;
        }
        if (!lacking.isEmpty()) vanished = Math.min(vanished, originals.sync.copy + 1 - present);
    }

    private boolean settles(Latest original, ConsumerRecord<byte[], byte[]> copy) {
        if (originals.isSynced && copy.offset() > originals.sync.copy) return true;
        Fingerprint print = original.print;
        original.isOutdated = !print.isCopiedAs(copy);
        if (original.isOutdated) return false;
        firstFound = Math.min(firstFound, print.offset);
        if (print.timestamp >= 0 && print.timestamp != copy.timestamp())
            originals.addIfKept(restamped, print.offset, print.timestamp);
        return true;
    }

    private List<Gap> result() {
        boolean wereCopied = originals.isSynced && missing.count <= vanished;
        if (kept.count > 0 && kept.last < firstFound && kept.count <= copies.start()) kept.kind = Kind.TRIMMED;
        List<Gap> gaps = new ArrayList<>(List.of(outdated, wereCopied ? kept : missing, restamped));
        gaps.removeIf(gap -> gap.count == 0);
        return gaps;
    }
}
