package dev.cpgen.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.Shutdown;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Stops and starts the StatefulSets of a platform. */
final class Downtime {
    static final String OTHER_VALUES = ". Plan with the values that the platform has";

    private static final Duration STOP_LIMIT = Duration.ofMinutes(15);
    private static final String SETS = "apis/apps/v1:statefulsets/";
    /** The time for the kubelets to fetch a ConfigMap, and then the time for all of them to start their preStop hooks. */
    private static final Duration NOTICE = Duration.ofSeconds(8);

    /** One StatefulSet. */
    public static final class Workload {
        public String name;
        public int replicas;
        /** The ConfigMap that its hooks read, or null. */
        public String liveFiles;
    }

    private final Kubernetes.Api api;
    private final List<List<Workload>> waves;
    private final List<Workload> all = new ArrayList<>();
    private final Map<String, Long> generations = new HashMap<>();

    Downtime(Kubernetes.Api api, List<List<Workload>> waves) {
        this.api = api;
        this.waves = waves;
        waves.forEach(all::addAll);
    }

    /** Refuses unless all StatefulSets can stop without a loss. Returns the names of their PVCs. */
    Set<String> survey() throws IOException, InterruptedException {
        Set<String> pvcs = new TreeSet<>();
        for (Workload set : all)
            for (JsonNode claim : stoppable(set).path("volumeClaimTemplates"))
                for (int at = 0; at < set.replicas; at++)
                    pvcs.add(claim.at("/metadata/name").asText() + "-" + set.name + "-" + at);
        return pvcs;
    }

    /** Returns the live spec of a StatefulSet that keeps its PVCs at 0 replicas, and that gets all its pods back. */
    private JsonNode stoppable(Workload set) throws IOException, InterruptedException {
        JsonNode spec = api.get(SETS + set.name).path("spec");
        if (spec.path("replicas").asInt() != set.replicas)
            throw new Refusal("StatefulSet " + set.name + " has "
                    + spec.path("replicas").asInt() + " replicas, and the plan expects " + set.replicas + OTHER_VALUES);
        if (spec.at("/persistentVolumeClaimRetentionPolicy/whenScaled").asText().equals("Delete"))
            throw new Refusal("StatefulSet " + set.name
                    + " has `whenScaled: Delete`, so stopping its pods would delete their PVCs."
                    + " Set its persistentVolumeClaimRetentionPolicy to Retain");
        return spec;
    }

    /** Tells the pods of a wave that all of them will stop. A changed pod makes its kubelet fetch the ConfigMap at once. */
    private void announce(List<Workload> wave, String key, String backup) throws IOException, InterruptedException {
        Instant stop = Instant.now().plus(NOTICE.multipliedBy(2));
        for (Workload set : wave) {
            flag(set, stop);
            for (int at = 0; at < set.replicas; at++)
                api.send("PATCH", pod(set, at), Map.of("metadata", Map.of("annotations", Map.of(key, backup))));
        }
        Shutdown.sleep(NOTICE.toMillis());
    }

    void stop(String key, String backup) throws IOException, InterruptedException {
        for (List<Workload> wave : waves) {
            if (wave.stream().anyMatch(set -> set.liveFiles != null)) announce(wave, key, backup);
            for (Workload set : wave) {
                // Minutes may have passed since the survey.
                stoppable(set);
                scale(set, 0);
                generations.put(set.name, generation(set));
            }
            Check gone = () -> {
                checkStopped();
                List<String> reasons = new ArrayList<>();
                for (Workload set : wave)
                    for (int at = 0; at < set.replicas; at++)
                        if (!api.get(pod(set, at)).isMissingNode())
                            reasons.add("pod " + set.name + "-" + at + " stops");
                return reasons;
            };
            if (!Check.await(gone, STOP_LIMIT).isEmpty()) throw new Refusal("The pods do not stop");
        }
    }

    /** Refuses to go on if pods may have started since {@link #stop}. */
    void checkStopped() throws IOException, InterruptedException {
        for (Workload set : all)
            if (generations.containsKey(set.name) && generations.get(set.name) != generation(set))
                throw new Refusal(
                        "Something has changed StatefulSet " + set.name + " during the backup. Pause what syncs it");
    }

    /**
     * Returns why not all StatefulSets have their replicas back. One that fails does not keep the others down. One that has pods keeps
     * their number, whatever the plan expects.
     */
    List<String> start() throws InterruptedException {
        List<String> reasons = new ArrayList<>();
        for (Workload set : all) {
            try {
                if (api.get(SETS + set.name).at("/spec/replicas").asInt(-1) == 0) scale(set, set.replicas);
                flag(set, null);
            } catch (IOException error) {
                reasons.add(error.getMessage());
            }
        }
        return reasons;
    }

    private void scale(Workload set, int replicas) throws IOException, InterruptedException {
        if (api.send("PATCH", SETS + set.name + "/scale", Map.of("spec", Map.of("replicas", replicas)))
                .isMissingNode()) throw new IOException("there is no StatefulSet " + set.name);
    }

    /** Writes the files that stopping.sh reads, or removes them if {@code stop} is null. */
    private void flag(Workload set, Instant stop) throws IOException, InterruptedException {
        ObjectNode patch = Json.MAPPER.createObjectNode();
        patch.putObject("data")
                .put("stop-at", stop == null ? null : Long.toString(stop.getEpochSecond()))
                .put(
                        "stop-until",
                        stop == null
                                ? null
                                : Long.toString(stop.plus(STOP_LIMIT).getEpochSecond()));
        if (set.liveFiles != null) api.send("PATCH", "api/v1:configmaps/" + set.liveFiles, patch);
    }

    private long generation(Workload set) throws IOException, InterruptedException {
        return api.get(SETS + set.name).at("/metadata/generation").asLong();
    }

    private static String pod(Workload set, int ordinal) {
        return "api/v1:pods/" + set.name + "-" + ordinal;
    }
}
