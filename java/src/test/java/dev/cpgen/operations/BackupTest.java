package dev.cpgen.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class BackupTest {
    /** One StatefulSet with one pod, and a storage that cuts snapshots at once. */
    private static final class Cluster implements Kubernetes.Api {
        final Map<String, ObjectNode> snapshots = new TreeMap<>();
        int replicas = 1;
        int generation;
        int stops;
        boolean isSynced;
        String policy = "Retain";
        String owner = "StatefulSet";
        List<String> claims = List.of("disk");
        ObjectNode notes = Json.MAPPER.createObjectNode();

        @Override
        public JsonNode send(String method, String path, Object body) {
            ObjectNode answer = Json.MAPPER.createObjectNode();
            ObjectNode sent = body == null ? answer : Json.MAPPER.valueToTree(body);
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (name.equals("notes")) return method.equals("PATCH") ? notes.setAll(sent) : notes;
            if (path.contains(":volumesnapshots/")) {
                ObjectNode found = method.equals("DELETE") ? snapshots.remove(name) : snapshots.get(name);
                if (found != null && method.equals("PATCH")) found.setAll(sent);
                return found == null ? Json.MAPPER.missingNode() : found;
            }
            if (path.endsWith(":volumesnapshots")) {
                assertEquals(0, replicas);
                sent.putObject("status").put("creationTime", "now").put("readyToUse", true);
                snapshots.put(sent.at("/metadata/name").asText(), sent);
                if (isSynced) scale(1);
            }
            if (name.equals("scale")) scale(sent.at("/spec/replicas").asInt());
            if (path.contains(":pods/") && replicas == 0) return Json.MAPPER.missingNode();
            ObjectNode metadata = answer.putObject("metadata");
            metadata.put("generation", generation).put("creationTimestamp", "2026-03-01T02:00:00Z");
            metadata.putArray("ownerReferences").addObject().put("kind", owner);
            ObjectNode spec = answer.putObject("spec").put("replicas", replicas);
            spec.putObject("persistentVolumeClaimRetentionPolicy").put("whenScaled", policy);
            for (String claim : claims)
                spec.withArray("volumeClaimTemplates")
                        .addObject()
                        .putObject("metadata")
                        .put("name", claim);
            answer.putObject("status").put("phase", "Bound");
            return answer;
        }

        void scale(int wanted) {
            if (wanted != replicas) generation++;
            if (wanted < replicas) stops++;
            replicas = wanted;
        }

        void backUp() throws IOException, InterruptedException {
            String text =
                    "{'waves':[[{'name':'kafka','replicas':1}]],'pvcs':['disk-kafka-0'],'notes':'notes','key':'backup','labels':{},'description':{}}";
            Backup.Spec spec = Json.MAPPER.readValue(text.replace('\'', '"'), Backup.Spec.class);
            new Backup(
                            this,
                            spec,
                            "job",
                            () -> Json.MAPPER.createObjectNode().put("clusterId", replicas == 1 ? "id" : "down"))
                    .run();
        }
    }

    @Test
    void aPodContinuesAfterAKilledOne() throws Exception {
        Cluster cluster = new Cluster();
        cluster.replicas = 0;
        cluster.snapshots.put("disk-kafka-0-20260301-020000", Json.MAPPER.createObjectNode());
        cluster.backUp();
        assertEquals(
                "{\"clusterId\":\"id\"}",
                cluster.snapshots
                        .get("disk-kafka-0-20260301-020000")
                        .at("/metadata/annotations/backup")
                        .asText());
        // A consistent set is not taken again.
        cluster.replicas = 0;
        cluster.backUp();
        assertEquals(List.of(1, 1), List.of(cluster.stops, cluster.replicas));
    }

    @Test
    void podsThatStartTooEarlyFailTheBackup() {
        Cluster cluster = new Cluster();
        cluster.isSynced = true;
        assertTrue(assertThrows(Refusal.class, cluster::backUp).getMessage().contains("has changed StatefulSet kafka"));
        assertEquals(List.of(0, 1), List.of(cluster.snapshots.size(), cluster.replicas));
        // The next pod of the Job stops nothing.
        cluster.isSynced = false;
        assertTrue(assertThrows(Refusal.class, cluster::backUp).getMessage().contains("has changed StatefulSet kafka"));
        assertEquals(1, cluster.stops);
    }

    @Test
    void nothingStopsUnlessTheLivePlatformCanBeSavedWhole() {
        Map<String, Consumer<Cluster>> cases = Map.of(
                "`whenScaled: Delete`", cluster -> cluster.policy = "Delete",
                "belongs to its pod", cluster -> cluster.owner = "Pod",
                "has 2 replicas", cluster -> cluster.replicas = 2,
                "would lack the PVCs more-kafka-0", cluster -> cluster.claims = List.of("disk", "more"));
        cases.forEach((reason, change) -> {
            Cluster cluster = new Cluster();
            change.accept(cluster);
            String said = assertThrows(Refusal.class, cluster::backUp).getMessage();
            assertTrue(said.contains(reason), said);
            assertEquals(0, cluster.stops);
        });
    }
}
