package dev.cpgen.provision.kind;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.kind.Server.Answer;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Ledger;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Connector.OffsetRequest;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Changes the offsets of a connector, at most once for each id.
 *
 * <ol>
 *   <li>While a request is open, {@link Connectors} stops its connector, or creates it stopped.
 *   <li>The record gets the id as used, and as unfinished.
 *   <li>Connect changes the offsets, and they are read back.
 *   <li>The id is no longer unfinished. The connector gets the state of the values, which may be `absent`.
 * </ol>
 *
 * <p>After a kill, step 3 is repeated only while the connector is still stopped, where it has the same result. The ids
 * belong to no scope, so they outlive the connector and its team.
 */
final class OffsetRequests {
    /** The states of a connector that has been resumed. */
    private static final Set<String> STARTED = Set.of("running", "paused", "failed");

    private final Writer writer;
    private final Report report;
    private final Ledger connectors;
    /** By connector: `managed` has the used ids, and `id` the unfinished one. */
    private final Ledger requests;

    OffsetRequests(Writer writer, Report report, Ledger connectors) {
        this.writer = writer;
        this.report = report;
        this.connectors = connectors;
        requests = connectors.shared("offset-requests");
    }

    /** True if `request`, which may be null, has yet to run. The connector fails if that cannot be known. */
    boolean isOpen(String name, OffsetRequest request, JsonNode connector) {
        Applied recorded = requests.get(name);
        boolean isUnfinished = request != null && request.id.equals(recorded.id);
        if (isUnfinished && !STARTED.contains(Connect.state(connector.path("status")))) return true;
        if (recorded.id != null && !isUnfinished)
            report.note(name, "the offset request `" + recorded.id + "` ends unconfirmed. Check its offsets.");
        if (recorded.id != null) finish(name);
        if (request == null) return false;
        if (isUnfinished) {
            report.fail(
                    name,
                    "somebody has resumed it before " + title(request)
                            + " was confirmed. Check its offsets, and write a new id if they are wrong.");
        } else if (recorded.managed.contains(request.id)) {
            report.note(name, title(request) + " is used, and never runs again.");
        } else if (!requests.isDurable()) {
            report.fail(
                    name,
                    "without the record, " + title(request)
                            + " would run with every Job. Allow the record's topic, or remove `offsets`.");
        } else if (connector.isMissingNode()) {
            // The next round must see that the record is older than the connector.
            if (report.mayChange(name)) requests.update(Set.of(name), (key, entry) -> entry.owned = true);
            return true;
        } else if (recorded.owned || connectors.get(name).owned) {
            return true;
        } else {
            report.fail(
                    name,
                    "the record does not know this connector, so " + title(request)
                            + " may have run before. First apply the connector without `offsets`, and with `state: stopped` if it fails.");
        }
        return false;
    }

    boolean isUsed(String name, OffsetRequest request) {
        return requests.get(name).managed.contains(request.id);
    }

    /** Takes steps 2 to 4 for a connector that is stopped. Returns true if the offsets have changed. */
    boolean run(Connect server, String name, OffsetRequest request) throws Exception {
        String text = (request.set == null ? "reset" : "set") + " its offsets (request `" + request.id + "`)";
        boolean isDone =
                writer.change(name, new Change<>(Outcome.CHANGED, text, text, () -> send(server, name, request)));
        if (isDone) report.revisit(name);
        return isDone;
    }

    private void send(Connect server, String name, OffsetRequest request) throws IOException, InterruptedException {
        String path = "/" + Server.path(name) + "/offsets";
        boolean isFirstTry = requests.get(name).id == null;
        if (isFirstTry)
            report.note(
                    name,
                    "its offsets were "
                            + server.send("GET", path, null).good().body.path("offsets"));
        requests.update(Set.of(name), (key, entry) -> {
            entry.managed.add(request.id);
            entry.id = request.id;
        });
        Answer answer = request.set == null
                ? server.send("DELETE", path, null)
                : server.send("PATCH", path, Map.of("offsets", request.set));
        // A connector reports its stop before its tasks have ended.
        if (!answer.isGood() && answer.message().matches("(?s).*(stopped completely|STOPPED state).*"))
            throw new IOException(answer.message());
        if (!answer.isGood())
            throw new Refusal(answer.message().replaceAll("\\.$", "")
                    + ". The connector stays stopped until you correct or remove `offsets`");
        Map<Map<String, String>, Map<String, String>> now =
                byPartition(server.send("GET", path, null).good().body.path("offsets"));
        boolean isShown = request.set == null
                ? now.isEmpty()
                : now.entrySet()
                        .containsAll(byPartition(Json.MAPPER.valueToTree(request.set))
                                .entrySet());
        if (!isShown)
            throw new IOException("Connect has accepted " + title(request) + ", and still shows other offsets");
        finish(name);
    }

    private void finish(String name) {
        requests.update(Set.of(name), (key, entry) -> entry.id = null);
    }

    private static String title(OffsetRequest request) {
        return "the offset request `" + request.id + "`";
    }

    private static Map<Map<String, String>, Map<String, String>> byPartition(JsonNode entries) {
        Map<Map<String, String>, Map<String, String>> offsets = new HashMap<>();
        for (JsonNode entry : entries)
            if (entry.hasNonNull("offset")) offsets.put(texts(entry.path("partition")), texts(entry.path("offset")));
        return offsets;
    }

    /** Connect takes a number as text too. */
    private static Map<String, String> texts(JsonNode object) {
        Map<String, String> texts = new HashMap<>();
        object.fieldNames()
                .forEachRemaining(field -> texts.put(field, object.get(field).asText()));
        return texts;
    }
}
