package dev.cpgen.monitor;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The result of one round. It holds numbers, because their text is many times as large. */
final class Lags {
    /** How far a group is behind in a topic. */
    static final class Behind {
        final String group;
        final String topic;
        /** The records to read, by partition. Empty if partitions are left out. */
        final Map<Integer, Long> partitions = new TreeMap<>();

        long records;
        long deleted;
        long nanos;

        Behind(String group, String topic) {
            this.group = group;
            this.topic = topic;
        }
    }

    final Map<String, Integer> members = new TreeMap<>();
    final List<Behind> topics = new ArrayList<>();

    void write(Writer page) throws IOException {
        Metric count = new Metric("kminion_kafka_consumer_group_members", "gauge", "Members of the group");
        for (Map.Entry<String, Integer> group : members.entrySet())
            count.add(group.getValue(), "group_id", group.getKey()).moveTo(page);
        count.moveTo(page);
        write(
                page,
                "kminion_kafka_consumer_group_topic_lag",
                "Records of the topic that the group has not read",
                one -> one.records);
        writePartitions(page);
        write(
                page,
                "cpgen_consumer_group_topic_lag_seconds",
                "For how long the oldest record that the group has not read has been there",
                one -> one.nanos / 1_000_000_000);
        write(
                page,
                "cpgen_consumer_group_topic_deleted_records",
                "Records that were deleted before the group has read them",
                one -> one.deleted);
    }

    private void write(Writer page, String name, String help, ToLongFunction<Behind> value) throws IOException {
        Metric metric = new Metric(name, "gauge", help);
        metric.moveTo(page);
        for (Behind one : topics)
            metric.add((double) value.applyAsLong(one), "group_id", one.group, "topic_name", one.topic)
                    .moveTo(page);
    }

    private void writePartitions(Writer page) throws IOException {
        Metric metric = new Metric(
                "kminion_kafka_consumer_group_topic_partition_lag",
                "gauge",
                "Records of the partition that the group has not read");
        metric.moveTo(page);
        for (Behind one : topics) {
            one.partitions.forEach((number, lag) -> metric.add(
                    (double) lag, "group_id", one.group, "topic_name", one.topic, "partition_id", number.toString()));
            metric.moveTo(page);
        }
    }
}
