package dev.cpgen.mirror;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the committed records of a cluster, without a consumer group. */
final class Records implements AutoCloseable {
    private static final long PATIENCE_NANOS = Duration.ofMinutes(1).toNanos();
    /** Schema Registry writes this key at each start, even if it is read-only. */
    private static final byte[] NOOP = "{\"keytype\":\"NOOP\"".getBytes(StandardCharsets.UTF_8);

    private final Consumer<byte[], byte[]> consumer;

    /** Often only the first record of each of thousands of partitions is wanted. */
    Records(Properties client) {
        this(client, 64 << 10);
    }

    Records(Properties client, int bytesOfPartition) {
        Properties own = new Properties();
        own.putAll(client);
        own.put("isolation.level", "read_committed");
        own.put("auto.offset.reset", "earliest");
        own.put("allow.auto.create.topics", "false");
        own.put("max.partition.fetch.bytes", Integer.toString(bytesOfPartition));
        own.put("fetch.max.bytes", "8388608");
        // A fetch at the end of one partition holds up the requests for the next.
        own.put("fetch.max.wait.ms", "10");
        consumer = new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Returns the number of partitions of each topic. */
    Map<String, Integer> topics() {
        Map<String, Integer> all = new TreeMap<>();
        consumer.listTopics().forEach((name, partitions) -> all.put(name, partitions.size()));
        return all;
    }

    static List<TopicPartition> partitions(Map<String, Integer> topics) {
        List<TopicPartition> all = new ArrayList<>();
        topics.forEach((name, count) -> {
            for (int at = 0; at < count; at++) all.add(new TopicPartition(name, at));
        });
        return all;
    }

    Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return consumer.beginningOffsets(partitions);
    }

    /** Returns the last stable offsets. */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return consumer.endOffsets(partitions);
    }

    /** Returns the offset of the first record that is not older than a time, for the partitions that have one. */
    Map<TopicPartition, Long> since(Map<TopicPartition, Long> times) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        consumer.offsetsForTimes(times).forEach((partition, found) -> {
            if (found != null) offsets.put(partition, found.offset());
        });
        return offsets;
    }

    /** Returns the records of a partition one by one, and null at its present end. It lasts until the next read. */
    Supplier<ConsumerRecord<byte[], byte[]>> reader(TopicPartition partition, long from) {
        long end = ends(List.of(partition)).get(partition);
        consumer.unsubscribe();
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        Queue<ConsumerRecord<byte[], byte[]>> fetched = new ArrayDeque<>();
        return () -> {
            if (!fetched.isEmpty()) return fetched.poll();
            long progress = System.nanoTime();
            for (long at = consumer.position(partition); fetched.isEmpty() && at < end; ) {
                if (System.nanoTime() - progress > PATIENCE_NANOS)
                    throw new TimeoutException(partition + " cannot be read");
                consumer.poll(Duration.ofMillis(100)).forEach(fetched::add);
                // Aborted transactions move the position without a record.
                if (consumer.position(partition) != at) progress = System.nanoTime();
                at = consumer.position(partition);
            }
            return fetched.poll();
        };
    }

    /** Reads each partition from an offset, until its present end or until `wantsMore` is false. */
    void scan(Map<TopicPartition, Long> from, Predicate<ConsumerRecord<byte[], byte[]>> wantsMore) {
        Map<TopicPartition, Long> open = new HashMap<>(ends(from.keySet()));
        open.entrySet().removeIf(end -> from.get(end.getKey()) >= end.getValue());
        consumer.unsubscribe();
        consumer.assign(new ArrayList<>(open.keySet()));
        open.keySet().forEach(partition -> consumer.seek(partition, from.get(partition)));
        long progress = System.nanoTime();
        while (!open.isEmpty()) {
            Set<TopicPartition> done = new HashSet<>();
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                TopicPartition partition = of(record);
                progress = System.nanoTime();
                if (!done.contains(partition) && !wantsMore.test(record)) done.add(partition);
            }
            open.forEach((partition, end) -> {
                if (consumer.position(partition) >= end) done.add(partition);
            });
            consumer.pause(done);
            if (open.keySet().removeAll(done)) progress = System.nanoTime();
            if (System.nanoTime() - progress > PATIENCE_NANOS)
                throw new TimeoutException(open.keySet().iterator().next() + " cannot be read");
        }
    }

    /** Returns the first record of a client at or behind each offset, for the partitions that have one. */
    Map<TopicPartition, ConsumerRecord<byte[], byte[]>> first(Map<TopicPartition, Long> from) {
        Map<TopicPartition, ConsumerRecord<byte[], byte[]>> found = new HashMap<>();
        scan(from, record -> isNoop(record) || found.put(of(record), record) != null);
        return found;
    }

    static TopicPartition of(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    static boolean isNoop(ConsumerRecord<byte[], byte[]> record) {
        byte[] key = record.key();
        return key != null && key.length >= NOOP.length && Arrays.equals(key, 0, NOOP.length, NOOP, 0, NOOP.length);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
