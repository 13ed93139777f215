package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.operations.Check;
import dev.cpgen.provision.kind.Server;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.cli.ConnectDistributed;

/**
 * Fails over and back with real MirrorMaker, and prints what each cluster then has. proof/mirror runs it in a folder with what
 * cpgen has rendered: the connectors in `PLATFORM.json`, and the work of each stage in `PLATFORM-STEP.json`.
 */
public final class ThereAndBack {
    private static final int RECORDS = 9000;
    private static final long BEGIN =
            System.currentTimeMillis() - Duration.ofDays(90).toMillis();
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String[] EAGER = {"log.initial.task.delay.ms=0", "log.retention.check.interval.ms=500"};

    private final String name;
    private final Broker broker;
    private final Endpoint connect = new Endpoint();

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
        connect.url = "http://127.0.0.1:"
                + new ConnectDistributed()
                        .startConnect(worker)
                        .rest()
                        .serverUrl()
                        .getPort();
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
        west.mirror(east, "RUNNING");
        west.awaitCopy(east, "orders");
        for (String topic : List.of("later", "unsynced-later")) east.fill(topic);
        for (String topic : List.of("later", "unsynced-later", "unsynced-listed", "large")) west.awaitCopy(east, topic);
        TopicPartition orders = new TopicPartition("orders", 0);
        System.out.println("seen: compressed "
                + (west.broker.side.sizes().get(orders)
                        < 2 * east.broker.side.sizes().get(orders)));

        west.failOver(east);
        east.mirror(west, "STOPPED");
        east.step(west, "empty");
        System.out.println("seen: emptied " + east.records("orders").size());
        east.steer("resume");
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

    private JsonNode connectors() throws Exception {
        return Json.MAPPER.readTree(Path.of(name + ".json").toFile());
    }

    private void mirror(ThereAndBack source, String state) throws Exception {
        for (Map.Entry<String, JsonNode> connector : (Iterable<Map.Entry<String, JsonNode>>) connectors()::fields) {
            ObjectNode config = (ObjectNode) connector.getValue().get("config");
            config.put("source.cluster.bootstrap.servers", source.broker.address);
            config.put("target.cluster.bootstrap.servers", broker.address);
            send("POST", "", Map.of("name", connector.getKey(), "config", config, "initial_state", state));
        }
    }

    private void steer(String verb) throws Exception {
        for (String connector : (Iterable<String>) connectors()::fieldNames)
            send("PUT", "/" + connector + "/" + verb, null);
    }

    private void send(String method, String path, Object body) throws InterruptedException {
        Check check = () -> {
            Server.Answer answer = new Server(connect).send(method, "/connectors" + path, body);
            return answer.status < 300 ? List.of() : List.of(answer.body.toString());
        };
        Steps.refuse(Check.await(check, PATIENCE), "Connect refuses " + path);
    }

    private void failOver(ThereAndBack source) throws Exception {
        step(source, "drill");
        step(source, "catch-up");
        steer("stop");
        step(source, "stop");
        step(source, "promote");
    }

    private void step(ThereAndBack source, String step) throws Exception {
        Work work = Json.MAPPER.readValue(Path.of(name + "-" + step + ".json").toFile(), Work.class);
        work.connect = connect;
        Properties client = new Properties();
        client.putAll(Map.of("bootstrap.servers", broker.address, "source.bootstrap.servers", source.broker.address));
        Steps.run(work, client, 0);
    }
}
