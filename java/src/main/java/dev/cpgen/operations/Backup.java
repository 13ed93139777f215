package dev.cpgen.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.common.Scrubber;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes a VolumeSnapshot of each PVC while no pod runs.
 *
 * <ol>
 *   <li>Start what an earlier pod has left stopped. The backup is named after the creation of the Job, so all its pods share the work.
 *   <li>Repeat the refusal of an earlier pod, so that a storage which fails costs one downtime.
 *   <li>Measure the StatefulSets, the PVCs, Kafka's health and its quorum.
 *   <li>Stop the pods, cut the snapshots, describe them, and start the pods, also after an error.
 * </ol>
 *
 * <p>Only a set whose snapshots all have a description is a backup, and no pod deletes such a set. The Job has no podFailurePolicy,
 * because Kubernetes would then not replace a pod on a dead node.
 */
final class Backup {
    private static final String SNAPSHOTS = "apis/snapshot.storage.k8s.io/v1:volumesnapshots";
    private static final Duration CUT_LIMIT = Duration.ofMinutes(5);
    /** A storage may copy a snapshot for hours, and shows no progress. The pods run meanwhile. */
    private static final Duration UPLOAD_LIMIT = Duration.ofHours(24);
    /** The snapshot controller reports errors that its next try ends. */
    private static final Duration ERROR_LIMIT = Duration.ofSeconds(30);

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    /** What cpgen says about the platform. */
    public static final class Spec {
        /** The StatefulSets, in the order in which they stop. */
        public List<List<Downtime.Workload>> waves;

        public List<String> pvcs;
        /** Null for the default one. */
        public String snapshotClass;
        /** The label with the name of the backup, and the annotation with the description. */
        public String key;

        public Map<String, String> labels;
        public ObjectNode description;
        /** The Job's own ConfigMap. Its annotation `key` has the name of the last backup that was refused, and the reason. */
        public String notes;
    }

    /** The Kafka of the platform. */
    interface Kafka {
        /** Waits until all replicas are in sync. Returns the fields of the description that only Kafka knows. */
        ObjectNode awaitHealth() throws InterruptedException;
    }

    private final Kubernetes.Api api;
    private final Spec spec;
    private final Kafka kafka;
    private final Downtime downtime;
    private final String name;

    Backup(Kubernetes.Api api, Spec spec, String job, Kafka kafka) throws IOException, InterruptedException {
        this.api = api;
        this.spec = spec;
        this.kafka = kafka;
        downtime = new Downtime(api, spec.waves);
        name = NAME.format(Instant.parse(api.get("apis/batch/v1:jobs/" + job)
                .at("/metadata/creationTimestamp")
                .asText()));
    }

    void run() throws IOException, InterruptedException {
        // A pod before this one may have been killed while the platform was down.
        Check.await(downtime::start);
        String refused =
                api.get(notes()).at("/metadata/annotations").path(spec.key).asText();
        if (refused.startsWith(name + " ")) throw new Refusal(refused.substring(name.length() + 1));
        try {
            take();
        } catch (Refusal refusal) {
            annotate(notes(), name + " " + Scrubber.scrub(refusal.getMessage()));
            throw refusal;
        }
    }

    private void take() throws IOException, InterruptedException {
        if (!isConsistent()) {
            checkBeforeDowntime();
            ObjectNode description = spec.description.deepCopy().setAll(kafka.awaitHealth());
            Check.insist(this::discard);
            long begin = takeWhileStopped(Json.text(description));
            kafka.awaitHealth();
            System.out.println("All replicas are in sync again, "
                    + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s after the stop began.");
        } else {
            kafka.awaitHealth();
        }
        Check.insist(() -> lacking("readyToUse", "is not ready to use"), UPLOAD_LIMIT);
        System.out.println("The backup " + name + " has " + spec.pvcs.size() + " snapshots.");
    }

    /** Returns when the stop began. Whatever fails, the pods are started again, and no other try stops them. */
    private long takeWhileStopped(String description) throws InterruptedException {
        boolean isTaken = false;
        try {
            long begin = System.nanoTime();
            downtime.stop(spec.key, name);
            for (String pvc : spec.pvcs) api.send("POST", SNAPSHOTS, snapshot(pvc));
            awaitCut();
            downtime.checkStopped();
            for (String pvc : spec.pvcs) annotate(path(pvc), description);
            isTaken = true;
            return begin;
        } catch (IOException error) {
            throw new Refusal(error.getMessage());
        } finally {
            Check.await(downtime::start);
            System.out.println("The pods start again.");
            if (!isTaken) Check.await(this::discard, ERROR_LIMIT);
        }
    }

    private void checkBeforeDowntime() throws IOException, InterruptedException {
        Set<String> unsaved = downtime.survey();
        spec.pvcs.forEach(unsaved::remove);
        if (!unsaved.isEmpty())
            throw new Refusal("The backup would lack the PVCs " + String.join(", ", unsaved) + Downtime.OTHER_VALUES);
        for (String pvc : spec.pvcs) {
            JsonNode claim = api.get("api/v1:persistentvolumeclaims/" + pvc);
            if (!claim.at("/status/phase").asText().equals("Bound"))
                throw new Refusal("The PVC " + pvc + " is not bound" + Downtime.OTHER_VALUES);
            // Only its pod keeps such a PVC alive.
            if (claim.path("metadata").has("deletionTimestamp")
                    || claim.at("/metadata/ownerReferences")
                            .findValuesAsText("kind")
                            .contains("Pod"))
                throw new Refusal(
                        "The PVC " + pvc + " is being deleted or belongs to its pod, and would go when the pod stops."
                                + " Set the reclaim policy of its PersistentVolume to Retain, and repair the PVC");
        }
        ObjectNode trial = snapshot(spec.pvcs.get(0));
        ((ObjectNode) trial.get("metadata")).put("name", "trial-" + name);
        if (api.send("POST", SNAPSHOTS + "?dryRun=All", trial).isMissingNode())
            throw new Refusal("This cluster has no VolumeSnapshots. Install the CSI snapshot controller with its CRDs");
    }

    private void awaitCut() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        while (true) {
            List<String> reasons = Check.await(() -> lacking("creationTime", "is not cut"), ERROR_LIMIT);
            if (reasons.isEmpty()) return;
            for (String pvc : spec.pvcs) {
                JsonNode status = api.get(path(pvc)).path("status");
                if (status.has("error") && !status.has("creationTime"))
                    throw new Refusal("The snapshot of " + pvc + " fails: "
                            + status.at("/error/message").asText());
            }
            if (System.nanoTime() - begin > CUT_LIMIT.toNanos())
                throw new Refusal(reasons.get(0) + ". Check that the snapshot controller and the CSI driver run");
        }
    }

    /** Returns a reason for each snapshot whose status lacks a field, or has it as false. */
    private List<String> lacking(String field, String state) throws IOException, InterruptedException {
        List<String> reasons = new ArrayList<>();
        for (String pvc : spec.pvcs) {
            JsonNode status = api.get(path(pvc)).path("status");
            if (status.path(field).asText("false").equals("false"))
                reasons.add(("the snapshot of " + pvc + " " + state + " "
                                + status.at("/error/message").asText())
                        .strip());
        }
        return reasons;
    }

    private boolean isConsistent() throws IOException, InterruptedException {
        for (String pvc : spec.pvcs)
            if (!api.get(path(pvc)).at("/metadata/annotations").has(spec.key)) return false;
        return true;
    }

    /** Deletes the snapshots of a try that has not ended. Returns those that were still there. */
    private List<String> discard() throws IOException, InterruptedException {
        List<String> reasons = new ArrayList<>();
        // This pod may have been cut off, while its successor finished the backup.
        if (isConsistent()) return reasons;
        for (String pvc : spec.pvcs)
            if (!api.send("DELETE", path(pvc), null).isMissingNode())
                reasons.add("the unfinished snapshot of " + pvc + " is deleted");
        return reasons;
    }

    private ObjectNode snapshot(String pvc) {
        ObjectNode snapshot = Json.MAPPER
                .createObjectNode()
                .put("apiVersion", "snapshot.storage.k8s.io/v1")
                .put("kind", "VolumeSnapshot");
        ObjectNode labels = snapshot.putObject("metadata")
                .put("name", pvc + "-" + name)
                .putObject("labels")
                .put(spec.key, name);
        spec.labels.forEach(labels::put);
        ObjectNode fields = snapshot.putObject("spec");
        fields.putObject("source").put("persistentVolumeClaimName", pvc);
        if (spec.snapshotClass != null) fields.put("volumeSnapshotClassName", spec.snapshotClass);
        return snapshot;
    }

    private void annotate(String path, String text) throws IOException, InterruptedException {
        api.send("PATCH", path, Map.of("metadata", Map.of("annotations", Map.of(spec.key, text))));
    }

    private String notes() {
        return "api/v1:configmaps/" + spec.notes;
    }

    private String path(String pvc) {
        return SNAPSHOTS + "/" + pvc + "-" + name;
    }
}
