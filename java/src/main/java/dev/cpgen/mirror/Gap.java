package dev.cpgen.mirror;

import java.time.Instant;
import org.apache.kafka.common.TopicPartition;

/** The range of offsets around some originals that a copy lacks. Records between them may have a copy. */
final class Gap {
    enum Kind {
        UNCOPIED("never copied"),
        /** The copy has deleted its beginning, as retention does. */
        TRIMMED("no longer there"),
        /** The copy has no record of their keys. */
        CLEANED("no longer there"),
        RESTAMPED("copied with other timestamps");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    final TopicPartition partition;
    Kind kind;
    long first = Long.MAX_VALUE;
    long last = -1;
    /** The number of originals that were added. */
    long count;

    private long timeOfFirst;

    Gap(TopicPartition partition, Kind kind) {
        this.partition = partition;
        this.kind = kind;
    }

    Gap add(long offset, long timestamp) {
        if (offset < first) {
            first = offset;
            timeOfFirst = timestamp;
        }
        last = Math.max(last, offset);
        count++;
        return this;
    }

    Gap until(long offset) {
        last = Math.max(last, offset);
        return this;
    }

    @Override
    public String toString() {
        return kind.text + ": " + partition + " from offset " + first + " to " + last + ", which begins at "
                + Instant.ofEpochMilli(timeOfFirst);
    }
}
