package dev.cpgen.provision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.cpgen.provision.journal.MemoryLog;
import dev.cpgen.provision.kind.Restarts;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.state.Connector;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Offset requests and restarts, with a Connect in this process that has the connector `a`. */
final class ConnectorsTest {
    private static final String TRACE = "a.B: outer\nCaused by: no driver for jdbc:x://db;password=hunter2";

    /** The last word of each request that has changed something. */
    private final List<String> changes = new CopyOnWriteArrayList<>();

    private volatile String connectorState = "PAUSED";
    private volatile String taskState = "RUNNING";
    private volatile boolean isBeforeKafka3;
    private volatile boolean exists = true;
    private boolean isAbsent;
    private FakeKafka kafka = new FakeKafka();
    private HttpServer server;
    private long clock;

    @BeforeEach
    void start() throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String verb = exchange.getRequestURI().getPath().replaceAll(".*/", "");
            boolean isOfTask = exchange.getRequestURI().getPath().contains("/tasks/0/");
            if (!exchange.getRequestMethod().equals("GET")) changes.add(isOfTask ? verb + " task" : verb);
            if (verb.equals("a") && exchange.getRequestMethod().equals("DELETE")) exists = false;
            if (verb.equals("stop")) connectorState = "STOPPED";
            if (verb.equals("pause")) connectorState = "PAUSED";
            Object status = Map.of(
                    "connector",
                    Map.of("state", connectorState),
                    "tasks",
                    List.of(Map.of("id", 0, "state", taskState, "trace", TRACE)));
            Object all = Map.of("a", Map.of("info", Map.of("config", Map.of("name", "a")), "status", status));
            // Each Job has its own client. Beyond 200 idle connections, this server would close them without a word.
            exchange.getResponseHeaders().set("Connection", "close");
            if (isBeforeKafka3 && verb.equals("restart")) {
                exchange.sendResponseHeaders(204, -1);
            } else {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(Json.text(verb.equals("status") ? status : exists ? all : Map.of())
                                .getBytes(UTF_8));
            }
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Snapshot values(String requestId) {
        Connector connector = new Connector();
        connector.server = "main";
        connector.state = "paused";
        connector.absent = isAbsent;
        if (requestId != null) {
            connector.offsets = new Connector.OffsetRequest();
            connector.offsets.id = requestId;
        }
        Endpoint endpoint = new Endpoint();
        endpoint.url = "http://127.0.0.1:" + server.getAddress().getPort();
        State state = new State();
        state.settings.maxDeletions = 1;
        state.connect.put("main", endpoint);
        state.connectors.put("a", connector);
        state.state = Json.checksum(state);
        return new Snapshot(state, null, ++clock, true);
    }

    private Pod job(String requestId) {
        return new Pod(kafka, kafka.log(), values(requestId), Mode.APPLY);
    }

    /** Runs enough rounds for a request. The Job would then only watch its connector for some seconds. */
    private void apply(String requestId) throws Exception {
        Pod job = job(requestId);
        for (int round = 0; round < 4; round++) job.round();
        assertTrue(job(requestId).finish());
    }

    @Test
    void theReasonForARestartHasNoPassword() throws Exception {
        connectorState = "RUNNING";
        taskState = "FAILED";
        State state = values(null).state;
        state.connectors.get("a").state = "running";
        state.connectors.get("a").restartOnFailure = true;
        List<String> lines = new ArrayList<>();
        Restarts restarts = new Restarts(lines::add);
        restarts.follow(List.of(state));
        restarts.check(Duration.ZERO);
        assertTrue(lines.get(0).endsWith("failed: no driver for jdbc:x://db;password=(redacted)"), lines.get(0));
    }

    @Test
    void anOldConnectRestartsEachFailedTask() throws Exception {
        isBeforeKafka3 = true;
        connectorState = "RUNNING";
        taskState = "FAILED";
        State state = values(null).state;
        state.connectors.get("a").state = "running";
        state.connectors.get("a").restartOnFailure = true;
        Restarts restarts = new Restarts(line -> {});
        restarts.follow(List.of(state));
        restarts.check(Duration.ZERO);
        assertEquals(List.of("restart", "restart task"), changes);
    }

    @Test
    void anIdRunsOnceAlsoAfterARevertAndWithTwoJobs() throws Exception {
        apply(null);
        List<Pod> both = List.of(job("first"), job("first"));
        for (int round = 0; round < 4; round++) for (Pod job : both) job.round();
        assertEquals(List.of("stop", "offsets", "pause"), changes);
        apply("second");
        kafka.compact();
        for (String id : new String[] {"first", null, "second"}) apply(id);
        assertEquals(List.of("stop", "offsets", "pause", "stop", "offsets", "pause"), changes);
    }

    @Test
    void anUnassignedConnectorRestartsOnlyWhileItsTasksRun() throws Exception {
        connectorState = "UNASSIGNED";
        for (String ofTask : List.of("UNASSIGNED", "RUNNING")) {
            taskState = ofTask;
            Snapshot values = values(null);
            values.state.connectors.get("a").autoRestart = true;
            Pod job = new Pod(kafka, kafka.log(), values, Mode.APPLY);
            for (int round = 0; round < 5; round++) job.round();
            assertEquals(ofTask.equals("RUNNING") ? List.of("restart") : List.of(), changes);
        }
    }

    /** After each possible kill comes a retry, a revert, or somebody who resumes the connector. */
    @Test
    void offsetsNeverChangeAgainAfterTheConnectorHasGoneOn() throws Exception {
        for (String next : List.of("retry", "revert", "resume")) {
            int writes = 0;
            for (; isKilledAfter(writes, false); writes++) {
                if (next.equals("revert")) apply(null);
                if (next.equals("resume")) {
                    connectorState = "PAUSED";
                    changes.add("pause");
                }
                apply("first");
                String history = next + " after " + writes + " writes: " + String.join(" ", changes);
                assertFalse(history.matches(".*offsets.*pause.*offsets.*"), history);
                assertTrue(history.contains("offsets") && history.endsWith("pause"), history);
            }
            assertTrue(writes > 10);
        }
    }

    @Test
    void aConnectorGoesOnlyAfterItsOffsetsWhereverTheJobIsKilled() throws Exception {
        int writes = 0;
        for (; isKilledAfter(writes, true); writes++) {
            apply("first");
            String history = String.join(" ", changes);
            assertTrue(history.matches("stop( offsets)+ a"), writes + " writes: " + history);
        }
        assertTrue(writes > 5);
        kafka.writesLeft = -1;
        // A new connector of that name keeps its offsets when a revert brings the request back.
        exists = true;
        isAbsent = false;
        apply(null);
        changes.clear();
        isAbsent = true;
        apply("first");
        assertEquals(List.of("a"), changes);
        Pod late = job("second");
        assertFalse(late.finish());
        assertTrue(late.lines.get(0).contains("it does not exist"), late.lines::toString);
    }

    private boolean isKilledAfter(int writes, boolean goes) throws Exception {
        kafka = new FakeKafka();
        exists = true;
        isAbsent = false;
        apply(null);
        isAbsent = goes;
        changes.clear();
        kafka.writesLeft = writes;
        try {
            Pod job = job("first");
            for (int round = 0; round < 3; round++) job.round();
            return false;
        } catch (FakeKafka.Killed killed) {
            return true;
        }
    }

    @Test
    void withoutTheRecordOrInAReportNoRequestRuns() throws Exception {
        assertFalse(new Pod(kafka, new MemoryLog(), values("first"), Mode.APPLY).finish());
        for (int retries = 0; retries < 2; retries++) {
            Pod job = job("first");
            assertFalse(job.finish());
            assertTrue(job.lines.get(0).contains("may have run before"), job.lines::toString);
        }
        apply(null);
        assertFalse(new Pod(kafka, kafka.log(), values("first"), Mode.REPORT).finish());
        assertEquals(List.of(), changes);
    }

    /** Returns the seconds at which the connector is restarted. */
    private List<Integer> restartTimes(Restarts restarts, int from, int to) throws Exception {
        List<Integer> times = new ArrayList<>();
        for (int second = from; second < to; second += 10) {
            restarts.check(Duration.ofSeconds(second));
            if (changes.remove("restart")) times.add(second);
        }
        assertEquals(List.of(), changes);
        return times;
    }

    @Test
    void restartsBackOffAndLeaveAPauseAlone() throws Exception {
        State state = values(null).state;
        state.connectors.get("a").state = "running";
        Restarts restarts = new Restarts(line -> {});
        connectorState = "RUNNING";
        taskState = "FAILED";
        restarts.follow(List.of(state));
        assertEquals(List.of(), restartTimes(restarts, -20, 0));
        state.connectors.get("a").restartOnFailure = true;
        restarts.follow(List.of(state));
        assertEquals(List.of(0, 10, 30, 70, 150, 310, 630, 1230), restartTimes(restarts, 0, 1300));
        connectorState = "PAUSED";
        assertEquals(List.of(), restartTimes(restarts, 2000, 2020));
        connectorState = "RUNNING";
        taskState = "RUNNING";
        assertEquals(List.of(), restartTimes(restarts, 2020, 2030));
        connectorState = "FAILED";
        assertEquals(List.of(2030, 2040, 2060), restartTimes(restarts, 2030, 2070));
    }
}
