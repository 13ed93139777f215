package dev.cpgen.monitor;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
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
final class NewerGroups {
    private NewerGroups() {}

    static boolean isAvailable() {
        return Admin.class.getResource("SharePartitionOffsetInfo.class") != null;
    }

    /** Adds the offsets and the number of members of each such group. A share group is at its start offset. */
    static void read(
            Admin admin,
            Predicate<String> isWanted,
            Map<String, Map<TopicPartition, Long>> offsets,
            Map<String, Integer> members)
            throws ExecutionException, InterruptedException {
        Map<String, ListStreamsGroupOffsetsSpec> streams = new HashMap<>();
        Map<String, ListShareGroupOffsetsSpec> shares = new HashMap<>();
        for (GroupListing group : admin.listGroups().valid().get()) {
            if (!isWanted.test(group.groupId())) continue;
            GroupType type = group.type().orElse(GroupType.UNKNOWN);
            if (type == GroupType.STREAMS) streams.put(group.groupId(), new ListStreamsGroupOffsetsSpec());
            if (type == GroupType.SHARE) shares.put(group.groupId(), new ListShareGroupOffsetsSpec());
        }
        if (!streams.isEmpty()) {
            admin.listStreamsGroupOffsets(streams)
                    .all()
                    .get()
                    .forEach((name, own) -> offsets.put(name, numbers(own, OffsetAndMetadata::offset)));
            admin.describeStreamsGroups(streams.keySet())
                    .all()
                    .get()
                    .forEach((name, group) -> members.put(name, group.members().size()));
        }
        if (!shares.isEmpty()) {
            admin.listShareGroupOffsets(shares)
                    .all()
                    .get()
                    .forEach((name, own) -> offsets.put(name, numbers(own, SharePartitionOffsetInfo::startOffset)));
            admin.describeShareGroups(shares.keySet())
                    .all()
                    .get()
                    .forEach((name, group) -> members.put(name, group.members().size()));
        }
    }

    private static <T> Map<TopicPartition, Long> numbers(Map<TopicPartition, T> offsets, Function<T, Long> number) {
        Map<TopicPartition, Long> numbers = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            if (offset != null && number.apply(offset) >= 0) numbers.put(partition, number.apply(offset));
        });
        return numbers;
    }
}
