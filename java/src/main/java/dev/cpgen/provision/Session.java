package dev.cpgen.provision;

import dev.cpgen.common.Refusal;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.journal.Aborted;
import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.KafkaLog;
import dev.cpgen.provision.journal.Log;
import dev.cpgen.provision.kind.Kinds;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Printer;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Settings;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.TimeoutException;

/** A connection to Kafka and to the record, in which runs take turns with those of other pods. */
final class Session implements AutoCloseable {
    private static final long QUEUE_MILLIS = 200;
    /** The section of the record that has, for each team, the checksum of the values whose run has ended last. */
    private static final String ENDED_RUNS = "ended-runs";

    private final Admin admin;
    private final Properties client;
    private final Mode mode;
    private final Log log;
    private final Journal journal;

    Session(Admin admin, Properties client, Mode mode, Log log) {
        this.admin = admin;
        this.client = client;
        this.mode = mode;
        this.log = log;
        journal = new Journal(log);
    }

    /** Waits until Kafka answers. `fallback` serves if the record cannot be stored there. */
    static Session open(Properties client, Settings settings, Mode mode, Log fallback, Backoff backoff)
            throws InterruptedException {
        while (true) {
            Admin admin = null;
            try {
                admin = Admin.create(client);
                int brokers = admin.describeCluster().nodes().get().size();
                Optional<Log> stored = KafkaLog.open(
                        admin,
                        client,
                        settings.record,
                        brokers,
                        !mode.isReadOnly(),
                        reason -> warnOfNoRecord(settings, reason));
                Session session = new Session(admin, client, mode, stored.orElse(fallback));
                if (stored.isPresent()) session.journal.startHeartbeat(settings.record.leaseSeconds);
                return session;
            } catch (ExecutionException | KafkaException error) {
                if (admin != null) admin.close(Duration.ZERO);
                Throwable cause = error.getCause() == null ? error : error.getCause();
                if (cause instanceof AuthenticationException)
                    throw new Refusal("Kafka refuses the login of this Job: " + Trouble.advice(cause));
                // Every install begins with these three, so only the last try advises anything.
                boolean hasNoAddress = String.valueOf(cause.getMessage()).startsWith("No resolvable bootstrap");
                String reason = Trouble.advice(cause);
                if (!backoff.isLate() && cause instanceof TimeoutException) reason = "no broker answers yet.";
                if (!backoff.isLate() && cause instanceof InvalidReplicationFactorException)
                    reason = "not all brokers run yet.";
                if (hasNoAddress)
                    reason = backoff.isLate()
                            ? "its name does not resolve. Check the name, and DNS."
                            : "its name does not resolve yet.";
                backoff.waitsFor("Kafka at " + client.getProperty("bootstrap.servers") + " is not ready: " + reason);
                backoff.pause();
            }
        }
    }

    private static void warnOfNoRecord(Settings settings, String reason) {
        System.out.println("WARNING: there is no record, so only `state: absent` deletes, and every Job repairs drift."
                + " Allow Create, Read and Write on topic " + settings.record.topic
                + ", or set provisioning.recordTopic. " + reason);
    }

    Admin admin() {
        return admin;
    }

    boolean hasRecord() {
        return log.isDurable();
    }

    /** Prepares a run. It stops before its next change once `isCurrent` is false. */
    Run start(State state, BooleanSupplier isCurrent, Printer printer) {
        Runnable guard = () -> {
            if (Shutdown.isRequested()) throw new Aborted("This pod stops.");
            if (!isCurrent.getAsBoolean()) throw new Aborted("The values have changed.");
        };
        Run run = new Run(state, journal, mode, guard, printer);
        Kinds.addAll(run, state, admin, client);
        return run;
    }

    /** Runs a round under the lock. The turns of other runs are no part of its wait. Returns true if the run has ended. */
    boolean round(Run run, Snapshot snapshot, Backoff backoff) throws Exception {
        long queued = System.nanoTime();
        try {
            return locked(() -> {
                backoff.postpone(System.nanoTime() - queued);
                boolean hasEnded = run.round(snapshot, backoff.isLate());
                if (hasEnded && !mode.isReadOnly()) recordEnd(snapshot.state);
                return hasEnded;
            });
        } catch (Aborted aborted) {
            backoff.waitsFor(aborted.getMessage());
            return false;
        }
    }

    private void recordEnd(State state) {
        Applied entry = new Applied();
        entry.checksum = state.state;
        journal.write(ENDED_RUNS, Map.of(state.settings.team, entry));
    }

    /** Waits until a run has ended for each of these values. Returns false if that takes longer than `longest`. */
    boolean awaitRuns(Collection<Snapshot> snapshots, Duration longest) throws InterruptedException {
        long deadline = System.nanoTime() + longest.toNanos();
        while (true) {
            journal.refresh();
            if (snapshots.stream().allMatch(snapshot -> snapshot.isRetired() || hasEnded(snapshot.state))) return true;
            if (System.nanoTime() - deadline >= 0) return false;
            Shutdown.sleep(QUEUE_MILLIS);
        }
    }

    private boolean hasEnded(State state) {
        Applied entry = journal.get(ENDED_RUNS, state.settings.team);
        return entry != null && state.state.equals(entry.checksum);
    }

    /** Records which scopes the values have, so that runs with older values stop. */
    void announce(Snapshot snapshot) throws Exception {
        locked(() -> journal.admit(snapshot));
    }

    private boolean locked(Callable<Boolean> action) throws Exception {
        if (mode.isReadOnly()) {
            journal.refresh();
            return action.call();
        }
        try {
            for (int tries = 1; !journal.tryLock(); tries++) {
                if (tries * QUEUE_MILLIS == 10_000) System.out.println("Waiting. Another run has the lock.");
                Shutdown.sleep(QUEUE_MILLIS);
            }
            return action.call();
        } finally {
            journal.unlock();
        }
    }

    @Override
    public void close() {
        journal.close();
        admin.close(Duration.ZERO);
    }
}
