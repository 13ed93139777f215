package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cpgen.common.Refusal;
import dev.cpgen.operations.Check;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The source or the target of a mirror. Its clients are made when they are needed, because that fails while it is away. */
final class Side {
    private final Properties client = new Properties();
    private Admin admin;
    private Records records;

    /** Takes the properties with a prefix, without it. */
    Side(Properties all, String prefix) {
        // Brokers may all get new addresses while they are away.
        client.put("metadata.recovery.strategy", "rebootstrap");
        client.put("default.api.timeout.ms", "20000");
        client.put("request.timeout.ms", "10000");
        for (String name : all.stringPropertyNames())
            if (name.startsWith(prefix)) client.put(name.substring(prefix.length()), all.get(name));
    }

    Admin admin() {
        if (admin == null) admin = Admin.create(client);
        return admin;
    }

    Records records() {
        if (records == null) records = new Records(client);
        return records;
    }

    /** Returns a new client that reads whole partitions. */
    Records bulkReader() {
        return new Records(client, 2 << 20);
    }

    /** Returns the number of partitions of each selected topic. */
    Map<String, Integer> topics(Names names) {
        Map<String, Integer> all = records().topics();
        Set<String> existing = Set.copyOf(all.keySet());
        all.keySet().removeIf(topic -> {
            String mirror = topic.substring(0, Math.max(0, topic.indexOf('.')));
            return !names.has(topic)
                    || (Names.isHeartbeatsOf(mirror, topic) && existing.contains(Names.syncsTopic(mirror)));
        });
        return all;
    }

    /** Returns the ends of partitions, with the records of open transactions. */
    Map<TopicPartition, Long> highWatermarks(Collection<TopicPartition> partitions)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        admin().listOffsets(request).all().get().forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    Map<String, Config> configs(Set<String> topics) throws ExecutionException, InterruptedException {
        Map<String, Config> all = new TreeMap<>();
        for (List<String> batch : Copies.batches(topics))
            admin().describeConfigs(Copies.resources(batch))
                    .all()
                    .get()
                    .forEach((topic, config) -> all.put(topic.name(), config));
        return all;
    }

    /** Returns the effective retention of these topics. */
    Map<String, Retention> retention(Set<String> topics) throws ExecutionException, InterruptedException {
        Map<String, Retention> all = Copies.each(configs(topics), Retention::new);
        for (String topic : topics)
            if (!all.get(topic).isKnown())
                throw new Refusal("The brokers at " + client.get("bootstrap.servers")
                        + " do not show the retention of topic " + topic
                        + ", so it cannot be compared. `cpgen plan failover --source-lost` does not ask the source");
        return all;
    }

    /** Returns the bytes of the largest replica of each partition. */
    Map<TopicPartition, Long> sizes() throws ExecutionException, InterruptedException {
        List<Integer> brokers = new ArrayList<>();
        admin().describeCluster().nodes().get().forEach(broker -> brokers.add(broker.id()));
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (var disks :
                admin().describeLogDirs(brokers).allDescriptions().get().values())
            for (var disk : disks.values())
                disk.replicaInfos().forEach((partition, replica) -> sizes.merge(partition, replica.size(), Math::max));
        return sizes;
    }

    Map<String, Uuid> ids() throws ExecutionException, InterruptedException {
        Map<String, Uuid> ids = new HashMap<>();
        admin().listTopics().listings().get().forEach(topic -> ids.put(topic.name(), topic.topicId()));
        return ids;
    }

    /** Returns the names of consumer groups. {@link Groups} knows the other kinds too. */
    Set<String> consumerGroups(Predicate<String> isWanted) throws ExecutionException, InterruptedException {
        Set<String> names = new TreeSet<>();
        admin().listConsumerGroups().all().get().forEach(group -> names.add(group.groupId()));
        names.removeIf(isWanted.negate());
        return names;
    }

    /** Returns the offsets that these consumer groups have in these topics. A group without any is left out. */
    Map<String, Map<TopicPartition, Long>> offsets(Set<String> groups, Set<String> topics)
            throws ExecutionException, InterruptedException {
        Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
        groups.forEach(group -> request.put(group, new ListConsumerGroupOffsetsSpec()));
        Map<String, Map<TopicPartition, Long>> all = new TreeMap<>();
        if (request.isEmpty()) return all;
        admin().listConsumerGroupOffsets(request)
                .all()
                .get()
                .forEach((group, own) -> own.forEach((partition, offset) -> {
                    if (offset != null && topics.contains(partition.topic()))
                        all.computeIfAbsent(group, none -> new HashMap<>()).put(partition, offset.offset());
                }));
        return all;
    }

    /** Returns the offsets of the groups that MirrorMaker translates. */
    Map<String, Map<TopicPartition, Long>> syncedOffsets(Names groups, Set<String> topics)
            throws ExecutionException, InterruptedException {
        return offsets(consumerGroups(group -> groups.has(group) && !Groups.isOfSink(group)), topics);
    }

    /** Returns when a failover has ended a mirror into this cluster, if one has. */
    Optional<Instant> fencedAt(String mirror) {
        TopicPartition fence = new TopicPartition(Names.fenceTopic(mirror), 0);
        if (!records().topics().containsKey(fence.topic())) return Optional.empty();
        return Optional.ofNullable(records().first(Map.of(fence, 0L)).get(fence))
                .map(record -> Instant.ofEpochMilli(record.timestamp()));
    }

    /** Notes for good that this cluster has taken over. */
    void fence(String mirror) throws ExecutionException, InterruptedException {
        store().write(Names.fenceTopic(mirror), Map.of("promoted", "{\"format\":1}"));
    }

    Store store() {
        return new Store(admin(), client);
    }

    /** Returns the last value of each key that a {@link Store} has written to a topic. */
    Map<String, String> stored(String topic) {
        Map<String, String> values = new TreeMap<>();
        if (!records().topics().containsKey(topic)) return values;
        records().scan(Map.of(new TopicPartition(topic, 0), 0L), record -> {
            if (record.key() != null && record.value() != null)
                values.put(new String(record.key(), UTF_8), new String(record.value(), UTF_8));
            return true;
        });
        return values;
    }

    /** Returns when none of these topics exists. */
    void delete(Set<String> topics) throws InterruptedException {
        Check.insist(deletion(topics));
    }

    Check deletion(Set<String> topics) {
        return () -> {
            Set<String> left = new TreeSet<>(topics);
            left.retainAll(records().topics().keySet());
            admin().deleteTopics(left).all().get();
            return left.isEmpty() ? List.of() : List.of("deleting " + String.join(", ", left));
        };
    }
}
