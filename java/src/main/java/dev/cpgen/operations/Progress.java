package dev.cpgen.operations;

import dev.cpgen.balance.Amounts;

/** Prints how far the moves of one plan are, and how long the rest takes. */
final class Progress {
    private static final long EVERY_SECONDS = 10;
    /** A batch that has all its bytes for this long only chases new writes. */
    private static final long STALLED_SECONDS = 120;

    private final long total;
    private final long start = now();
    private long finished;
    private long arrived;
    private long lastGrowth = start;
    private long lastLine = start;

    Progress(long total) {
        this.total = total;
    }

    private static long now() {
        return System.nanoTime() / 1_000_000_000;
    }

    /** Notes the bytes of the current batch that have arrived. */
    void update(long bytes) {
        if (bytes > arrived) lastGrowth = now();
        arrived = bytes;
        if (now() - lastLine < EVERY_SECONDS) return;
        lastLine = now();
        long done = finished + arrived;
        String left = done == 0
                ? ""
                : ", about " + Amounts.time((long) ((double) (total - done) / done * (now() - start))) + " left";
        if (isStalled())
            left = ". The new replicas do not catch up: the throttle must be above the rate at which clients write";
        System.out.println(
                "[" + Amounts.bar(done, total, 20) + "] " + Amounts.bytes(done) + " of " + Amounts.bytes(total) + left);
    }

    boolean isStalled() {
        return now() - lastGrowth >= STALLED_SECONDS;
    }

    void finish(long bytesOfBatch) {
        finished += bytesOfBatch;
        arrived = 0;
        lastGrowth = now();
    }
}
