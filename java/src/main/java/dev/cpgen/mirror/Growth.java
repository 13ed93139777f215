package dev.cpgen.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/** Finds the copies that outgrow their sources, because MirrorMaker does not pass `DeleteRecords` on. */
final class Growth {
    /** Fewer records are not worth a warning. */
    private static final long MANY = 1000;

    private Growth() {}

    static List<String> notes(Copy copy, Side source, Side target) throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> starts = source.records().starts(copy.syncs.keySet());
        Map<TopicPartition, Long> ofCopies = target.records().starts(copy.syncs.keySet());
        Map<String, Retention> retention = source.retention(copy.topics.keySet());
        Map<TopicPartition, Long> surplus = new HashMap<>();
        copy.syncs.forEach((partition, sync) -> {
            long held = Math.max(0, sync.source + 1 - starts.get(partition));
            long more = Math.min(starts.get(partition), sync.copy + 1 - ofCopies.get(partition) - held);
            boolean isBounded = retention.get(partition.topic()).limit(Retention.BYTES) != Retention.UNLIMITED;
            if (more >= Math.max(MANY, held) && !isBounded) surplus.put(partition, more);
        });
        ofCopies.keySet().retainAll(surplus.keySet());
        Map<String, Long> topics = new TreeMap<>();
        Fingerprint.first(target.records(), ofCopies).forEach((partition, first) -> {
            // An expired record only waits for the end of its segment.
            long age = System.currentTimeMillis() - first.timestamp;
            if (age < retention.get(partition.topic()).limit(Retention.TIME))
                topics.merge(partition.topic(), surplus.get(partition), Long::sum);
        });
        List<String> notes = new ArrayList<>();
        topics.forEach((topic, more) -> notes.add("the copy of topic " + topic + " begins about " + more
                + " records before its source, because it does not follow DeleteRecords. Trim it, or add it to"
                + " `excludedTopics`"));
        copy.topics.keySet().stream()
                .filter(topic -> topic.endsWith("-repartition"))
                .findFirst()
                .ifPresent(topic -> notes.add("copies of the repartition topics of Kafka Streams, such as " + topic
                        + ", grow for ever. Add `.*-repartition` to `excludedTopics`, and delete these copies"));
        return notes;
    }
}
