package dev.cpgen.monitor;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListConsumerGroupsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Measures how far consumer groups are behind. A round takes a few requests to each broker, however many groups there are. */
final class Groups {
    /** Names of groups to leave out. A final `*` matches any ending. */
    private final List<String> ignored;

    private final Map<TopicPartition, History> histories = new HashMap<>();
    private Map<TopicPartition, Long> starts = Map.of();
    private ExecutionException problem;
    private volatile String page = "";

    Groups(List<String> ignored) {
        this.ignored = ignored;
    }

    /** Returns the metrics of the last round. */
    String page() {
        return page;
    }

    /** Measures all groups. If some cannot be measured, the others are, before this fails. */
    void measure(Admin admin) throws Exception {
        problem = null;
        String now = "";
        try {
            now = read(admin);
        } finally {
            page = now;
        }
        if (problem != null) throw problem;
    }

    private String read(Admin admin) throws Exception {
        Set<String> names = list(admin);
        Map<String, Map<TopicPartition, Long>> committed = committed(admin, names);
        Map<String, Integer> newer = new TreeMap<>();
        try {
            if (NewerGroups.isAvailable()) NewerGroups.read(admin, this::isWanted, committed, newer);
        } catch (ExecutionException error) {
            problem = error;
        }
        Set<TopicPartition> partitions = new HashSet<>();
        committed.values().forEach(offsets -> partitions.addAll(offsets.keySet()));
        Map<TopicPartition, Long> ends = offsets(admin, partitions, OffsetSpec.latest());
        // A group may commit an offset, and the records before it go at once. So only the starts from before the
        // commits count, which are those of the last round.
        Map<TopicPartition, Long> before = starts;
        starts = offsets(admin, partitions, OffsetSpec.earliest());
        long time = System.nanoTime();
        histories.keySet().retainAll(partitions);
        ends.forEach((partition, end) ->
                histories.computeIfAbsent(partition, key -> new History()).add(end, time));

        Metric members = new Metric("kminion_kafka_consumer_group_members", "gauge", "Members of the group");
        admin.describeConsumerGroups(names).describedGroups().forEach((name, answer) -> {
            ConsumerGroupDescription group = get(answer, null);
            if (group != null) members.add(group.members().size(), "group_id", name);
        });
        newer.forEach((name, count) -> members.add(count, "group_id", name));
        Metric lags = new Metric(
                "kminion_kafka_consumer_group_topic_partition_lag",
                "gauge",
                "Records of the partition that the group has not read");
        Metric sums = new Metric(
                "kminion_kafka_consumer_group_topic_lag", "gauge", "Records of the topic that the group has not read");
        Metric seconds = new Metric(
                "cpgen_consumer_group_topic_lag_seconds",
                "gauge",
                "For how long the oldest record that the group has not read has been there");
        Metric deleted = new Metric(
                "cpgen_consumer_group_topic_deleted_records",
                "gauge",
                "Records that were deleted before the group has read them");
        committed.forEach((group, offsets) -> {
            Map<String, Behind> topics = new TreeMap<>();
            offsets.forEach((partition, offset) -> {
                Long end = ends.get(partition);
                if (end == null) return;
                Behind topic = topics.computeIfAbsent(partition.topic(), name -> new Behind());
                long lag = Math.max(0, end - offset);
                topic.records += lag;
                topic.deleted += Math.max(0, before.getOrDefault(partition, 0L) - offset);
                if (lag > 0) {
                    long age = time - histories.get(partition).since(offset, time);
                    topic.nanos = Math.max(topic.nanos, age);
                }
                String number = Integer.toString(partition.partition());
                lags.add(lag, "group_id", group, "topic_name", partition.topic(), "partition_id", number);
            });
            topics.forEach((name, topic) -> {
                String[] labels = {"group_id", group, "topic_name", name};
                sums.add(topic.records, labels);
                seconds.add(topic.nanos / 1_000_000_000, labels);
                deleted.add(topic.deleted, labels);
            });
        });
        return "" + members + sums + lags + seconds + deleted;
    }

    /** How far a group is behind in a topic. */
    private static final class Behind {
        long records;
        long deleted;
        long nanos;
    }

    private Set<String> list(Admin admin) throws Exception {
        ListConsumerGroupsResult answer = admin.listConsumerGroups();
        Collection<ConsumerGroupListing> groups = answer.valid().get();
        for (Throwable error : answer.errors().get()) problem = new ExecutionException(error);
        Set<String> names = new HashSet<>();
        for (ConsumerGroupListing group : groups) {
            if (isWanted(group.groupId())) names.add(group.groupId());
        }
        return names;
    }

    private boolean isWanted(String group) {
        return ignored.stream().noneMatch(pattern -> matches(pattern, group));
    }

    private static boolean matches(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }

    private Map<String, Map<TopicPartition, Long>> committed(Admin admin, Set<String> names) {
        Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
        for (String name : names) request.put(name, new ListConsumerGroupOffsetsSpec());
        Map<String, Map<TopicPartition, Long>> committed = new TreeMap<>();
        if (request.isEmpty()) return committed;
        ListConsumerGroupOffsetsResult answer = admin.listConsumerGroupOffsets(request);
        for (String name : names) {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            Map<TopicPartition, OffsetAndMetadata> own =
                    get(answer.partitionsToOffsetAndMetadata(name), Map.<TopicPartition, OffsetAndMetadata>of());
            own.forEach((partition, offset) -> {
                if (offset != null) offsets.put(partition, offset.offset());
            });
            committed.put(name, offsets);
        }
        return committed;
    }

    private Map<TopicPartition, Long> offsets(Admin admin, Set<TopicPartition> partitions, OffsetSpec kind) {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        for (TopicPartition partition : partitions) request.put(partition, kind);
        ListOffsetsResult answer = admin.listOffsets(request);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            ListOffsetsResult.ListOffsetsResultInfo info = get(answer.partitionResult(partition), null);
            if (info != null) offsets.put(partition, info.offset());
        }
        return offsets;
    }

    /** Returns an answer, or `otherwise` if there is none. */
    private <T> T get(KafkaFuture<T> answer, T otherwise) {
        try {
            return answer.get();
        } catch (ExecutionException error) {
            problem = error;
            return otherwise;
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return otherwise;
        }
    }
}
