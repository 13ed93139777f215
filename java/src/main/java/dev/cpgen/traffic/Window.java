package dev.cpgen.traffic;

import java.util.Arrays;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The samples of one series, by second. */
final class Window implements WindowMBean {
    static final int WINDOW_SECONDS = 60;

    private final TreeMap<Long, Double> samples = new TreeMap<>();
    private final LongSupplier clock;
    private final boolean isCount;
    private final long first;
    private long last;

    Window(LongSupplier clock, boolean isCount) {
        this.clock = clock;
        this.isCount = isCount;
        first = clock.getAsLong();
        last = first;
    }

    synchronized void add(double value) {
        last = clock.getAsLong();
        samples.merge(last, value, Double::sum);
    }

    private synchronized double[] sorted() {
        samples.headMap(clock.getAsLong() - WINDOW_SECONDS, true).clear();
        return samples.values().stream()
                .mapToDouble(Double::doubleValue)
                .sorted()
                .toArray();
    }

    @Override
    public synchronized double getValue() {
        double[] values = sorted();
        if (isCount || values.length == 0) return Arrays.stream(values).sum();
        // The age is that of the last sample, so a delay that is over must not show beside it.
        return Math.min(values[(values.length - 1) / 2], samples.get(last));
    }

    @Override
    public int getSamples() {
        return sorted().length;
    }

    @Override
    public synchronized long getAge() {
        return clock.getAsLong() - last;
    }

    @Override
    public synchronized long getSpan() {
        return last - first;
    }
}
