package dev.cpgen.traffic;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the last minute of a broker's metrics about clients, for `cpgen status`. Kafka has only totals and rates that fade
 * over minutes, so one look could not tell an error that lasts from one that has ended.
 */
public final class Agent {
    private static final int PAUSE_SECONDS = 5;

    private Agent() {}

    /** A fault here does not stop the broker. */
    public static void premain(String arguments) {
        Thread thread = new Thread(Agent::run, "cpgen-traffic");
        thread.setDaemon(true);
        thread.start();
    }

    private static void run() {
        try {
            // The other agents set up JMX and logging first.
            TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
            Sampler sampler = new Sampler(
                    ManagementFactory.getPlatformMBeanServer(),
                    () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()));
            while (true) {
                sampler.sample();
                TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
            }
        } catch (Exception error) {
            System.err.println("WARNING: `cpgen status` no longer sees what clients get: " + error);
        }
    }
}
