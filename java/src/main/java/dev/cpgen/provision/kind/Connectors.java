package dev.cpgen.provision.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.mirror.Guard;
import dev.cpgen.provision.kind.Server.Answer;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Kind;
import dev.cpgen.provision.run.Ledger;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Connector;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Spec;
import dev.cpgen.provision.state.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/** Connectors with their configuration and state. */
final class Connectors implements Kind {
    /** The time that a connector gets to start. Mistakes in its configuration show after a moment. */
    private static final long START = 10_000_000_000L;

    private static final int RESTARTS = 3;
    /** A usual rebalance is over within this many rounds. */
    private static final int STALE_ROUNDS = 4;

    private final Map<String, Connector> wanted;
    private final Map<String, Endpoint> endpoints;
    private final Map<String, Connect> servers;
    private final Properties client;
    private final boolean isTeam;
    private final Writer writer;
    private final Report report;
    private final Ledger ledger;
    private final OffsetRequests requests;
    /** The clusters of the connectors that exist. */
    private final Map<String, String> places = new HashMap<>();
    /** What each cluster had at the beginning of this round. */
    private final Map<String, JsonNode> listings = new HashMap<>();

    private final Map<String, Long> changes = new HashMap<>();
    private final Map<String, Integer> restarts = new HashMap<>();
    private final Map<String, Integer> unassignedRounds = new HashMap<>();

    Connectors(State state, Properties client, Writer writer, Report report, Ledger ledger) {
        this.client = client;
        wanted = state.connectors;
        endpoints = state.connect;
        servers = Connect.clusters(endpoints);
        isTeam = state.settings.isTeam();
        this.writer = writer;
        this.report = report;
        this.ledger = ledger;
        requests = new OffsetRequests(writer, report, ledger);
    }

    @Override
    public Set<String> existing() throws Exception {
        places.clear();
        for (String cluster : servers.keySet()) {
            if (!isTeam && wanted.values().stream().noneMatch(one -> one.absent && one.server.equals(cluster)))
                continue;
            servers.get(cluster).all().fieldNames().forEachRemaining(name -> {
                String expected = wanted.containsKey(name) ? wanted.get(name).server : ledger.get(name).id;
                if (expected == null || expected.equals(cluster)) places.put(name, cluster);
            });
        }
        return new HashSet<>(places.keySet());
    }

    @Override
    public String checksum(String name) {
        return Json.checksum(wanted.get(name), endpoints.get(id(name)).url);
    }

    @Override
    public String id(String name) {
        return wanted.containsKey(name) ? wanted.get(name).server : places.get(name);
    }

    private JsonNode listing(String cluster) throws Exception {
        if (!listings.containsKey(cluster))
            listings.put(cluster, servers.get(cluster).all());
        return listings.get(cluster);
    }

    @Override
    public void reconcile(Set<String> names) throws Exception {
        listings.clear();
        Map<String, List<String>> byCluster = names.stream().collect(Collectors.groupingBy(this::id));
        for (String cluster : byCluster.keySet()) {
            List<String> some = new ArrayList<>(byCluster.get(cluster));
            int done = 0;
            try {
                JsonNode all = listing(cluster);
                // New connectors come last: they need an answer of the other clusters too.
                some.sort(Comparator.comparing(name -> !all.has(name)));
                for (; done < some.size(); done++)
                    compare(servers.get(cluster), some.get(done), all.path(some.get(done)));
            } catch (IOException | KafkaException | Refusal error) {
                for (String name : some.subList(done, some.size())) report.fail(name, error);
            }
        }
    }

    /** Refuses a new connector that another cluster has. Both would copy the same records. */
    private boolean runsElsewhere(String name) throws Exception {
        for (String cluster : servers.keySet()) {
            if (!listing(cluster).has(name)) continue;
            report.refuse(
                    name,
                    "it runs in the Connect cluster " + cluster
                            + ", and would run twice. First apply it with `connect: " + cluster
                            + "` and `state: absent`. The offsets of a source do not move.");
            return true;
        }
        return false;
    }

    private void compare(Connect server, String name, JsonNode now) throws Exception {
        Connector connector = wanted.get(name);
        String path = "/" + Server.path(name);
        if (Spec.goes(connector)) {
            if (connector != null && connector.offsets != null && !deleteOffsets(server, name, now)) return;
            if (!now.isMissingNode()) writer.change(name, Change.delete(() -> server.change("DELETE", path, null)));
            return;
        }
        ObjectNode config = Json.MAPPER.valueToTree(connector.config);
        config.put("name", name);
        Optional<String> objection = guard(name, now);
        if (objection.isPresent()) {
            report.refuse(name, objection.get());
            return;
        }
        if (now.isMissingNode() && runsElsewhere(name)) return;
        boolean movesOffsets = requests.isOpen(name, connector.offsets, now);
        if (report.hasFailed(name)) return;
        String state = movesOffsets ? "stopped" : connector.state;
        if (now.isMissingNode()) {
            apply(name, Change.create("", () -> create(server, name, config, state)));
            return;
        }
        // Before its configuration changes: it would read new topics from the wrong offsets.
        if (movesOffsets && !Connect.state(now.path("status")).equals(state)) {
            steer(server, name, now.path("status"), state, false);
            return;
        }
        String different = differences(now.path("info").path("config"), config);
        boolean isRecent = changes.containsKey(name) && System.nanoTime() - changes.get(name) < START;
        if (!different.isEmpty() && isRecent) {
            // This worker has not read its new configuration yet.
            report.revisit(name);
            return;
        }
        if (!different.isEmpty() && changes.containsKey(name)) {
            report.fail(
                    name,
                    "its configuration differs again: " + different
                            + ". Something else changes it too: let only one do so.");
            return;
        }
        if (!different.isEmpty()) {
            apply(
                    name,
                    new Change<>(
                            Outcome.CHANGED,
                            "new configuration: " + different,
                            "change its configuration: " + different,
                            () -> server.change("PUT", path + "/config", config)));
            // Whoever has changed it by hand looks after it.
            if (!report.mayChange(name)) return;
        }
        if (!movesOffsets) steer(server, name, now.path("status"), state, isRecent);
        else if (different.isEmpty()) requests.run(server, name, connector.offsets);
    }

    /** Takes the next step of the request of a connector that goes. Returns true when the connector may be deleted. */
    private boolean deleteOffsets(Connect server, String name, JsonNode now) throws Exception {
        Connector.OffsetRequest request = wanted.get(name).offsets;
        if (now.isMissingNode()) {
            if (!requests.isUsed(name, request))
                report.refuse(
                        name,
                        "it does not exist, and Connect deletes only the offsets of a connector that does. First apply it"
                                + " with `state: stopped` and without `offsets`, or remove `offsets`.");
            return false;
        }
        if (!requests.isOpen(name, request, now)) return !report.hasFailed(name);
        if (Connect.state(now.path("status")).equals("stopped")) return requests.run(server, name, request);
        steer(server, name, now.path("status"), "stopped", false);
        return false;
    }

    /**
     * Returns why a mirror must not start, or must not get other topics. While it rests, the record has the selection of its
     * last run, which its configuration may have left.
     */
    private Optional<String> guard(String name, JsonNode now) {
        Connector connector = wanted.get(name);
        Set<String> selection = Guard.selection(connector.config::get);
        if (selection.isEmpty()) return Optional.empty();
        boolean rests = now.isMissingNode()
                || now.at("/status/connector/state").asText().matches("STOPPED|PAUSED");
        Set<String> live = Guard.selection(
                property -> now.at("/info/config").path(property).textValue());
        Set<String> recorded = ledger.get(name).managed;
        Set<String> last =
                now.isMissingNode() || live.isEmpty() ? Guard.NOTHING : rests && !recorded.isEmpty() ? recorded : live;
        if (connector.state.equals("running") && (rests || !selection.equals(last))) {
            Optional<String> objection = Guard.objection(connector.config, last, client);
            if (objection.isPresent()) return objection;
        }
        Set<String> kept = connector.state.equals("running") ? Set.of() : last;
        if (report.mayChange(name) && !kept.equals(recorded))
            ledger.update(Set.of(name), (key, entry) -> entry.managed = new TreeSet<>(kept));
        return Optional.empty();
    }

    /** Creates a connector that does not run before it should. Only Kafka 3.7 and newer can do so. */
    private static Answer create(Connect server, String name, ObjectNode config, String state) throws Exception {
        if (!state.equals("running")) {
            Map<String, Object> body =
                    Map.of("name", name, "config", config, "initial_state", state.toUpperCase(Locale.ROOT));
            Answer answer = server.send("POST", "", body);
            if (!answer.message().contains("initial_state")) return answer.good();
        }
        return server.send("PUT", "/" + Server.path(name) + "/config", config).good();
    }

    /** Returns the names of properties that differ. Their values may be secret. */
    private static String differences(JsonNode now, JsonNode config) {
        Set<String> names = new TreeSet<>();
        now.fieldNames().forEachRemaining(names::add);
        config.fieldNames().forEachRemaining(names::add);
        names.removeIf(name -> now.has(name)
                && config.has(name)
                && now.get(name).asText().equals(config.get(name).asText()));
        return String.join(", ", names);
    }

    private void apply(String name, Change<Writer.Action> change) throws Exception {
        if (!writer.change(name, change)) return;
        changes.put(name, System.nanoTime());
        report.revisit(name);
    }

    /** After a worker has left, its UNASSIGNED can stay although its successor runs the connector. A restart corrects that. */
    private void renewStaleStatus(Connect server, String name, JsonNode status) throws Exception {
        boolean hasWorker = status.path("tasks").findValuesAsText("state").contains("RUNNING");
        if (!hasWorker || !wanted.get(name).autoRestart) return;
        if (unassignedRounds.merge(name, 1, Integer::sum) % STALE_ROUNDS != 0) return;
        // If it really has no worker, Connect refuses, and the wait goes on.
        restart(
                name,
                "it stays unassigned while its tasks run",
                () -> server.send("POST", "/" + Server.path(name) + "/restart", null));
    }

    private void restart(String name, String reason, Writer.Action request) throws Exception {
        Change<Writer.Action> restart = new Change<>(
                Outcome.CHANGED, "restarted, because " + reason, "be restarted, because " + reason, request);
        report.enforce(Set.of(name), () -> apply(name, restart));
    }

    /** Brings a connector to its state: running, paused or stopped. */
    private void steer(Connect server, String name, JsonNode status, String state, boolean isRecent) throws Exception {
        String path = "/" + Server.path(name);
        String now = Connect.state(status);
        if (now.equals("unassigned") || now.equals("restarting")) {
            if (now.equals("unassigned")) renewStaleStatus(server, name, status);
            report.await(name, "no worker runs it yet. Look at the logs of Connect if this lasts.");
            return;
        }
        // Connect can stop a failed connector, but not pause or resume it.
        if (!now.equals(state) && (!now.equals("failed") || state.equals("stopped"))) {
            String verb = Map.of("running", "/resume", "paused", "/pause", "stopped", "/stop")
                    .get(state);
            Change<Writer.Action> step =
                    Change.update(now + " to " + state, () -> server.change("PUT", path + verb, null));
            if (writer.readingBack().change(name, step)) changes.put(name, System.nanoTime());
            return;
        }
        String failure = state.equals("running") ? Connect.failure(status) : "";
        if (failure.isEmpty()) {
            if (isRecent) report.revisit(name);
            return;
        }
        if (failure.contains(Connect.MIRROR_ADMIN)) {
            report.await(name, Connect.OLD_WORKERS + ".");
            return;
        }
        int times = restarts.merge(name, 1, Integer::sum);
        if (!wanted.get(name).autoRestart) {
            report.fail(name, failure + ". Correct it, and restart the connector or set autoRestart.");
        } else if (times > RESTARTS) {
            report.fail(name, failure + ". " + RESTARTS + " restarts did not help: look at the logs of Connect.");
        } else {
            restart(name, failure, () -> server.restartFailed(name));
        }
    }
}
