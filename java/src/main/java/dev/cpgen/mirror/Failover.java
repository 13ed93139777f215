package dev.cpgen.mirror;

import dev.cpgen.operations.Check;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.TopicPartition;

/** The target of a mirror takes the place of its source. */
final class Failover {
    private final Work work;
    private final Side source;
    private final Side target;
    private final Syncs syncs;
    private final Parity parity;
    private final Stalls stalls;
    private final Quiet quiet;

    Failover(Work work, Side source, Side target, Duration quietTime) {
        this.work = work;
        this.source = source;
        this.target = target;
        syncs = new Syncs(work.name);
        stalls = new Stalls(work, source, target);
        parity = new Parity(source, target);
        quiet = new Quiet(source, "the source", work.groups::has, quietTime);
    }

    Copy look() {
        return new Copy(work.topics, source, target, syncs);
    }

    /** Returns what keeps the copy from being the whole source. */
    List<String> gaps(Copy copy) throws ExecutionException, InterruptedException, IOException {
        Set<String> reasons = new TreeSet<>(copy.faults());
        if (reasons.isEmpty()) reasons.addAll(parity.faults(copy));
        if (copy.topics.isEmpty()) reasons.add("the login of the mirror sees no topic in the source");
        copy.unconfirmed(new Connectors(work))
                .keySet()
                .forEach(one -> reasons.add("topic " + one.topic() + " has records without a copy"));
        stalls.find(copy).forEach(stall -> reasons.add(stall.toString()));
        reasons.addAll(new Groups(source, work.groups::has, copy.topics.keySet()).unfitFor(target));
        reasons.addAll(new Groups(target, work.groups::has, copy.topics.keySet()).consumers("the copy"));
        return new ArrayList<>(reasons);
    }

    void catchUp() throws InterruptedException {
        Check.await(() -> {
            List<String> reasons = quiet.reasons(source.topics(work.topics));
            if (!reasons.isEmpty()) return reasons;
            Copy copy = look();
            reasons = gaps(copy);
            if (reasons.isEmpty())
                System.out.println("All " + copy.partitions.size() + " partitions are copied to their end.");
            return reasons;
        });
    }

    void stop() throws InterruptedException {
        Check.await(() -> new Connectors(work).notIn("STOPPED"));
        if (work.isSourceLost) return;
        Check.await(() -> {
            whole("Roll this stage back with --rollback");
            return List.of();
        });
    }

    /** Returns the copy, which the stopped mirror has left complete. */
    private Copy whole(String remedy) throws ExecutionException, InterruptedException, IOException {
        Copy copy = look();
        List<String> reasons = quiet.clients(copy.topics);
        reasons.addAll(gaps(copy));
        Steps.refuse(reasons, "The stopped mirror has left no complete copy, or clients have come back. " + remedy);
        return copy;
    }

    void promote() throws InterruptedException {
        Check.insist(() -> {
            // Clients may run here by now, and their offsets are theirs.
            Optional<Instant> fenced = target.fencedAt(work.name);
            fenced.ifPresent(time -> System.out.println("This platform has taken over at " + time + "."));
            if (fenced.isPresent()) return List.of();
            List<String> reasons = new Connectors(work).notIn("STOPPED");
            if (!reasons.isEmpty()) return reasons;
            Map<String, Config> sources = new HashMap<>();
            if (work.isSourceLost) new Loss(work, target).printRecords();
            else {
                Copy copy = whole("Apply the values with `state: running`, and fail over again");
                setOffsets(copy);
                sources.putAll(source.configs(copy.topics.keySet()));
            }
            Check.insist(() -> new Restoration(work, target).run(sources));
            target.fence(work.name);
            System.out.println("Start the consumers on this platform, and then the producers.");
            return List.of();
        });
        // Brokers may forbid deletions, and the failover is complete without this one.
        Check.await(target.deletion(Set.of(Notes.topic(work.name))), Duration.ofSeconds(10));
    }

    private void setOffsets(Copy copy) throws ExecutionException, InterruptedException {
        Map<String, Map<TopicPartition, Long>> translated = target.syncedOffsets(work.groups, copy.topics.keySet());
        Map<TopicPartition, Long> starts = target.records().starts(copy.partitions);
        Groups groups = new Groups(source, work.groups::has, copy.topics.keySet());
        for (Map.Entry<String, Map<TopicPartition, Long>> group : groups.offsets.entrySet()) {
            Map<TopicPartition, Long> known = translated.getOrDefault(group.getKey(), Map.of());
            Map<TopicPartition, Long> offsets = nextRecords(group.getValue(), copy);
            long behind = 0;
            for (Map.Entry<TopicPartition, Long> own : group.getValue().entrySet()) {
                TopicPartition partition = own.getKey();
                Syncs.Sync last = copy.syncs.get(partition);
                offsets.putIfAbsent(
                        partition,
                        finalOffset(own.getValue(), last, known.get(partition), starts.getOrDefault(partition, 0L)));
                if (last != null) behind += Math.max(0, last.copy + 1 - offsets.get(partition));
            }
            groups.setIn(target, group.getKey(), offsets);
            System.out.println("group " + group.getKey()
                    + (behind == 0
                            ? ": at the end, repeats nothing"
                            : ": had lag, and starts " + behind + " records before the end"));
        }
    }

    /** Returns where the copy has the record that a group with lag would read next, unless it was deleted there. */
    private Map<TopicPartition, Long> nextRecords(Map<TopicPartition, Long> committed, Copy copy) {
        Map<TopicPartition, Long> lagging = new HashMap<>(committed);
        lagging.entrySet()
                .removeIf(own ->
                        !copy.syncs.containsKey(own.getKey()) || own.getValue() > copy.syncs.get(own.getKey()).source);
        return Fingerprint.find(target.records(), Fingerprint.first(source.records(), lagging));
    }

    /**
     * Returns the offset in the copy for one in the source, without reading records. It never skips a record.
     *
     * @param last the last record of the partition, or null
     * @param translated what MirrorMaker has set, or null. It is too high if the group has been rewound since
     */
    static long finalOffset(long committed, Syncs.Sync last, Long translated, long start) {
        if (last == null) return start;
        if (committed > last.source) return Math.max(start, last.copy + 1);
        long byDistance = last.copy - (last.source - committed);
        return Math.max(start, Math.min(translated == null ? start : translated, byDistance));
    }
}
