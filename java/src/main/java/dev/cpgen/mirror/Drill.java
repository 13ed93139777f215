package dev.cpgen.mirror;

import dev.cpgen.operations.Check;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/** Says whether a failover would work now. It changes nothing. */
final class Drill {
    /** MirrorMaker needs this long to find a new topic or group. */
    private static final long LEAST_SECONDS = 60;

    private final Work work;
    private final Side source;
    private final Side target;
    private final Syncs syncs;
    private final Parity parity;
    private final Stalls stalls;
    /** The ends of the source when the drill first saw it. */
    private Map<TopicPartition, Long> goal;

    private long begin = System.nanoTime();

    Drill(Work work, Side source, Side target) {
        this.work = work;
        this.source = source;
        this.target = target;
        syncs = new Syncs(work.name);
        stalls = new Stalls(work, source, target);
        parity = new Parity(source, target);
    }

    void run() throws InterruptedException {
        Duration limit = Duration.ofSeconds(Math.max(work.rpoSeconds, LEAST_SECONDS));
        Steps.refuse(Check.await(this::objections, limit), "A failover would not work now");
        System.out.println("A failover would work now.");
    }

    List<String> objections() throws ExecutionException, InterruptedException, IOException {
        List<String> reasons = new Connectors(work).notIn("RUNNING");
        Map<String, Integer> all = source.records().topics();
        boolean isMirroredBack =
                all.containsKey(Names.syncsTopic(work.platform)) && !all.containsKey(Names.fenceTopic(work.platform));
        if (goal == null) {
            begin = System.nanoTime();
            goal = source.records().ends(Records.partitions(source.topics(work.topics)));
        }
        Map<TopicPartition, Long> endsOfCopy = target.records().ends(Records.partitions(target.topics(work.topics)));
        Copy copy = new Copy(work.topics, source, target, syncs);
        stalls.find(copy).forEach(stall -> reasons.add(stall.toString()));
        List<String> faults = copy.faults();
        reasons.addAll(faults.isEmpty() ? copy.foreignRecords(endsOfCopy) : faults);
        if (faults.isEmpty()) reasons.addAll(parity.faults(copy));
        if (copy.topics.isEmpty()) reasons.add("the login of the mirror sees no topic that it could copy");
        copy.unconfirmed(new Connectors(work)).forEach((partition, offset) -> {
            if (offset < goal.getOrDefault(partition, 0L)) reasons.add("the copy of " + partition + " is behind");
        });
        long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
        Groups groups = new Groups(source, work.groups::has, copy.topics.keySet());
        Groups copied = new Groups(target, work.groups::has, copy.topics.keySet());
        Set<String> unsynced = new TreeSet<>(groups.offsets.keySet());
        unsynced.removeIf(groups::isSynced);
        groups.offsets.forEach((group, own) -> {
            if (unsynced.contains(group)) return;
            Set<TopicPartition> has =
                    copied.offsets.getOrDefault(group, Map.of()).keySet();
            // An offset is translated only from the first sync on.
            if (own.keySet().stream()
                    .anyMatch(one -> copy.syncs.containsKey(one) && own.get(one) > 0 && !has.contains(one)))
                reasons.add("group " + group + " lacks offsets in the copy");
        });
        reasons.addAll(groups.unfitFor(target));
        reasons.addAll(copied.consumers("the copy, where its offsets then do not follow"));
        Writers writers = new Writers(source, target, copy.topics.keySet());
        reasons.addAll(writers.missing());
        if (!reasons.isEmpty()) return reasons;

        System.out.println(copy.topics.size() + " topics with " + copy.partitions.size() + " partitions and "
                + groups.offsets.size() + " groups have a copy. What the source had at the start was copied within "
                + seconds + " s.");
        all.keySet()
                .removeIf(topic -> topic.startsWith("__") || work.topics.has(topic) || !work.topics.isAskedFor(topic));
        if (!all.isEmpty()) System.out.println("Excluded: " + String.join(", ", all.keySet()));
        if (isMirroredBack)
            System.out.println(
                    "WARNING: the source has a mirror `" + work.platform + "` too. A topic in both is a loop.");
        if (!unsynced.isEmpty())
            System.out.println(
                    "WARNING: these groups get their offsets in a planned failover, and have none after a loss of"
                            + " the source: " + String.join(", ", unsynced));
        parity.notes.forEach(note -> System.out.println("WARNING: " + note));
        Growth.notes(copy, source, target).forEach(note -> System.out.println("WARNING: " + note));
        writers.notes().forEach(note -> System.out.println("WARNING: " + note));
        return reasons;
    }
}
