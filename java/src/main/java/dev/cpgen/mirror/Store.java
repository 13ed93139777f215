package dev.cpgen.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes keys and values to the compacted topics of a cluster, which it creates if needed. */
final class Store {
    private final Admin admin;
    private final Map<String, Object> settings = new HashMap<>();

    Store(Admin admin, Map<?, ?> client) {
        this.admin = admin;
        client.forEach((name, value) -> settings.put(name.toString(), value));
        // A first write to a new partition can be refused for a moment, and a repeated one does no harm.
        settings.put("enable.idempotence", "false");
    }

    void write(String topic, Map<String, String> values) throws ExecutionException, InterruptedException {
        if (!admin.listTopics().names().get().contains(topic)) create(topic);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            // Without this, each record would wait for a topic that does not come.
            producer.partitionsFor(topic);
            List<Future<RecordMetadata>> answers = new ArrayList<>();
            values.forEach((key, value) -> answers.add(producer.send(new ProducerRecord<>(topic, key, value))));
            for (Future<RecordMetadata> answer : answers) answer.get();
        }
    }

    private void create(String topic) throws ExecutionException, InterruptedException {
        short replicas =
                (short) Math.min(3, admin.describeCluster().nodes().get().size());
        NewTopic compacted = new NewTopic(topic, 1, replicas).configs(Map.of("cleanup.policy", "compact"));
        try {
            admin.createTopics(List.of(compacted)).all().get();
        } catch (ExecutionException error) {
            if (!(error.getCause() instanceof TopicExistsException)) throw error;
        }
    }
}
