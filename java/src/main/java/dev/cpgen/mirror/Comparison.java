package dev.cpgen.mirror;

import dev.cpgen.mirror.Gap.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Finds the originals that the copy of a partition lacks, where nothing is compacted. Pure, apart from its two logs.
 *
 * <p>The copy must have each original in the same order, and may have more between them. Kafka deletes whole segments, and a
 * copy has other segments, so it may begin later. The originals before its beginning count as copied if it has deleted at
 * least as many offsets. Errors go one way: a gap may include records that do have a copy.
 */
final class Comparison {
    /** How often a partition is read if retention deletes segments under the readers. */
    private static final int ATTEMPTS = 4;
    /** The most records of one timestamp that are held to find the beginning of a copy. */
    private static final int BORDER = 50_000;

    private final Originals originals;
    private final Log copies;
    private final List<Gap> gaps = new ArrayList<>();
    private final Gap restamped;
    private final Supplier<ConsumerRecord<byte[], byte[]>> nextOriginal;
    private final Supplier<ConsumerRecord<byte[], byte[]>> nextCopy;
    /** The first records that are not compared yet. */
    private ConsumerRecord<byte[], byte[]> original;

    private ConsumerRecord<byte[], byte[]> copy;

    private Comparison(Originals originals, Log copies) {
        this.originals = originals;
        this.copies = copies;
        restamped = originals.gap(Kind.RESTAMPED);
        nextOriginal = originals.read();
        nextCopy = copies.read(0);
        original = nextOriginal.get();
        copy = original == null ? null : nextCopy.get();
    }

    static List<Gap> gaps(Originals originals, Log copies) {
        List<Long> starts = List.of();
        for (int attempt = 1; ; attempt++) {
            List<Gap> gaps = fromEitherBeginning(originals, copies);
            if (uncopied(gaps) == 0 || attempt == ATTEMPTS) return gaps;
            List<Long> before = starts;
            starts = List.of(originals.log.start(), copies.start());
            if (starts.equals(before)) return gaps;
        }
    }

    /** Timestamps only suggest which side begins later, because producers choose them. */
    private static List<Gap> fromEitherBeginning(Originals originals, Log copies) {
        Comparison likely = new Comparison(originals, copies);
        if (likely.original == null) return List.of();
        boolean beginsLater = likely.copy == null || likely.copy.timestamp() >= likely.original.timestamp();
        List<Gap> gaps = likely.run(beginsLater);
        if (uncopied(gaps) == 0) return gaps;
        List<Gap> others = new Comparison(originals, copies).run(!beginsLater);
        return uncopied(others) < uncopied(gaps) ? others : gaps;
    }

    private static long uncopied(List<Gap> gaps) {
        return gaps.stream()
                .filter(gap -> gap.kind == Kind.UNCOPIED)
                .mapToLong(gap -> gap.last - gap.first + 1)
                .sum();
    }

    private List<Gap> run(boolean copyBeginsLater) {
        if (copyBeginsLater) passBeginning();
        for (; original != null; original = nextOriginal.get(), copy = nextCopy.get()) {
            while (copy != null && !Fingerprint.isCopy(original, copy)) copy = nextCopy.get();
            if (copy == null) {
                Gap rest = originals.gap(Kind.UNCOPIED).add(original.offset(), original.timestamp());
                gaps.add(rest.until(originals.sync.source));
                break;
            }
            noteTimestamp(copy.timestamp());
        }
        gaps.add(restamped);
        gaps.removeIf(gap -> gap.count == 0);
        return gaps;
    }

    /**
     * Reads the originals that lie before the copy, and its first records. Those of one timestamp can be equal, and a segment can
     * end between them, so they are counted instead of being compared in order.
     */
    private void passBeginning() {
        long begin = copy == null ? copies.start() : copy.offset();
        long time = copy == null ? -1 : copy.timestamp();
        boolean isStamped = copy != null && Fingerprint.isStamped(copy);
        Map<Long, Integer> border = new HashMap<>();
        int held = 0;
        for (; copy != null && copy.timestamp() == time && held < BORDER; copy = nextCopy.get(), held++)
            border.merge(Fingerprint.content(copy), 1, Integer::sum);

        Gap missing = originals.gap(Kind.UNCOPIED);
        Gap kept = originals.gap(Kind.TRIMMED);
        boolean hasMet = false;
        for (; original != null; original = nextOriginal.get()) {
            boolean mayMatch = isStamped || original.timestamp() == time || original.timestamp() < 0;
            if (mayMatch && border.merge(Fingerprint.content(original), -1, Integer::sum) >= 0) {
                hasMet = true;
                noteTimestamp(time);
                continue;
            }
            if (mayMatch) border.remove(Fingerprint.content(original));
            if (hasMet && (original.timestamp() != time || held == BORDER)) break;
            missing.add(original.offset(), original.timestamp());
            originals.addIfKept(kept, original.offset(), original.timestamp());
        }
        boolean wereCopied = originals.isSynced && missing.count <= begin && (hasMet || begin > originals.sync.copy);
        gaps.add(wereCopied ? kept : missing);
    }

    private void noteTimestamp(long ofCopy) {
        if (original.timestamp() >= 0 && original.timestamp() != ofCopy)
            originals.addIfKept(restamped, original.offset(), original.timestamp());
    }
}
