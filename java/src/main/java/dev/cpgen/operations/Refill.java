package dev.cpgen.operations;

import dev.cpgen.placement.Survey;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.reassignment.Configs;
import dev.cpgen.reassignment.Copies;
import dev.cpgen.reassignment.Marks;
import dev.cpgen.reassignment.Rates;
import dev.cpgen.reassignment.ThrottledReplicas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Throttles the copy to a broker with an empty disk, until its replicas are in sync.
 *
 * <p>Each round throttles the partitions that lack one replica and still take writes. Any other partition needs its replicas
 * more than clients need the bandwidth.
 */
final class Refill implements Check {
    private final Admin admin;
    private final Journal journal;
    private final LongSupplier throttle;
    private final Rates rates;
    private final ThrottledReplicas throttledReplicas;
    private final Boost boost = new Boost(System::nanoTime);

    Refill(Admin admin, Journal journal, LongSupplier throttle) {
        this.admin = admin;
        this.journal = journal;
        this.throttle = throttle;
        rates = new Rates(admin, new Marks(journal, "rates"), /* movesBetweenDisks= */ true);
        throttledReplicas = new ThrottledReplicas(admin, new Marks(journal, "lists"));
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        Map<TopicPartition, TopicPartitionInfo> incomplete = incomplete();
        if (!journal.tryLock()) return incomplete.isEmpty() ? List.of() : List.of("another run has the lock");
        if (incomplete.isEmpty()) {
            unthrottle();
            return List.of();
        }
        Map<String, Config> topics = new Configs(admin, ConfigResource.Type.TOPIC)
                .read(incomplete.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        Map<Integer, Map<String, LogDirDescription>> disks =
                admin.describeLogDirs(Health.serving(admin)).allDescriptions().get();
        Copies copies = new Copies();
        long missingBytes = 0;
        boolean hasReceiver = false;
        for (TopicPartition partition : incomplete.keySet()) {
            TopicPartitionInfo info = incomplete.get(partition);
            Config config = topics.get(partition.topic());
            if (config == null
                    || !canWait(
                            info,
                            Integer.parseInt(config.get("min.insync.replicas").value()))) continue;
            List<Integer> lagging = ids(info.replicas());
            lagging.removeAll(ids(info.isr()));
            copies.add(partition, ids(info.replicas()), info.leader().id(), lagging);
            missingBytes += Math.max(
                    0, size(partition, disks.get(info.leader().id())) - size(partition, disks.get(lagging.get(0))));
            hasReceiver |= disks.containsKey(lagging.get(0));
        }
        long rate = throttle.getAsLong() * boost.factor(missingBytes, hasReceiver);
        rates.follow(copies, rate);
        throttledReplicas.follow(copies);
        // A reason that changes counts as progress. Steps of 256 MiB keep the log short.
        return List.of(incomplete.size() + " partitions lack a replica; " + (missingBytes >> 28 << 8)
                + " MiB are left, at " + (rate >> 10) + " KiB/s");
    }

    void unthrottle() throws ExecutionException, InterruptedException {
        throttledReplicas.clear();
        rates.remove();
    }

    static boolean canWait(TopicPartitionInfo info, int minIsr) {
        boolean hasLeader = info.leader() != null && info.leader().id() >= 0;
        return hasLeader
                && info.isr().size() >= Math.max(minIsr, info.replicas().size() - 1);
    }

    /** Returns the partitions with a replica out of sync, unless they are being reassigned. */
    private Map<TopicPartition, TopicPartitionInfo> incomplete() throws ExecutionException, InterruptedException {
        Set<TopicPartition> moving =
                admin.listPartitionReassignments().reassignments().get().keySet();
        Map<TopicPartition, TopicPartitionInfo> incomplete = new HashMap<>();
        for (TopicDescription topic : Survey.topics(admin))
            for (TopicPartitionInfo info : topic.partitions())
                if (info.isr().size() < info.replicas().size())
                    incomplete.put(new TopicPartition(topic.name(), info.partition()), info);
        incomplete.keySet().removeAll(moving);
        return incomplete;
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).collect(Collectors.toList());
    }

    private static long size(TopicPartition partition, Map<String, LogDirDescription> disks) {
        if (disks == null) return 0;
        return disks.values().stream()
                .map(disk -> disk.replicaInfos().get(partition))
                .mapToLong(replica -> replica == null ? 0 : replica.size())
                .sum();
    }
}
