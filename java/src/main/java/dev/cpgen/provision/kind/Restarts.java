package dev.cpgen.provision.kind;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.run.Printer;
import dev.cpgen.provision.state.State;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Restarts the failed connectors and tasks that have `restartOnFailure`.
 *
 * <p>The first restart comes at once. Each one doubles the pause before the next, up to {@link #LONGEST_PAUSE}. A connector
 * that is seen working that long after its last restart begins anew. One that is paused or stopped is left alone. A restart
 * changes nothing that is stored, so it needs neither the lock nor the record.
 */
public final class Restarts {
    /** The time between two checks, and the first pause. */
    public static final Duration PERIOD = Duration.ofSeconds(10);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    private final Printer printer;
    private final Map<String, Connect> servers = new HashMap<>();
    private final Map<String, Set<String>> namesByCluster = new TreeMap<>();
    private final Map<String, Restart> lastRestarts = new HashMap<>();
    /** By cluster, so that an outage is printed once. */
    private final Map<String, String> lastErrors = new HashMap<>();

    private static final class Restart {
        final Duration time;
        final Duration pause;

        Restart(Duration time, Restart previous) {
            this.time = time;
            Duration doubled = previous == null ? PERIOD : previous.pause.multipliedBy(2);
            pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
        }

        boolean isOlderThan(Duration age, Duration now) {
            return now.minus(time).compareTo(age) >= 0;
        }
    }

    public Restarts(Printer printer) {
        this.printer = printer;
    }

    /** Follows the connectors of these states from now on. */
    public synchronized void follow(Collection<State> states) {
        namesByCluster.clear();
        for (State state : states) {
            servers.putAll(Connect.clusters(state.connect));
            state.connectors.forEach((name, connector) -> {
                if (Boolean.TRUE.equals(connector.restartOnFailure) && connector.state.equals("running"))
                    namesByCluster
                            .computeIfAbsent(connector.server, none -> new TreeSet<>())
                            .add(name);
            });
        }
    }

    /** Looks at each connector once. `now` comes from a clock that never jumps. */
    public void check(Duration now) throws InterruptedException {
        Map<String, Set<String>> followed;
        Map<String, Connect> clusters;
        // A Connect that hangs must not hold up `follow`.
        synchronized (this) {
            followed = new TreeMap<>(namesByCluster);
            clusters = Map.copyOf(servers);
        }
        for (String cluster : followed.keySet()) {
            try {
                JsonNode all = clusters.get(cluster).all();
                for (String name : followed.get(cluster))
                    check(clusters.get(cluster), name, all.path(name).path("status"), now);
                lastErrors.remove(cluster);
            } catch (IOException | Refusal error) {
                String advice = Trouble.advice(error);
                if (!advice.equals(lastErrors.put(cluster, advice)))
                    printer.print("Restarts of connectors wait: " + advice);
            }
        }
    }

    private void check(Connect server, String name, JsonNode status, Duration now)
            throws IOException, InterruptedException {
        if (!Set.of("running", "failed").contains(Connect.state(status))) return;
        String failure = Connect.failure(status);
        Restart last = lastRestarts.get(name);
        if (failure.isEmpty()) {
            if (last != null && last.isOlderThan(LONGEST_PAUSE, now)) lastRestarts.remove(name);
        } else if (last == null || last.isOlderThan(last.pause, now)) {
            lastRestarts.put(name, new Restart(now, last));
            server.restartFailed(name);
            printer.print("connector " + name + ": restarted, because " + failure);
        }
    }
}
