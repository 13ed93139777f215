package dev.cpgen.monitor;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes a record to each partition of its topic every second, and reads it back, as any other client does. */
final class Probe {
    private static final long SECOND = 1_000_000_000;
    /** A write that takes longer has failed. */
    private static final int WRITE_MILLIS = 10_000;
    /** A record that comes back later is lost. */
    private static final long LOST = 20 * SECOND;

    private final Properties client;
    /** Tells the records of this process from those of others. */
    private final long process = ThreadLocalRandom.current().nextLong();

    private final Map<Long, Sent> open = new ConcurrentHashMap<>();
    private final Map<Integer, Counts> counts = new ConcurrentSkipListMap<>();
    private volatile Map<TopicPartition, Long> partitions = Map.of();
    private Producer<byte[], byte[]> producer;
    private Consumer<byte[], byte[]> consumer;
    private long number;

    Probe(Properties client) {
        this.client = client;
    }

    /** A record on its way. */
    private static final class Sent {
        final int partition;
        final long time = System.nanoTime();
        volatile boolean isWritten;

        Sent(int partition) {
            this.partition = partition;
        }

        long age() {
            return System.nanoTime() - time;
        }

        double seconds() {
            return (double) age() / SECOND;
        }
    }

    /** What happened to the records of a partition. */
    private static final class Counts {
        final LongAdder sent = new LongAdder();
        final LongAdder failed = new LongAdder();
        final LongAdder received = new LongAdder();
        final LongAdder lost = new LongAdder();
        final Latencies writes = new Latencies();
        final Latencies trips = new Latencies();
    }

    /** Sets the partitions, with the offsets from which to read. */
    void use(Map<TopicPartition, Long> partitions) {
        this.partitions = partitions;
    }

    /** Writes to all partitions, and reads for a second. */
    void turn() throws InterruptedException {
        if (partitions.isEmpty()) {
            Thread.sleep(1000);
            return;
        }
        follow();
        long end = System.nanoTime() + SECOND;
        for (TopicPartition partition : consumer.assignment()) send(partition);
        // Without brokers, writing takes longer than a second. It reads then, too.
        for (long left = SECOND; left > 0; left = end - System.nanoTime()) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofNanos(left))) receive(record);
        }
        open.values().removeIf(sent -> {
            boolean isLost = sent.isWritten && sent.age() > LOST;
            if (isLost) of(sent.partition).lost.increment();
            return isLost;
        });
    }

    /** Begins to read partitions that are new. */
    private void follow() {
        if (producer == null) {
            Properties own = new Properties();
            own.putAll(client);
            own.put("acks", "all");
            own.put("enable.idempotence", "false");
            own.put("delivery.timeout.ms", WRITE_MILLIS);
            own.put("request.timeout.ms", WRITE_MILLIS / 2);
            own.put("linger.ms", 0);
            own.put("max.block.ms", 1000);
            producer = new KafkaProducer<>(own, new ByteArraySerializer(), new ByteArraySerializer());
        }
        if (consumer == null) {
            Properties own = new Properties();
            own.putAll(client);
            own.put("enable.auto.commit", "false");
            own.put("auto.offset.reset", "latest");
            consumer = new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        Set<TopicPartition> known = consumer.assignment();
        Map<TopicPartition, Long> now = partitions;
        if (known.containsAll(now.keySet())) return;
        Set<TopicPartition> all = new HashSet<>(known);
        all.addAll(now.keySet());
        consumer.assign(all);
        now.forEach((partition, offset) -> {
            if (!known.contains(partition)) consumer.seek(partition, offset);
        });
    }

    private void send(TopicPartition partition) {
        long id = number++;
        byte[] value =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(process).putLong(id).array();
        Sent sent = new Sent(partition.partition());
        open.put(id, sent);
        producer.send(new ProducerRecord<>(partition.topic(), sent.partition, null, value), (written, error) -> {
            Counts own = of(sent.partition);
            own.sent.increment();
            if (error == null) {
                own.writes.add(sent.seconds());
                sent.isWritten = true;
            } else {
                own.failed.increment();
                open.remove(id);
            }
        });
    }

    private void receive(ConsumerRecord<byte[], byte[]> record) {
        if (record.value() == null || record.value().length != 2 * Long.BYTES) return;
        ByteBuffer value = ByteBuffer.wrap(record.value());
        if (value.getLong() != process) return;
        Sent sent = open.remove(value.getLong());
        if (sent == null) return;
        Counts own = of(sent.partition);
        own.received.increment();
        own.trips.add(sent.seconds());
    }

    private Counts of(int partition) {
        return counts.computeIfAbsent(partition, key -> new Counts());
    }

    /** Returns the metrics of all partitions. */
    String page() {
        String prefix = "kminion_end_to_end_";
        Metric sent = new Metric(
                prefix + "messages_produced_total", "counter", "Test records that were written, or could not be");
        Metric failed = new Metric(
                prefix + "messages_produced_failed_total", "counter", "Test records that could not be written");
        Metric received = new Metric(prefix + "messages_received_total", "counter", "Test records that came back");
        Metric lost = new Metric(
                prefix + "messages_lost_total", "counter", "Test records that were written and did not come back");
        Metric writes = new Metric(prefix + "produce_latency_seconds", "histogram", "Time until a record was written");
        Metric trips = new Metric(prefix + "roundtrip_latency_seconds", "histogram", "Time until a record came back");
        counts.forEach((partition, own) -> {
            String[] labels = {"partition_id", partition.toString()};
            sent.add(own.sent.sum(), labels);
            failed.add(own.failed.sum(), labels);
            received.add(own.received.sum(), labels);
            lost.add(own.lost.sum(), labels);
            own.writes.write(writes, labels);
            own.trips.write(trips, labels);
        });
        return "" + sent + failed + received + lost + writes + trips;
    }
}
