package dev.cpgen.mirror;

import dev.cpgen.operations.Check;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/** A real Kafka of one node in this process. */
public final class Broker implements AutoCloseable {
    public final String address;
    final Properties client = new Properties();
    final Side side;
    public final Admin admin;

    private final KafkaRaftServer server;
    private final KafkaProducer<byte[], byte[]> producer;

    /** In `properties`, `{listeners}` stands for those that it always has. */
    public Broker(Path folder, String... properties) throws Exception {
        address = "127.0.0.1:" + Ports.reserve();
        String controller = "127.0.0.1:" + Ports.reserve();
        String text = """
                node.id=1
                process.roles=broker,controller
                controller.quorum.voters=1@%2$s
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
                log.dirs=%3$s/logs
                log.cleaner.dedupe.buffer.size=2000000
                auto.create.topics.enable=false
                group.initial.rebalance.delay.ms=0
                group.streams.initial.rebalance.delay.ms=0
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.num.partitions=1
                share.coordinator.state.topic.min.isr=1
                """.formatted(address, controller, folder)
                + String.join("\n", properties)
                        .replace("{listeners}", "PLAINTEXT://" + address + ",CONTROLLER://" + controller);
        Files.createDirectories(folder);
        String file =
                Files.writeString(folder.resolve("server.properties"), text).toString();
        StorageTool.execute(new String[] {"format", "-t", Uuid.randomUuid().toString(), "-c", file}, System.err);
        server = new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(file), false), Time.SYSTEM);
        server.startup();
        client.put("bootstrap.servers", address);
        side = new Side(client, "");
        admin = side.admin();
        // One request at a time keeps the order, also while a new partition refuses writes.
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                address,
                "max.request.size",
                32 << 20,
                "compression.type",
                "gzip",
                "enable.idempotence",
                false,
                "max.in.flight.requests.per.connection",
                1);
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Creates a topic with properties such as `retention.ms=1`. */
    public void create(String topic, int partitions, String... properties) throws Exception {
        NewTopic wanted = new NewTopic(topic, partitions, (short) 1)
                .configs(Utils.parseMap(String.join(";", properties), "=", ";"));
        admin.createTopics(List.of(wanted)).all().get();
        Check.await(() -> side.records().topics().containsKey(topic) ? List.of() : List.of(topic));
        side.records().ends(Records.partitions(Map.of(topic, partitions)));
    }

    public void write(List<ProducerRecord<byte[], byte[]>> records) throws Exception {
        List<Future<RecordMetadata>> answers = new ArrayList<>();
        records.forEach(record -> answers.add(producer.send(record)));
        for (Future<RecordMetadata> answer : answers) answer.get();
    }

    void commit(String group, TopicPartition partition, long offset) throws InterruptedException {
        Check.await(() -> {
            admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
                    .all()
                    .get();
            return List.of();
        });
    }

    /** Returns the effective values of some properties of a topic. */
    String properties(String topic, String... names) throws ExecutionException, InterruptedException {
        var config = side.configs(Set.of(topic)).get(topic);
        return String.join(
                " ",
                List.of(names).stream().map(name -> config.get(name).value()).toList());
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
        side.records().close();
        server.shutdown();
        server.awaitShutdown();
    }
}
