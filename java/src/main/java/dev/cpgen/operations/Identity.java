package dev.cpgen.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.Json;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;

/** What the disks of a running cluster say about it, whatever its values say. A restore compares it with the new platform. */
final class Identity {
    private Identity() {}

    /** Returns `clusterId`, and `hostsOnDisk`: the hosts of the voters by id, which only a dynamic quorum has in its metadata log. */
    static ObjectNode of(Admin admin) throws ExecutionException, InterruptedException {
        ObjectNode identity = Json.MAPPER
                .createObjectNode()
                .put("clusterId", admin.describeCluster().clusterId().get());
        ArrayNode hosts = identity.putArray("hostsOnDisk");
        if (!Health.isDynamic(admin)) return identity;
        QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
        for (QuorumInfo.Node voter : new TreeMap<>(quorum.nodes()).values())
            voter.endpoints().forEach(endpoint -> hosts.add(endpoint.host()));
        if (hosts.isEmpty()) throw new Refusal("Kafka has a dynamic quorum, and does not name the hosts of its voters");
        return identity;
    }
}
