package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;

/** Recognizes a record in another cluster, where it has another offset. */
final class Fingerprint {
    /** A search gives up behind this many records that are younger than the one that it looks for. */
    private static final int YOUNGER = 100_000;

    final long offset;
    final long timestamp;
    /** False if a copy of the record may have another timestamp. */
    private final boolean hasOwnTime;
    /** A hash of key, value and headers. */
    private final long content;

    Fingerprint(ConsumerRecord<byte[], byte[]> record) {
        offset = record.offset();
        timestamp = record.timestamp();
        hasOwnTime = timestamp >= 0 && record.timestampType() == TimestampType.CREATE_TIME;
        Header[] headers = record.headers().toArray();
        byte[][] parts = new byte[2 + 2 * headers.length][];
        parts[0] = record.key();
        parts[1] = record.value();
        for (int at = 0; at < headers.length; at++) {
            parts[2 + 2 * at] = headers[at].key().getBytes(UTF_8);
            parts[3 + 2 * at] = headers[at].value();
        }
        content = hash(parts);
    }

    static long hash(byte[]... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (byte[] part : parts) {
                digest.update(ByteBuffer.allocate(4)
                        .putInt(part == null ? -1 : part.length)
                        .array());
                if (part != null) digest.update(part);
            }
            return ByteBuffer.wrap(digest.digest()).getLong();
        } catch (NoSuchAlgorithmException error) {
            throw new IllegalStateException("Each JVM has SHA-256", error);
        }
    }

    boolean matches(Fingerprint other) {
        return content == other.content && (timestamp == other.timestamp || !hasOwnTime || !other.hasOwnTime);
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

    /** Returns the first offset at which each partition has its wanted record, where it has one. */
    static Map<TopicPartition, Long> find(Records records, Map<TopicPartition, Fingerprint> wanted) {
        Map<TopicPartition, Long> times = new HashMap<>();
        wanted.forEach((partition, record) -> times.put(partition, record.hasOwnTime ? record.timestamp : 0));
        Map<TopicPartition, Long> found = new HashMap<>();
        Map<TopicPartition, Integer> younger = new HashMap<>();
        records.scan(records.since(times), record -> {
            TopicPartition partition = Records.of(record);
            Fingerprint seen = new Fingerprint(record);
            if (seen.matches(wanted.get(partition))) return found.put(partition, seen.offset) != null;
            boolean isYounger = seen.hasOwnTime && seen.timestamp > wanted.get(partition).timestamp;
            return !isYounger || younger.merge(partition, 1, Integer::sum) < YOUNGER;
        });
        return found;
    }
}
