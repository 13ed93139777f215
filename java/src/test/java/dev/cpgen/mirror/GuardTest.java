package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.MemoryLog;
import dev.cpgen.provision.kind.Kinds;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Connector;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.Topic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The provisioning Job on a platform with a mirror. Its Connect is a stand-in that has one connector. */
class GuardTest extends TwoClusters {
    private final Journal journal = new Journal(new MemoryLog());
    private final List<String> lines = new ArrayList<>();
    private HttpServer connect;
    private volatile JsonNode config;
    private volatile String status = "RUNNING";
    private volatile boolean lacksJar;
    private long runs;

    @BeforeEach
    void startConnect() throws Exception {
        assertTrue(journal.tryLock());
        connect = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        connect.createContext("/", this::answer);
        connect.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean refuses = lacksJar && path.endsWith("/config");
        if (path.endsWith("/config") && !refuses) config = Json.MAPPER.readTree(exchange.getRequestBody());
        if (path.endsWith("/stop")) status = "STOPPED";
        if (path.endsWith("/resume")) status = "RUNNING";
        Object body = config == null
                ? Map.of()
                : Map.of(
                        "source",
                        Map.of(
                                "info",
                                Map.of("config", config),
                                "status",
                                Map.of("connector", Map.of("state", status))));
        if (refuses)
            body = Map.of(
                    "message", "Invalid value dev.cpgen.mirror.CopyAdmin for configuration forwarding.admin.class");
        exchange.sendResponseHeaders(refuses ? 400 : 200, 0);
        exchange.getResponseBody().write(Json.MAPPER.writeValueAsString(body).getBytes(UTF_8));
        exchange.close();
    }

    @AfterEach
    void stopConnect() {
        connect.stop(0);
    }

    /** Runs one round, which makes the first change. The Job would go on watching the connector for some seconds. */
    private String round(State wanted) throws Exception {
        lines.clear();
        Run run = new Run(wanted, journal, Mode.APPLY, () -> {}, lines::add);
        Kinds.addAll(run, wanted, west.admin, west.client);
        run.round(new Snapshot(wanted, null, ++runs, true), false);
        return String.join("\n", lines);
    }

    private String apply(String mirror, String wantedState, String topics, String excluded) throws Exception {
        Connector connector = new Connector();
        connector.server = "main";
        connector.state = wantedState;
        connector.config = Map.of(
                "connector.class",
                "MirrorSourceConnector",
                "cpgen.mirror",
                mirror,
                "topics",
                topics,
                "topics.exclude",
                excluded);
        Endpoint endpoint = new Endpoint();
        endpoint.url = "http://127.0.0.1:" + connect.getAddress().getPort();
        State wanted = new State();
        wanted.connect.put("main", endpoint);
        wanted.connectors.put("source", connector);
        return round(wanted);
    }

    private static void fill(String topic) throws Exception {
        west.create(topic, 1);
        west.write(records(topic, "a89"));
    }

    private static void refuses(String log, String topic) {
        assertTrue(
                log.contains(
                        "FAILED: the mirror could write to topics that have records already, such as " + topic + "."),
                log);
    }

    @Test
    void aRunningMirrorGetsNoTopicThatHasRecords() throws Exception {
        apply("wide", "running", "wide", "_schemas");
        mirrored("wide", "a89", "a89", "", "");
        fill("local");
        fill("_schemas");
        refuses(apply("wide", "running", "wide,local", "_schemas"), "local");
        refuses(apply("wide", "running", "wide,_schemas", "other"), "_schemas");
        assertEquals("wide", config.path("topics").asText());

        // The mirror has written records that it has not noted yet.
        west.write(records("wide", "b89"));
        apply("wide", "running", "wide,unused", "_schemas");
        assertEquals("wide,unused", config.path("topics").asText());
    }

    @Test
    void theHeartbeatsThatAMirrorHasRenamedDoNotBlockIt() throws Exception {
        fill("beat.heartbeats");
        apply("beat", "running", "beat.*", "other");
        assertEquals("RUNNING beat.*", status + " " + config.path("topics").asText());
    }

    @Test
    void aMirrorThatGotWiderWhileItWasStoppedDoesNotResume() throws Exception {
        apply("rest", "running", "rest.*", "other");
        mirrored("rest", "a89", "a89", "", "");
        // A topic of this platform that the mirror has always selected must not block a rollback.
        fill("rest-own");
        fill("foreign");
        apply("rest", "stopped", "rest.*,foreign", "other");
        apply("rest", "stopped", "rest.*,foreign", "other");
        assertEquals(
                "STOPPED rest.*,foreign", status + " " + config.path("topics").asText());
        refuses(apply("rest", "running", "rest.*,foreign", "other"), "foreign");
        assertEquals("STOPPED", status);

        apply("rest", "running", "rest.*", "other");
        assertEquals("RUNNING", status, lines::toString);
    }

    @Test
    void theJobWaitsForWorkersThatAreStillRolling() throws Exception {
        lacksJar = true;
        String log = apply("roll", "running", "roll", "other");
        assertTrue(log.contains("waits: a Connect worker does not have"), log);
    }

    @Test
    void theJobLeavesWhatTheMirrorHasSetOnAListedCopy() throws Exception {
        west.create(
                "listed",
                1,
                "retention.ms=-1",
                "max.message.bytes=5000000",
                "segment.ms=3600000",
                Limits.AFTER + "=" + Long.MAX_VALUE,
                Limits.BEFORE + "=5");
        Topic topic = new Topic();
        topic.copy = true;
        State wanted = new State();
        wanted.topics.put("listed", topic);
        String log = round(wanted);
        assertTrue(log.contains("segment.ms 3600000 to default"), log);
        assertFalse(log.contains("FAILED") || log.contains("max.message.bytes") || log.contains(Limits.AFTER), log);
        assertTrue(log.contains(Limits.BEFORE + " 5 to default"), log);
    }
}
