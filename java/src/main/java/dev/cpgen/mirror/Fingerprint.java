package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;

/** Recognizes a record in another cluster, where it has another offset. */
final class Fingerprint {
    /** A search gives up behind this many records that are younger than the one that it looks for. */
    private static final int YOUNGER = 100_000;

    /** How far the clocks of two clusters may differ. */
    private static final long SKEW_MILLIS = 60_000;

    final long offset;
    final long timestamp;
    /** True if the broker has set the timestamp. */
    private final boolean isStamped;

    private final long content;

    Fingerprint(ConsumerRecord<byte[], byte[]> record) {
        offset = record.offset();
        timestamp = record.timestamp();
        isStamped = isStamped(record);
        content = content(record);
    }

    static boolean isStamped(ConsumerRecord<?, ?> record) {
        return record.timestampType() == TimestampType.LOG_APPEND_TIME;
    }

    /** Returns a hash of key, value and headers. */
    static long content(ConsumerRecord<byte[], byte[]> record) {
        Header[] headers = record.headers().toArray();
        byte[][] parts = new byte[2 + 2 * headers.length][];
        parts[0] = record.key();
        parts[1] = record.value();
        for (int at = 0; at < headers.length; at++) {
            parts[2 + 2 * at] = headers[at].key().getBytes(UTF_8);
            parts[3 + 2 * at] = headers[at].value();
        }
        return hash(parts);
    }

    /** The polynomials of the two checksums share no factor, so they are as strong as one of 64 bits. Processors have both. */
    static long hash(byte[]... parts) {
        ByteBuffer lengths = ByteBuffer.allocate(4 * parts.length);
        for (byte[] part : parts) lengths.putInt(part == null ? -1 : part.length);
        long hash = 0;
        for (Checksum sum : new Checksum[] {new CRC32(), new CRC32C()}) {
            sum.update(lengths.array());
            for (byte[] part : parts) if (part != null) sum.update(part);
            hash = (hash << 32) | sum.getValue();
        }
        return hash;
    }

    /** A copy has another timestamp if its broker has set one, or if the original has none. */
    private static boolean fits(long original, long copy, boolean isCopyStamped) {
        return original == copy || original < 0 || isCopyStamped;
    }

    static boolean isCopy(ConsumerRecord<byte[], byte[]> original, ConsumerRecord<byte[], byte[]> copy) {
        return fits(original.timestamp(), copy.timestamp(), isStamped(copy))
                && Arrays.equals(original.key(), copy.key())
                && Arrays.equals(original.value(), copy.value())
                && original.headers().equals(copy.headers());
    }

    boolean isCopiedAs(Fingerprint copy) {
        return fits(timestamp, copy.timestamp, copy.isStamped) && content == copy.content;
    }

    boolean isCopiedAs(ConsumerRecord<byte[], byte[]> copy) {
        return fits(timestamp, copy.timestamp(), isStamped(copy)) && content == content(copy);
    }

    /** Returns the first record of a client at or behind each offset, for the partitions that have one. */
    static Map<TopicPartition, Fingerprint> first(Records records, Map<TopicPartition, Long> from) {
        Map<TopicPartition, Fingerprint> found = new HashMap<>();
        records.scan(from, record -> {
            if (!Records.isNoop(record)) found.put(Records.of(record), new Fingerprint(record));
            return Records.isNoop(record);
        });
        return found;
    }

    /** Returns the first offset at which each partition has a copy of its wanted record, where it has one. */
    static Map<TopicPartition, Long> find(Records records, Map<TopicPartition, Fingerprint> wanted) {
        Map<TopicPartition, Long> times = new HashMap<>();
        wanted.forEach((partition, record) ->
                times.put(partition, Math.max(0, record.timestamp - (record.isStamped ? SKEW_MILLIS : 0))));
        Map<TopicPartition, Long> found = new HashMap<>();
        Map<TopicPartition, Integer> younger = new HashMap<>();
        records.scan(records.since(times), record -> {
            TopicPartition partition = Records.of(record);
            Fingerprint original = wanted.get(partition);
            if (original.isCopiedAs(record)) return found.put(partition, record.offset()) != null;
            boolean isYounger = !isStamped(record) && record.timestamp() > original.timestamp;
            return !isYounger || younger.merge(partition, 1, Integer::sum) < YOUNGER;
        });
        return found;
    }
}
