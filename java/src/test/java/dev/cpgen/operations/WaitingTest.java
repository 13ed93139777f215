package dev.cpgen.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.SecretFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WaitingTest {
    private long minutes;
    private final Patience patience =
            new Patience(Patience.USUAL, () -> Duration.ofMinutes(minutes).toNanos());

    private void note(int rounds, int minutesEach, String reason) {
        for (int round = 0; round < rounds; round++) {
            minutes += minutesEach;
            patience.note(List.of(reason));
        }
    }

    @Test
    void aJobStopsAfterHalfAnHourWithTheSameReasons() {
        note(30, 1, "broker 1 is down");
        note(30, 1, "broker 2 is down");
        Refusal refusal = assertThrows(Refusal.class, () -> note(1, 1, "broker 2 is down"));
        assertTrue(refusal.getMessage().startsWith("No progress for 30 minutes: broker 2 is down."));
    }

    @Test
    void aRoundThatWorksForHoursIsNoStall() {
        note(15, 180, "partitions have changed");
        assertThrows(Refusal.class, () -> note(1, 180, "partitions have changed"));
    }

    @Test
    void aCheckThatIsInsistedOnEndsWithARefusal() {
        assertThrows(Refusal.class, () -> Check.insist(() -> List.of("never"), Duration.ZERO));
    }

    private static List<String> rollout(String mark, int seen, int all, int updated, int available) throws Exception {
        Map<String, Object> workload = Map.of(
                "metadata", Map.of("generation", 2, "annotations", Map.of("cpgen.dev/rollout", mark)),
                "spec", Map.of("replicas", 3),
                "status",
                        Map.of(
                                "observedGeneration", seen,
                                "replicas", all,
                                "updatedReplicas", updated,
                                "availableReplicas", available));
        Kubernetes.Api api = (method, path, body) -> path.equals("apis/apps/v1:statefulsets/kafka")
                ? Json.MAPPER.valueToTree(workload)
                : Json.MAPPER.missingNode();
        return new Rollouts(api, List.of("statefulsets/kafka"), "new").reasons();
    }

    @Test
    void aRolloutEndsWhenAllPodsOfThisStageAreAvailable() throws Exception {
        assertEquals(List.of(), rollout("new", 2, 3, 3, 3));
        assertEquals(List.of("statefulsets/kafka is not yet that of this stage"), rollout("old", 2, 3, 3, 3));
        assertEquals(1, rollout("new", 1, 3, 3, 3).size());
        // Between two restarts, all pods are available.
        assertEquals(List.of("statefulsets/kafka has 3 pods of 3: 1 updated, 3 available"), rollout("new", 2, 3, 1, 3));
        assertEquals(1, rollout("new", 2, 3, 3, 2).size());
        assertEquals(1, rollout("new", 2, 4, 3, 3).size());
    }

    @Test
    void aMissingSecretFailsWithItsName() {
        Refusal refusal = assertThrows(Refusal.class, () -> SecretFile.read("/etc/cpgen/logins/typo/password"));
        assertTrue(refusal.getMessage().startsWith("There is no Secret typo with the key password."));
    }
}
