package dev.cpgen.mirror;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** One look at the topics of a source, and at how far their copy is. */
final class Copy {
    /** The selected topics of the source, with their numbers of partitions. */
    final Map<String, Integer> topics;

    final List<TopicPartition> partitions;
    final Map<TopicPartition, Syncs.Sync> syncs;
    /** The offset of the first record that is not known to have a copy, where there is one. */
    final Map<TopicPartition, Long> uncopied = new HashMap<>();

    private final Side source;
    private final Side target;
    private Map<TopicPartition, Fingerprint> lastOriginals;
    private Map<TopicPartition, Fingerprint> lastCopies;

    Copy(Names names, Side source, Side target, Syncs log) {
        this.source = source;
        this.target = target;
        topics = source.topics(names);
        partitions = Records.partitions(topics);
        syncs = log.read(target.records());
        syncs.keySet().retainAll(new HashSet<>(partitions));
        Map<TopicPartition, Long> next = new HashMap<>();
        partitions.forEach(one -> next.put(one, syncs.containsKey(one) ? syncs.get(one).source + 1 : 0));
        // End offsets do not tell, because markers and aborted records have offsets too.
        source.records().first(next).forEach((partition, record) -> uncopied.put(partition, record.offset()));
    }

    /**
     * Like {@link #uncopied}, and it also asks the connector. A sync can lie beyond a record that the copy has refused, and the offset
     * of the connector cannot.
     */
    Map<TopicPartition, Long> unconfirmed(Connectors connectors) throws IOException, InterruptedException {
        Map<TopicPartition, Long> next = new HashMap<>();
        connectors
                .offsets()
                .ifPresent(done -> syncs.forEach((partition, sync) -> {
                    long offset = done.getOrDefault(partition, -1L);
                    if (offset < sync.source) next.put(partition, offset + 1);
                }));
        Map<TopicPartition, Long> first = new HashMap<>(uncopied);
        Fingerprint.first(source.records(), next).forEach((partition, record) -> first.put(partition, record.offset));
        return first;
    }

    /** Returns a reason for each topic that the target lacks, or whose copy is not what MirrorMaker has noted. */
    List<String> faults() {
        List<String> reasons = new ArrayList<>();
        Map<String, Integer> copies = target.records().topics();
        topics.forEach((topic, count) -> {
            boolean isSkipped = topic.endsWith("heartbeats") || topic.matches(".*[-.]internal");
            String hint = isSkipped ? ": MirrorMaker renames or skips such names, so add it to excludedTopics" : "";
            if (!copies.containsKey(topic)) reasons.add("topic " + topic + " has no copy" + hint);
            else if (copies.get(topic) < count) reasons.add("the copy of topic " + topic + " lacks partitions");
        });
        if (!reasons.isEmpty()) return reasons;
        Map<TopicPartition, Long> sourceEnds = source.records().ends(syncs.keySet());
        Map<TopicPartition, Long> copyEnds = target.records().ends(syncs.keySet());
        Map<TopicPartition, Fingerprint> originals = lastOriginals();
        Map<TopicPartition, Fingerprint> copied = lastCopies();
        syncs.forEach((one, sync) -> {
            // Retention or compaction may have taken the record on either side.
            boolean differs = originals.containsKey(one)
                    && copied.containsKey(one)
                    && !originals.get(one).isCopiedAs(copied.get(one));
            if (differs || sync.source >= sourceEnds.get(one) || sync.copy >= copyEnds.get(one))
                reasons.add(
                        one
                                + " or its copy was made again, so the mirror skips records: stop it, and run `cpgen plan failover --back`");
        });
        return reasons;
    }

    /** Returns the record of each partition's last sync, where the source still has it. */
    Map<TopicPartition, Fingerprint> lastOriginals() {
        if (lastOriginals == null) lastOriginals = synced(source, sync -> sync.source);
        return lastOriginals;
    }

    /** Returns the same for the copy. */
    Map<TopicPartition, Fingerprint> lastCopies() {
        if (lastCopies == null) lastCopies = synced(target, sync -> sync.copy);
        return lastCopies;
    }

    private Map<TopicPartition, Fingerprint> synced(Side side, ToLongFunction<Syncs.Sync> offset) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        syncs.forEach((partition, sync) -> offsets.put(partition, offset.applyAsLong(sync)));
        Map<TopicPartition, Fingerprint> found = Fingerprint.first(side.records(), offsets);
        found.entrySet().removeIf(record -> record.getValue().offset != offsets.get(record.getKey()));
        return found;
    }

    /** Returns a reason for each copy that had records behind the last one of its source, before this look began. */
    List<String> foreignRecords(Map<TopicPartition, Long> endsBefore) {
        Map<TopicPartition, Long> next = new HashMap<>();
        for (TopicPartition one : partitions)
            if (!uncopied.containsKey(one)) next.put(one, syncs.containsKey(one) ? syncs.get(one).copy + 1 : 0);
        return target.records().first(next).values().stream()
                .filter(record -> record.offset() < endsBefore.getOrDefault(Records.of(record), 0L))
                .map(Records::of)
                .map(one ->
                        "the copy of " + one + " has records that the mirror has not noted: only it may write there")
                .sorted()
                .collect(Collectors.toList());
    }
}
