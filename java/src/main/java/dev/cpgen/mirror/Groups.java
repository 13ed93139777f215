package dev.cpgen.mirror;

import dev.cpgen.common.Refusal;
import dev.cpgen.monitor.NewerGroups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** One look at the groups of all kinds that read some topics: consumers, sink connectors, Streams groups and share groups. */
final class Groups {
    private static final String SHARE_FEATURE = "share.version";
    private static final String STREAMS_FEATURE = "streams.version";

    /** The offsets in these topics. A group without any is left out. */
    final Map<String, Map<TopicPartition, Long>> offsets;

    final Set<String> shareGroups = new TreeSet<>();
    final Set<String> streamsGroups = new TreeSet<>();
    /** The groups that have members, and offsets or an assignment in these topics. */
    private final Set<String> active = new TreeSet<>();

    Groups(Side side, Predicate<String> isWanted, Set<String> topics) throws ExecutionException, InterruptedException {
        Set<String> names = side.consumerGroups(isWanted);
        offsets = side.offsets(names, topics);
        side.admin().describeConsumerGroups(names).all().get().forEach((name, group) -> {
            for (MemberDescription member : group.members())
                if (offsets.containsKey(name)
                        || member.assignment().topicPartitions().stream()
                                .anyMatch(partition -> topics.contains(partition.topic()))) active.add(name);
        });
        if (NewerGroups.isAvailable()) addNewer(NewerGroups.all(side.admin(), isWanted), topics);
        else if (has(side, SHARE_FEATURE) || has(side, STREAMS_FEATURE))
            throw new Refusal("These brokers can have share groups or Streams groups, which the clients of this Job"
                    + " cannot list. Set provisioning.version to 8.2 or later, and plan again");
    }

    private void addNewer(Map<String, NewerGroups.Group> groups, Set<String> topics) {
        groups.forEach((name, group) -> {
            Map<TopicPartition, Long> own = new HashMap<>(group.offsets);
            own.keySet().removeIf(partition -> !topics.contains(partition.topic()));
            if (group.members > 0 && (!own.isEmpty() || group.topics.stream().anyMatch(topics::contains)))
                active.add(name);
            if (own.isEmpty()) return;
            offsets.put(name, own);
            (group.isShare ? shareGroups : streamsGroups).add(name);
        });
    }

    private static boolean has(Side side, String feature) throws ExecutionException, InterruptedException {
        FinalizedVersionRange levels = side.admin()
                .describeFeatures()
                .featureMetadata()
                .get()
                .finalizedFeatures()
                .get(feature);
        return levels != null && levels.maxVersionLevel() > 0;
    }

    /** True for the group of a sink connector. MirrorMaker must not move it, because the copy may run a sink of that name. */
    static boolean isOfSink(String group) {
        return group.startsWith("connect-");
    }

    /** True if MirrorMaker translates the offsets of this group. The others get theirs only in a planned failover. */
    boolean isSynced(String group) {
        return !isOfSink(group) && !shareGroups.contains(group) && !streamsGroups.contains(group);
    }

    /** Returns a reason for each group that has members. */
    List<String> consumers(String place) {
        List<String> reasons = new ArrayList<>();
        for (String group : active) reasons.add("group " + group + " has consumers in " + place);
        return reasons;
    }

    /** Returns a reason for each of these groups that the target cannot have. */
    List<String> unfitFor(Side target) throws ExecutionException, InterruptedException {
        List<String> reasons = new ArrayList<>();
        if (shareGroups.isEmpty() || has(target, SHARE_FEATURE)) return reasons;
        for (String group : shareGroups)
            reasons.add("share group " + group + " cannot get offsets in the copy, whose brokers lack the feature "
                    + SHARE_FEATURE + ": turn it on, or add the group to excludedGroups");
        return reasons;
    }

    /** Gives one of these groups offsets in the target. A Streams group takes over those of an empty consumer group. */
    void setIn(Side target, String group, Map<TopicPartition, Long> wanted)
            throws ExecutionException, InterruptedException {
        if (shareGroups.contains(group)) {
            NewerGroups.setShareOffsets(target.admin(), group, wanted);
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
        wanted.forEach((partition, offset) -> commits.put(partition, new OffsetAndMetadata(offset)));
        target.admin().alterConsumerGroupOffsets(group, commits).all().get();
    }
}
