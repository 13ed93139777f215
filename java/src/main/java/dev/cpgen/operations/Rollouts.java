package dev.cpgen.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The workloads of a stage have rolled out. Argo CD and Flux start the Job of a stage together with its rollouts. */
public final class Rollouts implements Check {
    /** The variable with the workloads, such as `statefulsets/orders-kafka`. The Kustomization of a stage sets it. */
    private static final String WORKLOADS = "CPGEN_ROLLOUTS";
    /** The annotation of these workloads, and the variable with the value that it has in this stage. */
    private static final String MARK = "cpgen.dev/rollout";

    private static final String WANTED_MARK = "CPGEN_ROLLOUT_MARK";
    /** A broker that recovers its logs is not ready for a long time. */
    private static final Duration PATIENCE = Duration.ofHours(2);

    private final Kubernetes.Api api;
    private final List<String> workloads;
    private final String mark;

    Rollouts(Kubernetes.Api api, List<String> workloads, String mark) {
        this.mark = mark;
        this.api = api;
        this.workloads = workloads;
    }

    /** Returns at once if whoever has started the Job has waited before. */
    public static void await() throws IOException, InterruptedException {
        String names = System.getenv(WORKLOADS);
        if (names == null) return;
        Check.insist(
                new Rollouts(Kubernetes.connect(), List.of(names.split(" ")), System.getenv(WANTED_MARK)), PATIENCE);
    }

    @Override
    public List<String> reasons() throws IOException, InterruptedException {
        List<String> reasons = new ArrayList<>();
        for (String name : workloads) {
            String reason = reason(api.get("apis/apps/v1:" + name));
            if (!reason.isEmpty()) reasons.add(name + " " + reason);
        }
        return reasons;
    }

    private String reason(JsonNode workload) {
        if (workload.isMissingNode()) return "does not exist";
        // A sync may create the Job before it changes the workload.
        if (!workload.at("/metadata/annotations").path(MARK).asText().equals(mark))
            return "is not yet that of this stage";
        JsonNode status = workload.path("status");
        if (status.path("observedGeneration").asLong()
                < workload.at("/metadata/generation").asLong()) return "has a change that its controller has not seen";
        int wanted = workload.at("/spec/replicas").asInt(1);
        int all = status.path("replicas").asInt();
        int updated = status.path("updatedReplicas").asInt();
        int available = status.path("availableReplicas").asInt();
        if (all == wanted && updated == wanted && available == wanted) return "";
        return "has " + all + " pods of " + wanted + ": " + updated + " updated, " + available + " available";
    }
}
