package dev.cpgen.monitor;

import java.util.Arrays;

/** Counts how long something took, as a histogram of Prometheus. */
final class Latencies {
    private static final double[] LIMITS = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 20};

    private final long[] counts = new long[LIMITS.length];
    private long count;
    private double sum;

    synchronized void add(double seconds) {
        for (int at = LIMITS.length - 1; at >= 0 && seconds <= LIMITS[at]; at--) counts[at]++;
        count++;
        sum += seconds;
    }

    synchronized void write(Metric metric, String... labels) {
        String[] all = Arrays.copyOf(labels, labels.length + 2);
        all[labels.length] = "le";
        for (int at = 0; at < LIMITS.length; at++) {
            all[labels.length + 1] = Double.toString(LIMITS[at]);
            metric.add("_bucket", counts[at], all);
        }
        all[labels.length + 1] = "+Inf";
        metric.add("_bucket", count, all).add("_sum", sum, labels).add("_count", count, labels);
    }
}
