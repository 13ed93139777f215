package dev.cpgen.mirror;

import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The records of a partition up to its last offset sync, and what their topic keeps. */
final class Originals {
    final TopicPartition partition;
    final Log log;
    final Syncs.Sync sync;
    /** False if the topic was made again since the sync, which then says nothing about its records. */
    final boolean isSynced;

    private final long from;
    private final long millis;
    private final LongSupplier clock;

    Originals(
            TopicPartition partition,
            Log log,
            long from,
            Syncs.Sync sync,
            boolean isSynced,
            Retention retention,
            LongSupplier clock) {
        this.partition = partition;
        this.log = log;
        this.from = from;
        this.sync = sync;
        this.isSynced = isSynced;
        this.clock = clock;
        millis = retention.limit(Retention.TIME);
    }

    /** Returns the records of clients one by one, and then null. */
    Supplier<ConsumerRecord<byte[], byte[]>> read() {
        var reader = log.read(from);
        return () -> {
            for (var record = reader.get(); record != null && record.offset() <= sync.source; record = reader.get())
                if (!Records.isNoop(record)) return record;
            return null;
        };
    }

    /** Adds a record to a gap, unless `retention.ms` has given it up. */
    void addIfKept(Gap gap, long offset, long timestamp) {
        if (timestamp < 0 || clock.getAsLong() - timestamp <= millis) gap.add(offset, timestamp);
    }

    Gap gap(Gap.Kind kind) {
        return new Gap(partition, kind);
    }
}
