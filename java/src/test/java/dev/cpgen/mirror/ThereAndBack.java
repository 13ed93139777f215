package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cpgen.operations.Check;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.cli.ConnectDistributed;

/** Fails over and back with real MirrorMaker, and prints what each cluster then has. proof/mirror runs it. */
public final class ThereAndBack {
    private static final int RECORDS = 9000;
    private static final long BEGIN =
            System.currentTimeMillis() - Duration.ofDays(90).toMillis();
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String[] EAGER = {"log.initial.task.delay.ms=0", "log.retention.check.interval.ms=500"};

    private final String name;
    private final Broker broker;
    private final Rendered mirror;

    private ThereAndBack(String name, String... properties) throws Exception {
        this.name = name;
        broker = new Broker(Path.of(name).toAbsolutePath(), String.join("\n", EAGER), String.join("\n", properties));
        Map<String, String> worker = new HashMap<>(Map.of(
                "bootstrap.servers", broker.address,
                "group.id", name,
                "listeners", "http://127.0.0.1:0",
                "plugin.discovery", "service_load",
                "key.converter", "org.apache.kafka.connect.storage.StringConverter",
                "value.converter", "org.apache.kafka.connect.storage.StringConverter",
                "offset.flush.interval.ms", "1000",
                "offset.storage.partitions", "1",
                "status.storage.partitions", "1"));
        for (String topic : List.of("config", "offset", "status")) {
            worker.put(topic + ".storage.topic", "connect-" + topic);
            worker.put(topic + ".storage.replication.factor", "1");
        }
        String connect = "http://127.0.0.1:"
                + new ConnectDistributed()
                        .startConnect(worker)
                        .rest()
                        .serverUrl()
                        .getPort();
        mirror = new Rendered(name, broker.address, connect);
    }

    public static void main(String[] args) {
        try {
            run(
                    new ThereAndBack("east", "log.retention.ms=-1", "message.max.bytes=10485760"),
                    new ThereAndBack("west"));
        } catch (Throwable error) {
            System.out.println("FAILED: " + error + " at " + List.of(error.getStackTrace()));
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void run(ThereAndBack east, ThereAndBack west) throws Exception {
        east.fill("orders");
        byte[] large = new byte[2_000_000];
        new Random(1).nextBytes(large);
        east.broker.create("large", 1);
        east.broker.write(
                List.of(new ProducerRecord<>("large", large), new ProducerRecord<>("large", new byte[20_000_000])));
        east.broker.commit("billing", new TopicPartition("orders", 0), 1234);
        east.broker.commit("connect-mail", new TopicPartition("orders", 0), 77);
        // The mirror `unsynced` has `syncTopicConfigs: false`.
        east.fill("unsynced-listed");
        west.broker.create("unsynced-listed", 3);
        west.mirror.create(east.broker.address, "RUNNING");
        west.awaitCopy(east, "orders");
        for (String topic : List.of("later", "unsynced-later")) east.fill(topic);
        for (String topic : List.of("later", "unsynced-later", "unsynced-listed", "large")) west.awaitCopy(east, topic);
        TopicPartition orders = new TopicPartition("orders", 0);
        System.out.println("seen: compressed "
                + (west.broker.side.sizes().get(orders)
                        < 2 * east.broker.side.sizes().get(orders)));

        west.failOver(east);
        east.mirror.create(west.broker.address, "STOPPED");
        east.mirror.run(west.broker.address, "empty");
        System.out.println("seen: emptied " + east.records("orders").size());
        east.mirror.steer("resume");
        east.failOver(west);
        for (String topic : List.of("orders", "later", "large")) east.awaitCopy(west, topic);
        System.out.println("seen: " + new Groups(east.broker.side, group -> true, Set.of("orders")).offsets);
    }

    /** Creates a topic whose records have the timestamps of 90 days. */
    private void fill(String topic) throws Exception {
        broker.create(topic, 3);
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (int at = 0; at < RECORDS; at++) {
            long time = BEGIN + at * Duration.ofDays(90).toMillis() / RECORDS;
            records.add(new ProducerRecord<>(
                    topic, at % 3, time, null, ("order " + at + ";").repeat(40).getBytes(UTF_8)));
        }
        broker.write(records);
    }

    private Set<String> records(String topic) {
        Set<String> all = new TreeSet<>();
        Map<String, Integer> topics = broker.side.records().topics();
        topics.keySet().retainAll(Set.of(topic));
        try (Records reader = broker.side.bulkReader()) {
            reader.scan(
                    reader.starts(Records.partitions(topics)),
                    record -> all.add(record.partition() + " " + record.offset() + " " + record.timestamp() + " "
                            + Fingerprint.hash(record.value())));
        }
        return all;
    }

    private void awaitCopy(ThereAndBack source, String topic) throws Exception {
        Set<String> originals = source.records(topic);
        Check.await(() -> records(topic).equals(originals) ? List.of() : List.of("the copy of " + topic), PATIENCE);
        Set<String> copies = records(topic);
        copies.retainAll(originals);
        System.out.println("seen: " + name + " " + topic + " " + copies.size() + " "
                + broker.properties(topic, Retention.TIME, Retention.RECORD_SIZE));
    }

    private void failOver(ThereAndBack source) throws Exception {
        mirror.run(source.broker.address, "drill");
        mirror.run(source.broker.address, "catch-up");
        mirror.steer("stop");
        mirror.run(source.broker.address, "stop");
        mirror.run(source.broker.address, "promote");
    }
}
