package dev.cpgen.provision.kind;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cpgen.common.Scrubber;
import dev.cpgen.provision.kind.Server.Answer;
import dev.cpgen.provision.state.Endpoint;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The REST API of one Connect cluster, below `/connectors`. */
final class Connect {
    /** Workers get this class in the same apply as the first mirror, and may still be rolling. */
    static final String MIRROR_ADMIN = "Invalid value dev.cpgen.mirror.CopyAdmin";

    static final String OLD_WORKERS =
            "a Connect worker does not have /etc/cpgen/mirror-admin/cpgen.jar in its CLASSPATH yet";

    private final Server server;

    Connect(Endpoint endpoint) {
        server = new Server(endpoint);
    }

    static Map<String, Connect> clusters(Map<String, Endpoint> endpoints) {
        Map<String, Connect> clusters = new TreeMap<>();
        endpoints.forEach((name, endpoint) -> clusters.put(name, new Connect(endpoint)));
        return clusters;
    }

    /** Returns the configuration and status of all connectors. */
    JsonNode all() throws IOException, InterruptedException {
        Answer answer = send("GET", "?expand=info&expand=status", null);
        if (answer.status == 404) throw new IOException("Connect still starts");
        return answer.good().body;
    }

    Answer send(String method, String path, Object body) throws IOException, InterruptedException {
        Answer answer = server.send(method, "/connectors" + path, body);
        // Workers are busy while they divide connectors among each other.
        if (answer.status == 409) throw new IOException(answer.message());
        if (answer.status == 400 && answer.message().contains(MIRROR_ADMIN)) throw new IOException(OLD_WORKERS);
        return answer;
    }

    void change(String method, String path, Object body) throws IOException, InterruptedException {
        send(method, path, body).good();
    }

    /** Restarts what has failed of a connector. Connect keeps its target state, so this never ends a pause. */
    void restartFailed(String name) throws IOException, InterruptedException {
        String path = "/" + Server.path(name);
        Answer answer = send("POST", path + "/restart?includeTasks=true&onlyFailed=true", null);
        // Before Kafka 3.0, Connect ignores the parameters, restarts only the connector, and answers without a body.
        if (answer.good().status != 204) return;
        for (JsonNode task : send("GET", path + "/status", null).good().body.path("tasks")) {
            if (task.path("state").asText().equals("FAILED"))
                change("POST", path + "/tasks/" + task.path("id").asInt() + "/restart", null);
        }
    }

    /** Returns the state in a connector's status, in lower case as in the values. */
    static String state(JsonNode status) {
        return status.at("/connector/state").asText("UNASSIGNED").toLowerCase(Locale.ROOT);
    }

    /** Returns why the connector or one of its tasks failed, or nothing. */
    static String failure(JsonNode status) {
        String reason = reason("the connector", status.path("connector"));
        for (JsonNode task : status.path("tasks")) {
            if (reason.isEmpty()) reason = reason("task " + task.path("id").asText(), task);
        }
        return reason;
    }

    private static String reason(String name, JsonNode part) {
        if (!part.path("state").asText().equals("FAILED")) return "";
        String[] lines = part.path("trace").asText().split("\\R", -1);
        String cause = lines[0];
        for (String line : lines) {
            if (line.startsWith("Caused by: ")) cause = line.substring(11);
        }
        return name + " failed: " + Scrubber.scrub(cause);
    }
}
