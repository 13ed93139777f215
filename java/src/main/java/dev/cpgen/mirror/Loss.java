package dev.cpgen.mirror;

import dev.cpgen.common.Refusal;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Says what a copy has, when its source cannot be asked. */
final class Loss {
    private final Work work;
    private final Side target;

    Loss(Work work, Side target) {
        this.work = work;
        this.target = target;
    }

    /** Prints the records and the groups. Returns why it cannot yet. */
    List<String> report() throws ExecutionException, InterruptedException, IOException {
        Set<String> groups = new Connectors(work).groups();
        work.groups.included.stream().filter(name -> name.matches("[\\w-]+")).forEach(groups::add);
        Map<String, Integer> topics = target.topics(work.topics);
        Map<String, Map<TopicPartition, Long>> offsets = target.syncedOffsets(work.groups, topics.keySet());
        groups.addAll(offsets.keySet());
        Set<TopicPartition> filled = printRecords();
        for (String group : groups) {
            Set<TopicPartition> own = offsets.getOrDefault(group, Map.of()).keySet();
            Set<String> read = own.stream().map(TopicPartition::topic).collect(Collectors.toSet());
            List<String> lacking = filled.stream()
                    .filter(one -> read.contains(one.topic()) && !own.contains(one))
                    .map(TopicPartition::toString)
                    .sorted()
                    .collect(Collectors.toList());
            if (own.isEmpty() || !lacking.isEmpty())
                System.out.println(
                        "group " + group + ": no offsets" + (own.isEmpty() ? "" : " in " + String.join(", ", lacking))
                                + ", so its auto.offset.reset decides");
            else System.out.println("group " + group + ": has offsets, and may repeat records");
        }
        System.out.println(
                "A group that is not named has no offsets. That includes sink connectors and Streams groups, and"
                        + " share groups, which skip all copied records unless their share.auto.offset.reset is earliest.");
        return List.of();
    }

    /** Prints the last record of each copy, and returns the partitions that have one. */
    Set<TopicPartition> printRecords() {
        List<TopicPartition> partitions = Records.partitions(target.topics(work.topics));
        Map<TopicPartition, Syncs.Sync> syncs = new Syncs(work.name).read(target.records());
        if (syncs.isEmpty()) throw new Refusal("The mirror has copied no record, so there is nothing to fail over to");
        Map<TopicPartition, Long> from = new HashMap<>();
        partitions.forEach(one -> from.put(one, syncs.containsKey(one) ? syncs.get(one).copy : 0));
        Map<TopicPartition, Long> times = new HashMap<>();
        target.records().scan(from, record -> {
            if (!Records.isNoop(record)) times.put(Records.of(record), record.timestamp());
            return true;
        });
        System.out.println("What the source has acknowledged after these records is lost:");
        for (TopicPartition one : partitions)
            System.out.println(one + ": "
                    + (times.containsKey(one)
                            ? "last copied record " + Instant.ofEpochMilli(times.get(one))
                            : "no record"));
        return times.keySet();
    }
}
