package dev.cpgen.operations;

import dev.cpgen.placement.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** All brokers serve, all replicas are in sync, and all controllers have the metadata. */
final class Health implements Check {
    /** From the table in src/observe/limits.rs. A test compares them. */
    private static final long CONTROLLER_LAG_RECORDS = 60;

    private final Admin admin;
    private final Operation operation;

    Health(Admin admin, Operation operation) {
        this.admin = admin;
        this.operation = operation;
    }

    static Set<Integer> serving(Admin admin) throws ExecutionException, InterruptedException {
        Set<Integer> ids = new TreeSet<>();
        for (Node node : admin.describeCluster().nodes().get()) ids.add(node.id());
        return ids;
    }

    /** Returns a reason for each of the `wanted` brokers that does not serve. */
    static List<String> absent(Admin admin, Set<Integer> wanted) throws ExecutionException, InterruptedException {
        Set<Integer> serving = serving(admin);
        List<String> reasons = new ArrayList<>();
        for (int id : wanted) if (!serving.contains(id)) reasons.add("broker " + id + " is down");
        return reasons;
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        List<String> reasons = absent(admin, operation.brokers);
        Set<TopicPartition> moving =
                admin.listPartitionReassignments().reassignments().get().keySet();
        for (TopicDescription topic : Survey.topics(admin)) {
            for (TopicPartitionInfo info : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), info.partition());
                if (info.leader() == null || info.leader().isEmpty()) reasons.add(partition + " has no leader");
                else if (info.isr().size() < info.replicas().size() && !moving.contains(partition))
                    reasons.add(partition + " has " + info.isr().size() + " of "
                            + info.replicas().size() + " replicas in sync");
            }
        }
        if (!operation.controllers.isEmpty()) {
            QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
            for (int id : operation.controllers.keySet()) {
                boolean follows = quorum.voters().stream()
                        .anyMatch(voter -> voter.replicaId() == id
                                && voter.logEndOffset()
                                        >= Math.max(0, quorum.highWatermark() - CONTROLLER_LAG_RECORDS));
                if (!follows) reasons.add("controller " + id + " is no voter with all metadata");
            }
            if (!operation.listeners.isEmpty() && isDynamic(admin)) reasons.addAll(unpublished(quorum));
        }
        return reasons;
    }

    static boolean isDynamic(Admin admin) throws ExecutionException, InterruptedException {
        FinalizedVersionRange level = admin.describeFeatures()
                .featureMetadata()
                .get()
                .finalizedFeatures()
                .get("kraft.version");
        return level != null && level.maxVersionLevel() > 0;
    }

    /** A node that dials a listener which the metadata log lacks for the leader dies, and dies again after each restart. */
    private List<String> unpublished(QuorumInfo quorum) {
        List<String> reasons = new ArrayList<>();
        for (int id : operation.controllers.keySet()) {
            QuorumInfo.Node node = quorum.nodes().get(id);
            for (String listener : operation.listeners)
                // Kafka 3.9 has no other getter for the name.
                if (node == null
                        || node.endpoints().stream().noneMatch(one -> one.name().equals(listener)))
                    reasons.add("controller " + id + " has not published its listener " + listener);
        }
        return reasons;
    }
}
