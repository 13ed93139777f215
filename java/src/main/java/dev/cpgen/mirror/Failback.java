package dev.cpgen.mirror;

import dev.cpgen.common.Refusal;
import dev.cpgen.operations.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A former source is emptied, so that it can copy the platform that has taken over.
 *
 * <p>It deletes only topics that no group of any kind reads and nobody writes to, in which an {@link Audit} has just found no
 * gap, and of which the other platform keeps no less. A {@link Waiver} accepts some gaps, and `discardsUncopied` the last two.
 */
final class Failback {
    private static final String NOT_NOW = "Nothing was deleted";
    private static final int RANGES_IN_LINE = 4;

    private final Work work;
    /** The platform that has taken over. */
    private final Side source;
    /** This platform. */
    private final Side target;

    private final Quiet quiet;
    /** For how long it waits until clients have stopped. */
    private final Duration patience;

    Failback(Work work, Side source, Side target, Duration quietTime) {
        this.work = work;
        this.source = source;
        this.target = target;
        quiet = new Quiet(target, "this platform", group -> true, quietTime);
        patience = quietTime.multipliedBy(6);
    }

    /** Returns the topics of this platform that the mirror will write to. */
    private Map<String, Integer> topics() {
        Map<String, Integer> own = target.topics(work.topics);
        own.keySet().retainAll(source.topics(work.topics).keySet());
        return own;
    }

    /** Returns the topics that may be emptied. */
    Map<String, Integer> drill() throws InterruptedException {
        Map<String, Integer> topics = new TreeMap<>();
        Check isUnused = () -> {
            List<String> reasons = new Connectors(work).notIn("STOPPED");
            topics.clear();
            topics.putAll(topics());
            reasons.addAll(quiet.reasons(topics));
            return reasons;
        };
        // Quiet takes two looks. The first one opens the connections, and must not use up the patience.
        Check.await(() -> quiet.clients(topics()), Duration.ZERO);
        Steps.refuse(Check.await(isUnused, patience), NOT_NOW);
        Audit audit = new Audit(target, source);
        Check.insist(() -> {
            Map<TopicPartition, Syncs.Sync> syncs = syncs(topics);
            List<String> shorter = shorter(topics.keySet());
            if (work.discardsUncopied) shorter.forEach(shortfall -> System.out.println("WARNING: " + shortfall));
            else Steps.refuse(shorter, NOT_NOW + ". Give these topics the same retention on both platforms");
            Refill refill = new Refill(work, source, target, topics.keySet());
            Steps.refuse(refill.reasons, NOT_NOW + ", because these topics would not come back");
            List<Gap> gaps = audit.gaps(topics, syncs, !isCopy(), refill);
            Steps.refuse(
                    new ArrayList<>(audit.refused),
                    NOT_NOW + ", because the mirror could not copy these records of the other platform. Change the"
                            + " property, remove it from `topics` until the failover, or exclude the topic");
            judge(gaps);
            return List.of();
        });
        System.out.println("To empty: " + (topics.isEmpty() ? "nothing" : String.join(", ", topics.keySet())));
        return topics;
    }

    /** Refuses to go on unless each gap is waived, and prints the waiver for all of them. */
    private void judge(List<Gap> gaps) throws ExecutionException, InterruptedException {
        Waiver waiver = new Waiver(work.discards);
        Map<String, Uuid> ids = target.ids();
        List<String> ranges = new ArrayList<>();
        boolean areWaived = true;
        for (Gap gap : gaps) {
            Uuid id = ids.getOrDefault(gap.partition.topic(), Uuid.ZERO_UUID);
            boolean isWaived = work.discardsUncopied || waiver.covers(gap, id);
            System.out.println((isWaived ? "To discard: " : "  ") + gap);
            ranges.add(Waiver.of(gap, id));
            areWaived &= isWaived;
        }
        if (areWaived) return;
        for (int at = 0; at < ranges.size(); at += RANGES_IN_LINE)
            System.out.println("  --discard "
                    + String.join(",", ranges.subList(at, Math.min(ranges.size(), at + RANGES_IN_LINE))));
        throw new Refusal(NOT_NOW + ". Save these records, and plan again with each --discard above");
    }

    /** True if the mirror has written to this platform, and no failover has ended it. */
    private boolean isCopy() {
        return target.fencedAt(work.name).isEmpty()
                && !new Syncs(work.name).read(target.records()).isEmpty();
    }

    /** Returns the topics of which the other platform is going to delete records that this one keeps. */
    private List<String> shorter(Set<String> topics) throws ExecutionException, InterruptedException {
        Map<String, Retention> here = target.retention(topics);
        List<String> reasons = new ArrayList<>();
        source.retention(topics).forEach((topic, there) -> {
            List<String> shortfalls = there.shortfalls(here.get(topic));
            if (!shortfalls.isEmpty())
                reasons.add("on the other platform, topic " + topic + " has " + String.join(", ", shortfalls));
        });
        return reasons;
    }

    /** Returns how far the other platform has copied these topics. Refuses if it has not taken over. */
    private Map<TopicPartition, Syncs.Sync> syncs(Map<String, Integer> topics) {
        Optional<Instant> promoted = target.fencedAt(work.name);
        Optional<String> successor = mirrorOfSource();
        boolean isReplaced = successor
                .flatMap(source::fencedAt)
                .filter(time -> promoted.isEmpty() || time.isAfter(promoted.get()))
                .isPresent();
        if (promoted.isPresent() && !isReplaced)
            throw new Refusal(
                    NOT_NOW + ": this platform took over last, at " + promoted.get() + ". Fail back on the other one");
        Set<TopicPartition> partitions = new HashSet<>(Records.partitions(topics));
        if (!isReplaced) checkNotCopied(partitions);
        Map<TopicPartition, Syncs.Sync> syncs =
                isReplaced ? new Syncs(successor.get()).read(source.records()) : new HashMap<>();
        syncs.keySet().retainAll(partitions);
        return syncs;
    }

    /** Refuses to turn an original into a copy of its own copy. */
    private void checkNotCopied(Set<TopicPartition> partitions) {
        for (String topic : source.records().topics().keySet()) {
            String mirror = topic.replaceFirst("^mm2-offset-syncs[.](.*)[.]internal$", "$1");
            if (!mirror.equals(topic)
                    && source.fencedAt(mirror).isEmpty()
                    && new Syncs(mirror)
                            .read(source.records()).keySet().stream().anyMatch(partitions::contains))
                throw new Refusal(NOT_NOW + ": the source still gets these topics from its mirror " + mirror
                        + ". Fail over there first");
        }
    }

    /** Returns the name under which the source has copied this platform: that of its only failover, or the platform's. */
    private Optional<String> mirrorOfSource() {
        String prefix = Names.fenceTopic("");
        List<String> names = source.records().topics().keySet().stream()
                .filter(topic -> topic.startsWith(prefix))
                .map(topic -> topic.substring(prefix.length()))
                .collect(Collectors.toList());
        return names.stream()
                .filter(name -> names.size() == 1 || name.equals(work.platform))
                .findFirst();
    }

    /** Empties exactly what the drill has checked, and only if that has not changed since. */
    void empty() throws InterruptedException {
        Set<String> names = drill().keySet();
        Recreation recreation = new Recreation(target, work);
        Check.insist(() -> {
            recreation.prepare(names);
            new Connectors(work).reset();
            return List.of();
        });
        Steps.refuse(
                Check.await(() -> quiet.reasons(topics()), Duration.ZERO),
                NOT_NOW + ": the topics have changed since their check. Stop their clients, and run this stage again");
        Check.insist(() -> {
            for (Map.Entry<String, Map<TopicPartition, Long>> group :
                    target.offsets(target.consumerGroups(group -> true), names).entrySet())
                target.admin()
                        .deleteConsumerGroupOffsets(
                                group.getKey(), group.getValue().keySet())
                        .all()
                        .get();
            return List.of();
        });
        target.delete(Set.of(Names.syncsTopic(work.name), Names.checkpointsTopic(work.name)));
        int emptied = recreation.run();
        target.delete(Set.of(Names.fenceTopic(work.name)));
        System.out.println("Emptied " + emptied + " topics.");
    }
}
