package dev.cpgen.mirror;

import java.util.Optional;
import java.util.zip.Deflater;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Says which records the mirror cannot write to a copy. Pure. */
final class Acceptance {
    private static final String DECOMPRESSED = "max.decompressed.message.bytes";
    /** What a producer counts for a batch of one record, beside its content. */
    private static final int OVERHEAD = 87;

    /** True if the copy replaces timestamps. */
    final boolean stamps;

    private final boolean compacts;
    private final long largestRequest;
    private final long largestBatch;
    private final long largestRecord;
    private final long before;
    private final long after;

    /** `largestRequest` is `max.request.size` of the mirror's producer. */
    Acceptance(Limits limits, boolean compacts, long largestRequest) {
        this.compacts = compacts;
        this.largestRequest = largestRequest;
        stamps = "LogAppendTime".equals(limits.get(Limits.TYPE));
        largestBatch = number(limits, Retention.RECORD_SIZE);
        largestRecord = number(limits, DECOMPRESSED);
        before = number(limits, Limits.BEFORE);
        after = number(limits, Limits.AFTER);
    }

    private static long number(Limits limits, String property) {
        String value = limits.get(property);
        return value == null ? Long.MAX_VALUE : Long.parseLong(value.strip());
    }

    /** Returns what is wrong with a record, as the end of a sentence about it. */
    Optional<String> refusal(ConsumerRecord<byte[], byte[]> record, long now) {
        if (compacts && record.key() == null) return Optional.of("has no key, and the copy is compacted");
        long size = (long) Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
        for (Header header : record.headers())
            size += header.key().length() + (header.value() == null ? 0L : header.value().length);
        if (size + OVERHEAD > largestRequest)
            return Optional.of("has " + size + " bytes, too many for producer.override.max.request.size of the mirror");
        if (size > largestRecord) return exceeds(DECOMPRESSED);
        if (size + OVERHEAD > largestBatch && size - saved(record.value()) + OVERHEAD > largestBatch)
            return exceeds(Retention.RECORD_SIZE);
        if (stamps || record.timestamp() < 0) return Optional.empty();
        if (now - record.timestamp() > before) return exceeds(Limits.BEFORE);
        return record.timestamp() - now > after ? exceeds(Limits.AFTER) : Optional.empty();
    }

    private static Optional<String> exceeds(String property) {
        return Optional.of("exceeds " + property + " of the copy");
    }

    /** Estimates the bytes that compression saves. Kafka's codecs are no public API, so it takes that of the JDK. */
    private static long saved(byte[] value) {
        if (value == null) return 0;
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        deflater.setInput(value);
        deflater.finish();
        byte[] ignored = new byte[1 << 16];
        while (!deflater.finished()) deflater.deflate(ignored);
        long saved = value.length - deflater.getBytesWritten();
        deflater.end();
        return saved;
    }
}
