package dev.cpgen.monitor;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** Streams groups and share groups, which `listConsumerGroups` leaves out. It needs the clients of Kafka 4.2. */
public final class NewerGroups {
    /** A share group is at its start offset. */
    public static final class Group {
        public final boolean isShare;
        public final Map<TopicPartition, Long> offsets;
        public final int members;
        /** The topics that its members read, also before their first commit. */
        public final Set<String> topics = new HashSet<>();

        private Group(boolean isShare, Map<TopicPartition, Long> offsets, int members) {
            this.isShare = isShare;
            this.offsets = offsets;
            this.members = members;
        }
    }

    private NewerGroups() {}

    public static boolean isAvailable() {
        return Admin.class.getResource("SharePartitionOffsetInfo.class") != null;
    }

    /** Adds the offsets and the number of members of each such group of the brokers that answer. */
    static void read(
            Admin admin,
            Predicate<String> isWanted,
            Map<String, Map<TopicPartition, Long>> offsets,
            Map<String, Integer> members)
            throws ExecutionException, InterruptedException {
        describe(admin, admin.listGroups().valid().get(), isWanted, (name, group) -> {
            offsets.put(name, group.offsets);
            members.put(name, group.members);
        });
    }

    /** Returns each such group. It fails unless all brokers answer. */
    public static Map<String, Group> all(Admin admin, Predicate<String> isWanted)
            throws ExecutionException, InterruptedException {
        Map<String, Group> groups = new HashMap<>();
        describe(admin, admin.listGroups().all().get(), isWanted, groups::put);
        return groups;
    }

    private static void describe(
            Admin admin, Collection<GroupListing> listings, Predicate<String> isWanted, BiConsumer<String, Group> found)
            throws ExecutionException, InterruptedException {
        Map<String, ListStreamsGroupOffsetsSpec> streams = new HashMap<>();
        Map<String, ListShareGroupOffsetsSpec> shares = new HashMap<>();
        for (GroupListing group : listings) {
            if (!isWanted.test(group.groupId())) continue;
            GroupType type = group.type().orElse(GroupType.UNKNOWN);
            if (type == GroupType.STREAMS) streams.put(group.groupId(), new ListStreamsGroupOffsetsSpec());
            if (type == GroupType.SHARE) shares.put(group.groupId(), new ListShareGroupOffsetsSpec());
        }
        if (!streams.isEmpty()) {
            var offsets = admin.listStreamsGroupOffsets(streams).all().get();
            admin.describeStreamsGroups(streams.keySet()).all().get().forEach((name, description) -> {
                var own = numbers(offsets.get(name), OffsetAndMetadata::offset);
                Group group = new Group(false, own, description.members().size());
                description.subtopologies().forEach(part -> group.topics.addAll(part.sourceTopics()));
                found.accept(name, group);
            });
        }
        if (!shares.isEmpty()) {
            var offsets = admin.listShareGroupOffsets(shares).all().get();
            admin.describeShareGroups(shares.keySet()).all().get().forEach((name, description) -> {
                var own = numbers(offsets.get(name), SharePartitionOffsetInfo::startOffset);
                Group group = new Group(true, own, description.members().size());
                for (var member : description.members())
                    member.assignment().topicPartitions().forEach(partition -> group.topics.add(partition.topic()));
                found.accept(name, group);
            });
        }
    }

    /** Sets the start offsets of a share group, which the brokers create if needed. */
    public static void setShareOffsets(Admin admin, String group, Map<TopicPartition, Long> offsets)
            throws ExecutionException, InterruptedException {
        admin.alterShareGroupOffsets(group, offsets).all().get();
    }

    private static <T> Map<TopicPartition, Long> numbers(Map<TopicPartition, T> offsets, Function<T, Long> number) {
        Map<TopicPartition, Long> numbers = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            if (offset != null && number.apply(offset) >= 0) numbers.put(partition, number.apply(offset));
        });
        return numbers;
    }
}
