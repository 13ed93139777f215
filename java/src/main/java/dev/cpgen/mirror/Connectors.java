package dev.cpgen.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.cpgen.provision.kind.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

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

    private JsonNode ofSource(String part) throws IOException, InterruptedException {
        Server.Answer answer = connect.send("GET", "/connectors/" + names.get(0) + "/" + part, null);
        // Workers are busy while they divide connectors among each other.
        if (answer.status == 409) throw new IOException("Connect is rebalancing");
        return answer.status == 404 ? MissingNode.getInstance() : answer.good().body;
    }

    /** Returns `TOPIC-PARTITION` for all that failed tasks should copy. */
    Set<String> partitionsOfFailedTasks() throws IOException, InterruptedException {
        Set<Integer> failed = new TreeSet<>();
        for (JsonNode task : ofSource("status").path("tasks"))
            if (task.path("state").asText().equals("FAILED"))
                failed.add(task.path("id").asInt());
        Set<String> partitions = new TreeSet<>();
        if (failed.isEmpty()) return partitions;
        for (JsonNode task : ofSource("tasks"))
            if (failed.contains(task.at("/id/task").asInt(-1)))
                partitions.addAll(List.of(task.path("config")
                        .path("task.assigned.partitions")
                        .asText()
                        .split(",", -1)));
        return partitions;
    }

    /** Returns the offset up to which the target has acknowledged each record. Empty: there is no such connector. */
    Optional<Map<TopicPartition, Long>> offsets() throws IOException, InterruptedException {
        JsonNode all = ofSource("offsets").path("offsets");
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (JsonNode one : all)
            offsets.put(
                    new TopicPartition(
                            one.at("/partition/topic").asText(),
                            one.at("/partition/partition").asInt()),
                    one.at("/offset/offset").asLong(-1));
        return all.isArray() ? Optional.of(offsets) : Optional.empty();
    }

    /** Returns `max.request.size` of the producer of the copies. One that only the workers know counts as unlimited. */
    long largestRequest() throws IOException, InterruptedException {
        return ofSource("config").path("producer.override.max.request.size").asLong(Long.MAX_VALUE);
    }

    /** Lets the stopped source connector begin at the start of each partition. */
    void reset() throws IOException, InterruptedException {
        connect.send("DELETE", "/connectors/" + names.get(0) + "/offsets", null).good();
    }
}
