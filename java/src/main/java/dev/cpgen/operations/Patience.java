package dev.cpgen.operations;

import dev.cpgen.common.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Ends a Job that makes no progress. Jobs that stop pods, move replicas or empty topics have no deadline, because Kubernetes
 * would kill them before they have restored service.
 */
final class Patience {
    static final Duration USUAL = Duration.ofMinutes(30);
    /** A longer round of a check has done work, such as moving a batch. */
    private static final long LONGEST_ROUND = Duration.ofMinutes(2).toNanos();

    private final Duration limit;
    private final LongSupplier nanos;
    private List<String> last = List.of();
    private long lastRound;
    private long waited;

    Patience(Duration limit, LongSupplier nanos) {
        this.limit = limit;
        this.nanos = nanos;
    }

    /** Notes why a round has not passed. Refuses to go on if the reasons have been the same for the whole limit. */
    void note(List<String> reasons) {
        long now = nanos.getAsLong();
        waited = reasons.equals(last) ? waited + Math.min(now - lastRound, LONGEST_ROUND) : 0;
        last = List.copyOf(reasons);
        lastRound = now;
        if (waited >= limit.toNanos())
            throw new Refusal("No progress for " + limit.toMinutes() + " minutes: "
                    + String.join(", ", reasons.subList(0, Math.min(reasons.size(), Check.SHOWN)))
                    + ". Solve that, and run the stage again");
    }
}
