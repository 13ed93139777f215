package dev.cpgen.operations;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Doubles a throttle after each minute in which a copy has not gained on its leaders. Writes use up a leader's rate too, so at a
 * fixed rate a busy broker would never get its replicas back.
 */
final class Boost {
    private static final long INTERVAL = Duration.ofMinutes(1).toNanos();
    private static final long LARGEST_FACTOR = 1024;

    private final LongSupplier nanos;
    private long factor = 1;
    private long leastMissing = Long.MAX_VALUE;
    private long lastGain;

    Boost(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The time without a receiver does not count. */
    long factor(long missingBytes, boolean hasReceiver) {
        long now = nanos.getAsLong();
        if (hasReceiver && missingBytes >= leastMissing) {
            if (now - lastGain < INTERVAL) return factor;
            factor = Math.min(2 * factor, LARGEST_FACTOR);
        }
        leastMissing = missingBytes;
        lastGain = now;
        return factor;
    }
}
