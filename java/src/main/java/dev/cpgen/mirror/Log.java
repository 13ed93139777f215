package dev.cpgen.mirror;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The committed records of one partition. Retention and compaction may take some while it is read. */
interface Log {
    /** Returns the offset before which all records are deleted. */
    long start();

    /** Returns the records from an offset on, one by one, and then null. It lasts until the next read. */
    Supplier<ConsumerRecord<byte[], byte[]>> read(long from);

    /** Returns a partition of a cluster. `bytes` counts what is read. */
    static Log of(Records records, TopicPartition partition, LongAdder bytes) {
        return new Log() {
            @Override
            public long start() {
                return records.starts(List.of(partition)).get(partition);
            }

            @Override
            public Supplier<ConsumerRecord<byte[], byte[]>> read(long from) {
                var reader = records.reader(partition, from);
                return () -> {
                    var record = reader.get();
                    // A record without key and value is progress too.
                    if (record != null) bytes.add(3L + record.serializedKeySize() + record.serializedValueSize());
                    return record;
                };
            }
        };
    }
}
