package dev.cpgen.monitor;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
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

/** Measures how far consumer groups are behind. A round takes a few requests to each broker for every 500 groups. */
final class Groups {
    /** Kafka's answers are several times as large as the offsets in them. */
    private static final int GROUPS_PER_REQUEST = 500;

    /** Names of groups to leave out. A final `*` matches any ending. */
    private final List<String> ignored;

    private final boolean hasPartitions;
    private final Map<TopicPartition, History> histories = new HashMap<>();
    private Map<TopicPartition, Long> starts = Map.of();
    private ExecutionException problem;
    /** Null unless the last round has ended. */
    private volatile Lags lags;

    Groups(List<String> ignored, boolean hasPartitions) {
        this.ignored = ignored;
        this.hasPartitions = hasPartitions;
    }

    /** Writes the metrics of the last round. */
    void write(Writer page) throws IOException {
        Lags last = lags;
        if (last != null) last.write(page);
    }

    /** Measures all groups. If some cannot be measured, the others are, before this fails. */
    void measure(Admin admin) throws Exception {
        problem = null;
        Lags now = null;
        try {
            now = read(admin);
        } finally {
            lags = now;
        }
        if (problem != null) throw problem;
    }

    private Lags read(Admin admin) throws Exception {
        List<String> names = new ArrayList<>(list(admin));
        Lags now = new Lags();
        Map<String, Map<TopicPartition, Long>> committed = new TreeMap<>();
        // All groups share one object for each partition.
        Map<TopicPartition, TopicPartition> shared = new HashMap<>();
        for (int from = 0; from < names.size(); from += GROUPS_PER_REQUEST) {
            List<String> some = names.subList(from, Math.min(names.size(), from + GROUPS_PER_REQUEST));
            committed.putAll(committed(admin, some, shared));
            admin.describeConsumerGroups(some).describedGroups().forEach((name, answer) -> {
                ConsumerGroupDescription group = get(answer, null);
                if (group != null) now.members.put(name, group.members().size());
            });
        }
        try {
            if (NewerGroups.isAvailable()) NewerGroups.read(admin, this::isWanted, committed, now.members);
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

        committed.forEach((group, offsets) -> {
            Map<String, Lags.Behind> topics = new TreeMap<>();
            offsets.forEach((partition, offset) -> {
                Long end = ends.get(partition);
                if (end == null) return;
                Lags.Behind topic = topics.computeIfAbsent(partition.topic(), name -> new Lags.Behind(group, name));
                long lag = Math.max(0, end - offset);
                topic.records += lag;
                topic.deleted += Math.max(0, before.getOrDefault(partition, 0L) - offset);
                if (lag > 0) {
                    long age = time - histories.get(partition).since(offset, time);
                    topic.nanos = Math.max(topic.nanos, age);
                }
                if (hasPartitions) topic.partitions.put(partition.partition(), lag);
            });
            now.topics.addAll(topics.values());
        });
        return now;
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

    private Map<String, Map<TopicPartition, Long>> committed(Admin admin, List<String> names, Map<TopicPartition, TopicPartition> shared) {
        Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
        for (String name : names) request.put(name, new ListConsumerGroupOffsetsSpec());
        Map<String, Map<TopicPartition, Long>> committed = new TreeMap<>();
        ListConsumerGroupOffsetsResult answer = admin.listConsumerGroupOffsets(request);
        for (String name : names) {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            Map<TopicPartition, OffsetAndMetadata> own =
                    get(answer.partitionsToOffsetAndMetadata(name), Map.<TopicPartition, OffsetAndMetadata>of());
            own.forEach((partition, offset) -> {
                if (offset != null) offsets.put(shared.computeIfAbsent(partition, same -> same), offset.offset());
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
