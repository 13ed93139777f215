package dev.cpgen.mirror;

import dev.cpgen.common.Refusal;
import dev.cpgen.common.Trouble;
import dev.cpgen.monitor.History;
import dev.cpgen.monitor.Metric;
import dev.cpgen.monitor.MetricsServer;
import dev.cpgen.provision.Shutdown;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Serves the age of a copy and of its checkpoints. MirrorMaker's own latencies say nothing while it copies nothing. Times
 * are those of this pod's rounds, because the timestamps of records are the producers' choice.
 */
final class Watch {
    private static final long PAUSE_MILLIS = 10_000;
    /** The most stalled records that become metrics. */
    private static final int SHOWN = 10;

    /** The offsets of one group in one partition, on both sides. */
    static final class Checkpoint {
        private long inSource = -1;
        private long inCopy = -1;
        /** When the group first moved in the source since it has last moved in the copy. Null: not yet. */
        private Long firstMove;

        private long lastMove;

        /** Returns for how long the group has moved only in the source. One without an offset in the copy gets older anyway. */
        long age(long source, long copy, long now) {
            if (copy != inCopy) {
                firstMove = null;
            } else if (source != inSource || copy < 0) {
                if (firstMove == null) firstMove = now;
                lastMove = now;
            }
            inSource = source;
            inCopy = copy;
            return firstMove == null ? 0 : lastMove - firstMove;
        }
    }

    private final Work work;
    private final Side source;
    private final Side target;
    private final Syncs syncs;
    private final Stalls stalls;
    private final Map<TopicPartition, History> histories = new HashMap<>();
    private final Map<String, Map<TopicPartition, Checkpoint>> checkpoints = new HashMap<>();
    /** Empty if the last round has failed. */
    private volatile String ages = "";

    private volatile String stalled = "";
    private String connectTrouble = "";

    Watch(Work work, Side source, Side target) {
        this.work = work;
        this.source = source;
        this.target = target;
        stalls = new Stalls(work, source, target);
        syncs = new Syncs(work.name);
    }

    void serve(int port) throws IOException, InterruptedException {
        MetricsServer.start(port, out -> out.write(page()));
        String known = "";
        while (true) {
            String trouble = "";
            try {
                long now = Duration.ofNanos(System.nanoTime()).toSeconds();
                Copy copy = new Copy(work.topics, source, target, syncs);
                ages = copyAge(copy, now).toString() + checkpointAge(copy, now);
                stalled = stalled(copy).toString();
            } catch (ExecutionException | KafkaException error) {
                ages = "";
                stalled = "";
                trouble = Trouble.advice(error.getCause() == null ? error : error.getCause());
            }
            if (!trouble.equals(known))
                System.out.println(trouble.isEmpty() ? "Measuring works again." : "Measuring fails: " + trouble);
            known = trouble;
            Shutdown.sleep(PAUSE_MILLIS);
        }
    }

    private String page() {
        String measured = ages;
        Metric up = new Metric("cpgen_mirror_up", "gauge", "1 if the last round has measured both clusters");
        Metric objective = new Metric("cpgen_mirror_rpo_seconds", "gauge", "The recovery point objective");
        return measured
                + stalled
                + up.add(measured.isEmpty() ? 0 : 1, "mirror", work.name)
                + objective.add((double) work.rpoSeconds, "mirror", work.name);
    }

    Metric stalled(Copy copy) throws ExecutionException, InterruptedException {
        Metric metric = new Metric("cpgen_mirror_stalled_offset", "gauge", "A record at which a task has failed");
        try {
            for (Stalls.Stall stall : stalls.find(copy).stream().limit(SHOWN).collect(Collectors.toList())) {
                String partition = stall.partition.toString();
                metric.add((double) stall.offset, "mirror", work.name, "partition", partition, "cause", stall.cause);
            }
            connectTrouble = "";
        } catch (IOException | Refusal error) {
            // The ages matter most while Connect is away.
            String trouble = Trouble.advice(error);
            if (!trouble.equals(connectTrouble)) System.out.println("Connect does not show its tasks: " + trouble);
            connectTrouble = trouble;
        }
        return metric;
    }

    private Metric copyAge(Copy copy, long now) {
        Map<TopicPartition, Long> ends = source.records().ends(copy.partitions);
        histories.keySet().retainAll(ends.keySet());
        Map<String, Long> oldest = new TreeMap<>();
        ends.forEach((partition, end) -> {
            History history = histories.computeIfAbsent(partition, none -> new History());
            history.add(end, now);
            Syncs.Sync sync = copy.syncs.get(partition);
            // In a topic that was made again, the mirror waits for an offset that has not come yet.
            Long next = sync != null && sync.source >= end && end > 0 ? Long.valueOf(0) : copy.uncopied.get(partition);
            oldest.merge(partition.topic(), next == null ? 0 : now - history.since(next, now), Math::max);
        });
        Metric metric = new Metric("cpgen_mirror_copy_age_seconds", "gauge", "Age of the oldest record without a copy");
        oldest.forEach((topic, age) -> metric.add((double) age, "mirror", work.name, "topic", topic));
        return metric;
    }

    private Metric checkpointAge(Copy copy, long now) throws ExecutionException, InterruptedException {
        Map<String, Map<TopicPartition, Long>> groups = source.syncedOffsets(work.groups, copy.topics.keySet());
        Map<String, Map<TopicPartition, Long>> copied = target.syncedOffsets(work.groups, copy.topics.keySet());
        checkpoints.keySet().retainAll(groups.keySet());
        Metric metric =
                new Metric("cpgen_mirror_checkpoint_age_seconds", "gauge", "Age of the offsets of a group in the copy");
        groups.forEach((group, offsets) -> {
            Map<TopicPartition, Checkpoint> own = checkpoints.computeIfAbsent(group, none -> new HashMap<>());
            own.keySet().retainAll(offsets.keySet());
            long oldest = 0;
            for (TopicPartition one : offsets.keySet()) {
                if (!copy.syncs.containsKey(one) || offsets.get(one) == 0) continue;
                long inCopy = copied.getOrDefault(group, Map.of()).getOrDefault(one, -1L);
                oldest = Math.max(
                        oldest,
                        own.computeIfAbsent(one, none -> new Checkpoint()).age(offsets.get(one), inCopy, now));
            }
            metric.add((double) oldest, "mirror", work.name, "group", group);
        });
        return metric;
    }
}
