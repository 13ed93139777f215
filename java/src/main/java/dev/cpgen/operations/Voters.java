package dev.cpgen.operations;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;

/** The voters are those of the values. It removes the others once they have stopped: one that runs would join again. */
final class Voters implements Check {
    private final Admin admin;
    private final Set<Integer> wanted;
    private final Predicate<RaftVoterEndpoint> hasStopped;

    Voters(Admin admin, Set<Integer> wanted, Predicate<RaftVoterEndpoint> hasStopped) {
        this.admin = admin;
        this.wanted = wanted;
        this.hasStopped = hasStopped;
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
        List<String> reasons = new ArrayList<>();
        Set<Integer> missing = new TreeSet<>(wanted);
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            int id = voter.replicaId();
            if (missing.remove(id)) continue;
            QuorumInfo.Node node = quorum.nodes().get(id);
            if (node == null
                    || node.endpoints().isEmpty()
                    || !node.endpoints().stream().allMatch(hasStopped)) {
                reasons.add("controller " + id + " still runs or cannot be reached, and has to stop");
            } else {
                admin.removeRaftVoter(id, voter.replicaDirectoryId()).all().get();
                reasons.add("controller " + id + " has stopped, and is removed from the quorum");
            }
        }
        for (int id : missing) reasons.add("controller " + id + " is no voter yet");
        return reasons;
    }

    static boolean isGone(RaftVoterEndpoint endpoint) {
        return Ports.isGone(endpoint.host(), endpoint.port());
    }
}
