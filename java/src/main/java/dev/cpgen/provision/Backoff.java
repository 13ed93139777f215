package dev.cpgen.provision;

import dev.cpgen.common.Refusal;
import java.util.concurrent.TimeUnit;

/** Growing pauses until a deadline. */
final class Backoff {
    private static final long LONGEST_MILLIS = 10_000;

    private long deadline;
    private long millis = 500;
    private String said = "";

    Backoff(long seconds) {
        deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    }

    boolean isLate() {
        return System.nanoTime() - deadline > 0;
    }

    /** Moves the deadline by a time in which the run could not look at what it waits for. */
    void postpone(long nanos) {
        deadline += nanos;
    }

    void pause() throws InterruptedException {
        Shutdown.sleep(millis);
        millis = Math.min(2 * millis, LONGEST_MILLIS);
    }

    /** Prints why the run waits, or refuses to go on after the deadline. */
    void waitsFor(String reason) {
        if (isLate()) throw new Refusal(reason);
        if (!reason.equals(said)) System.out.println("Waiting. " + reason);
        said = reason;
    }
}
