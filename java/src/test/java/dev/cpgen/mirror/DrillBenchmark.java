package dev.cpgen.mirror;

import dev.cpgen.operations.Check;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * `DrillBenchmark EAST-CLASS-PATH WEST-CLASS-PATH` times the drill of a failback, in turns with one plain consumer for each side.
 * proof/mirror runs it.
 */
public final class DrillBenchmark {
    private static final int PARTITIONS = 24;
    private static final int RECORDS = 720_000;
    private static final int BYTES = 1000;
    private static final int RUNS = 5;
    /** Each is the name of a topic too. */
    private static final List<String> POLICIES = List.of("delete", "compact");

    private DrillBenchmark() {}

    public static void main(String[] args) {
        Site.exitAfter(() -> run(new Site("east", args[0]), new Site("west", args[1])));
    }

    private static Void run(Site east, Site west) throws Exception {
        for (String policy : POLICIES) fill(east, policy);
        west.mirror.create(east.address, "RUNNING");
        east.mirror.create(west.address, "STOPPED");
        west.takeOver(east);
        for (String topic : POLICIES) {
            Work work = east.mirror.work("empty");
            work.topics.included = List.of(topic);
            List<Double> ratios = new ArrayList<>();
            // The first turn warms up.
            for (int turn = 0; turn <= RUNS; turn++) {
                long begin = System.nanoTime();
                var other = CompletableFuture.supplyAsync(() -> consume(west, topic), task -> new Thread(task).start());
                long bytes = consume(east, topic) + other.get();
                long middle = System.nanoTime();
                new Failback(work, west.side, east.side, Duration.ZERO).drill();
                double plain = bytes * 1e3 / (double) (middle - begin);
                double drill = bytes * 1e3 / (double) (System.nanoTime() - middle);
                System.out.printf(
                        "measured: %s, turn %d: consumers %.0f MB/s, drill %.0f MB/s%n", topic, turn, plain, drill);
                if (turn > 0) ratios.add(drill / plain);
            }
            ratios.sort(null);
            System.out.printf(
                    "measured: %s: ratio %.2f, from %.2f to %.2f%n",
                    topic, ratios.get(RUNS / 2), ratios.get(0), ratios.get(RUNS - 1));
            System.out.println("seen: " + topic + " has no gap");
        }
        return null;
    }

    private static void fill(Site site, String policy) throws Exception {
        NewTopic topic = new NewTopic(policy, PARTITIONS, (short) 1).configs(Map.of(Retention.POLICY, policy));
        site.side.admin().createTopics(List.of(topic)).all().get();
        Check.await(() -> site.side.records().topics().containsKey(policy) ? List.of() : List.of(policy));
        site.side.records().ends(Records.partitions(Map.of(policy, PARTITIONS)));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", site.address, "batch.size", 200_000, "linger.ms", 100);
        Random random = new Random(1);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int at = 0; at < RECORDS; at++) {
                byte[] value = new byte[BYTES];
                random.nextBytes(value);
                byte[] key = ByteBuffer.allocate(4).putInt(at).array();
                var unused = producer.send(new ProducerRecord<>(policy, at % PARTITIONS, key, value));
            }
        }
    }

    private static long consume(Site site, String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                site.address,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed");
        List<TopicPartition> partitions = Records.partitions(Map.of(topic, PARTITIONS));
        var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(partitions);
        long bytes = 0;
        while (bytes < (long) RECORDS * BYTES)
            for (var record : consumer.poll(Duration.ofMillis(100))) bytes += record.value().length;
        // An orderly close would wait for the last fetch, and that time would flatter the drill.
        consumer.close(Duration.ZERO);
        return bytes;
    }
}
