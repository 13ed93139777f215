package dev.cpgen.mirror;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** No client uses some topics: their ends have stood still for a while, and no transaction is open. */
final class Quiet {
    static final Duration TIME = Duration.ofSeconds(20);

    private final Side side;
    private final String place;
    private final Predicate<String> groups;
    private final Duration time;
    private Map<TopicPartition, Long> ends = Map.of();
    private long since = System.nanoTime();

    /** Only the members of `groups` count as consumers. */
    Quiet(Side side, String place, Predicate<String> groups, Duration time) {
        this.side = side;
        this.place = place;
        this.groups = groups;
        this.time = time;
    }

    /** Returns what clients do at this moment. */
    List<String> clients(Map<String, Integer> topics) throws ExecutionException, InterruptedException {
        List<TopicPartition> partitions = Records.partitions(topics);
        Map<TopicPartition, Long> now = side.highWatermarks(partitions);
        Map<TopicPartition, Long> stable = side.records().ends(partitions);
        Set<String> reasons = new TreeSet<>(new Groups(side, groups, topics.keySet()).consumers(place));
        now.forEach((partition, end) -> {
            if (!end.equals(ends.getOrDefault(partition, end)) || !end.equals(stable.get(partition)))
                reasons.add("topic " + partition.topic() + " has producers or an open transaction in " + place);
        });
        if (!now.equals(ends)) since = System.nanoTime();
        ends = now;
        return new ArrayList<>(reasons);
    }

    /** Returns why the topics do not count as unused yet. */
    List<String> reasons(Map<String, Integer> topics) throws ExecutionException, InterruptedException {
        List<String> reasons = clients(topics);
        if (reasons.isEmpty() && System.nanoTime() - since < time.toNanos())
            reasons.add(place + " must stay quiet for " + time.toSeconds() + " s");
        return reasons;
    }
}
