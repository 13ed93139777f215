package dev.cpgen.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Test;

class ChecksTest {
    private interface Answers {
        Object answer(String method, Object[] args) throws Exception;
    }

    /** The results of the Admin API have no public constructors. */
    private static <T> T make(Class<T> type, Object... args) throws Exception {
        Constructor<?> constructor = Arrays.stream(type.getDeclaredConstructors())
                .filter(one -> one.getParameterCount() == args.length)
                .findFirst()
                .orElseThrow();
        constructor.setAccessible(true);
        return type.cast(constructor.newInstance(args));
    }

    private static Admin admin(Answers answers) {
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, args) -> {
                    Object answer = answers.answer(method.getName(), args);
                    if (method.getName().equals("describeCluster"))
                        return make(method.getReturnType(), KafkaFuture.completedFuture(answer), null, null, null);
                    return make(
                            method.getReturnType(),
                            answer instanceof Map ? answer : KafkaFuture.completedFuture(answer));
                });
    }

    @Test
    void aListenerIsIdleAfterAQuietTimeWithoutALastingConnection() throws Exception {
        Operation operation = new Operation();
        operation.hosts = List.of("kafka-0.headless");
        operation.listeners = List.of("OLD");
        long[] now = new long[3];
        Idle idle = new Idle(
                operation,
                (host, listener) -> Json.MAPPER.valueToTree(
                        Map.of("thread", Map.of("connection-count", now[1], "response-total", now[2]))),
                () -> now[0] * 1000);
        // Seconds, connections, requests, and 1 if that is idle.
        for (long[] step : new long[][] {
            {0, 1, 5, 0}, {100, 1, 5, 0}, {101, 0, 6, 0}, {130, 0, 6, 0}, {131, 1, 6, 1}, {132, 0, 7, 0}, {162, 0, 7, 1}
        }) {
            System.arraycopy(step, 0, now, 0, 3);
            assertEquals(step[3] == 1, idle.reasons().isEmpty(), Arrays.toString(step));
        }
        assertThrows(
                IOException.class,
                new Idle(operation, (host, listener) -> Json.MAPPER.createObjectNode(), () -> 0)::reasons);
    }

    @Test
    void onlyAVoterThatHasStoppedIsRemoved() throws Exception {
        List<QuorumInfo.ReplicaState> voters = new ArrayList<>();
        Map<Integer, QuorumInfo.Node> nodes = new HashMap<>();
        for (int id : List.of(1, 3, 4)) {
            voters.add(make(
                    QuorumInfo.ReplicaState.class,
                    id,
                    Uuid.randomUuid(),
                    0L,
                    OptionalLong.empty(),
                    OptionalLong.empty()));
            nodes.put(id, make(QuorumInfo.Node.class, id, List.of(new RaftVoterEndpoint("CONTROLLER", "host", id))));
        }
        List<Object> removed = new ArrayList<>();
        Admin admin = admin((method, args) -> method.equals("removeRaftVoter")
                ? removed.add(args[0])
                : make(QuorumInfo.class, 1, 1L, 0L, voters, List.of(), nodes));
        assertEquals(
                List.of(
                        "controller 3 still runs or cannot be reached, and has to stop",
                        "controller 4 has stopped, and is removed from the quorum",
                        "controller 2 is no voter yet"),
                new Voters(admin, Set.of(1, 2), endpoint -> endpoint.port() == 4).reasons());
        assertEquals(List.of(4), removed);
        RaftVoterEndpoint endpoint;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            endpoint = new RaftVoterEndpoint(
                    "CONTROLLER", socket.getInetAddress().getHostAddress(), socket.getLocalPort());
            assertFalse(Voters.isGone(endpoint));
        }
        assertTrue(Voters.isGone(endpoint));
    }

    @Test
    void onlyControllersThatHaveLeftAndStoppedAreUnregistered() throws Exception {
        List<Node> nodes = new ArrayList<>();
        for (int id : List.of(1, 3, 4)) nodes.add(new Node(id, "host", id));
        Admin admin = admin((method, args) -> List.copyOf(nodes));
        Registrations check = new Registrations(
                admin, Set.of(1), node -> node.id() != 3, id -> nodes.removeIf(node -> node.id() == id));
        assertEquals(List.of("controller 4 has stopped, and is unregistered"), check.reasons());
        assertEquals(List.of(), check.reasons());
        assertEquals(2, nodes.size());
        // An older Kafka keeps the registration, and the Job still ends.
        assertEquals(
                List.of(),
                new Registrations(admin, Set.of(1), node -> true, id -> Registrations.unregister(admin, id)).reasons());
    }

    @Test
    void featuresFollowTheMetadataVersionAndAreRaisedOnce() throws Exception {
        Map<String, FinalizedVersionRange> levels =
                new HashMap<>(Map.of(Features.METADATA, new FinalizedVersionRange((short) 21, (short) 21)));
        List<Set<?>> requests = new ArrayList<>();
        Features features = new Features(
                admin((method, args) -> {
                    if (method.equals("describeFeatures"))
                        return make(FeatureMetadata.class, levels, Optional.empty(), Map.of());
                    Map<?, ?> updates = (Map<?, ?>) args[0];
                    requests.add(updates.keySet());
                    updates.forEach((name, update) -> {
                        short level = ((FeatureUpdate) update).maxVersionLevel();
                        levels.put((String) name, new FinalizedVersionRange(level, level));
                    });
                    return new TreeMap<>();
                }),
                new Operation());
        for (int round = 0; round < 4; round++)
            assertEquals(round >= 2, features.raiseToNewest().isEmpty());
        assertEquals(
                MetadataVersion.latestProduction().featureLevel(),
                levels.get(Features.METADATA).maxVersionLevel());
        assertEquals(Set.of(Features.METADATA), requests.get(0));
        assertTrue(
                requests.get(1).contains("group.version") && !levels.containsKey(Features.QUORUM), requests.toString());
        for (int round = 0; round < 2; round++)
            assertEquals(round == 1, features.makeQuorumDynamic().isEmpty());
        assertEquals(3, requests.size());
    }

    @Test
    void theEnterpriseEditionGetsTheNewestLevelOfItsOwnMetadataVersion() throws Exception {
        var finalized = Map.of(Features.ENTERPRISE, new FinalizedVersionRange((short) 121, (short) 121));
        var supported = Map.of(Features.ENTERPRISE, new SupportedVersionRange((short) 101, (short) 130));
        Map<Object, Short> raised = new HashMap<>();
        Admin admin = admin((method, args) -> {
            if (method.equals("describeFeatures"))
                return make(FeatureMetadata.class, finalized, Optional.empty(), supported);
            ((Map<?, ?>) args[0]).forEach((name, to) -> raised.put(name, ((FeatureUpdate) to).maxVersionLevel()));
            return new TreeMap<>();
        });
        Operation operation = new Operation();
        assertThrows(Refusal.class, new Features(admin, operation)::raiseToNewest);
        operation.jolokiaPort = 1;
        assertFalse(new Features(admin, operation).raiseToNewest().isEmpty());
        assertEquals(Map.of(Features.ENTERPRISE, (short) 130), raised);
    }
}
