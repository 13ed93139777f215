package dev.cpgen.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cpgen.provision.kind.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The connectors of a mirror, in the REST interface of Connect. */
final class Connectors {
    private final Server connect;
    private final List<String> names;

    Connectors(Work work) {
        connect = new Server(work.connect);
        names = work.connectors;
    }

    /** Returns a reason for each connector or task that is not in this state. A stopped connector has no tasks. */
    List<String> notIn(String state) throws IOException, InterruptedException {
        List<String> reasons = new ArrayList<>();
        for (String name : names) {
            Server.Answer answer = connect.send("GET", "/connectors/" + name + "/status", null);
            if (answer.status == 404) {
                reasons.add("there is no connector " + name + ": see the log of the provisioning Job");
                continue;
            }
            String own = answer.good().body.path("connector").path("state").asText();
            if (!own.equals(state)) reasons.add("connector " + name + " is " + own);
            for (JsonNode task : answer.body.path("tasks"))
                if (!task.path("state").asText().equals(state))
                    reasons.add("task " + task.path("id") + " of " + name + " is "
                            + task.path("state").asText());
        }
        return reasons;
    }

    /** Returns the groups that the checkpoint connector has last seen in the source. */
    Set<String> groups() throws IOException, InterruptedException {
        Set<String> groups = new TreeSet<>();
        for (JsonNode task : connect.send("GET", "/connectors/" + names.get(1) + "/tasks", null).body)
            groups.addAll(List.of(
                    task.path("config").path("task.assigned.groups").asText().split(",", -1)));
        groups.remove("");
        return groups;
    }

    /** Returns `max.request.size` of the producer of the copies. One that only the workers know counts as unlimited. */
    long largestRequest() throws IOException, InterruptedException {
        JsonNode config = connect.send("GET", "/connectors/" + names.get(0) + "/config", null)
                .good()
                .body;
        return config.path("producer.override.max.request.size").asLong(Long.MAX_VALUE);
    }

    /** Lets the stopped source connector begin at the start of each partition. */
    void reset() throws IOException, InterruptedException {
        connect.send("DELETE", "/connectors/" + names.get(0) + "/offsets", null).good();
    }
}
