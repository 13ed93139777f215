package dev.cpgen.mirror;

import dev.cpgen.provision.Shutdown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Reads partitions on two clusters, several at once. It prints a line while bytes move, and none while nothing does. */
final class Readers<T> {
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    /** Readers mostly wait for the network. Each gets 80 MiB of the heap, for its fetches and keys. */
    private static final int THREADS = (int) Math.max(2, Math.min(12, HEAP / (80 << 20)));
    /** The most keys that one reader may hold. */
    static final long KEYS = HEAP / 2 / THREADS / KeyComparison.BYTES_OF_KEY;

    static final Duration PERIOD = Duration.ofSeconds(15);

    interface Reading<T> {
        T of(TopicPartition partition, Log originals, Log copies);
    }

    private final Side original;
    private final Side copy;
    private final Duration period;
    private final Map<TopicPartition, T> results = new ConcurrentHashMap<>();
    private final LongAdder bytes = new LongAdder();

    Readers(Side original, Side copy, Duration period) {
        this.original = original;
        this.copy = copy;
        this.period = period;
    }

    /** Returns the result for each partition. After an error, the next call goes on with those that have none. */
    Map<TopicPartition, T> read(Collection<TopicPartition> partitions, Reading<T> reading)
            throws ExecutionException, InterruptedException {
        Queue<TopicPartition> open = new ConcurrentLinkedQueue<>();
        partitions.stream().filter(one -> !results.containsKey(one)).forEach(open::add);
        ExecutorService pool = Executors.newFixedThreadPool(THREADS);
        List<Future<?>> threads = new ArrayList<>();
        for (int left = Math.min(THREADS, open.size()); left > 0; left--)
            threads.add(pool.submit(() -> work(open, reading)));
        pool.shutdown();
        try {
            awaitAll(pool, partitions.size());
        } finally {
            pool.shutdownNow();
        }
        for (Future<?> thread : threads) {
            try {
                thread.get();
            } catch (ExecutionException error) {
                // Only an error of Kafka may pass by itself.
                if (error.getCause() instanceof KafkaException) throw error;
                throw new IllegalStateException(error.getCause());
            }
        }
        return results;
    }

    private void work(Queue<TopicPartition> open, Reading<T> reading) {
        try (Records originals = original.bulkReader();
                Records copies = copy.bulkReader()) {
            for (TopicPartition one = open.poll(); one != null; one = open.poll())
                results.put(one, reading.of(one, Log.of(originals, one, bytes), Log.of(copies, one, bytes)));
        } finally {
            // After an error, each further partition could take a timeout.
            open.clear();
        }
    }

    private void awaitAll(ExecutorService pool, int total) throws InterruptedException {
        long printed = System.nanoTime();
        long moved = bytes.sum() + results.size();
        while (!pool.awaitTermination(Math.min(200, period.toMillis()), TimeUnit.MILLISECONDS)) {
            Shutdown.sleep(0);
            if (System.nanoTime() - printed < period.toNanos() || moved == bytes.sum() + results.size()) continue;
            printed = System.nanoTime();
            moved = bytes.sum() + results.size();
            System.out.println(
                    "Compared " + results.size() + " of " + total + " partitions, and read " + bytes.sum() + " bytes.");
        }
    }
}
