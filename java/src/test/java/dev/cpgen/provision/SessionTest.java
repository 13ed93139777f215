package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.Log;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** How the runs of several pods take turns. */
final class SessionTest {
    private final FakeKafka kafka = new FakeKafka();
    private final Journal other = new Journal(kafka.log());

    /** Returns a log whose reader sees the other run end when `backoff` is late. */
    private Log lockedUntilLate(Backoff backoff) {
        Log log = kafka.log();
        return new Log() {
            @Override
            public void read(Reader reader) {
                if (backoff.isLate()) other.unlock();
                log.read(reader);
            }

            @Override
            public void append(Map<String, String> records, Reader reader) {
                log.append(records, reader);
            }

            @Override
            public boolean isDurable() {
                return true;
            }

            @Override
            public void close() {}
        };
    }

    @Test
    void theQueueIsNoPartOfTheWait() throws Exception {
        Values values = new Values().topic("a", Map.of());
        kafka.create("a", Map.of());
        values.topics.get("a").replicas = 99;
        Snapshot snapshot = values.mounted(1).get(0);
        assertTrue(other.tryLock());
        Backoff backoff = new Backoff(5);
        Session session = new Session(kafka.admin(), new Properties(), Mode.APPLY, lockedUntilLate(backoff));
        Run run = session.start(snapshot.state, () -> true, new ArrayList<String>()::add);
        assertFalse(session.round(run, snapshot, backoff));
        assertTrue(session.round(run, snapshot, new Backoff(-1)));
        assertFalse(run.finish());
    }

    private void runToItsEnd(Snapshot snapshot, Mode mode) throws Exception {
        Session session = new Session(kafka.admin(), new Properties(), mode, kafka.log());
        Run run = session.start(snapshot.state, () -> true, new ArrayList<String>()::add);
        assertTrue(session.round(run, snapshot, new Backoff(-1)));
    }

    @Test
    void theWatcherWaitsOnlyForTheJobsOfItsValues() throws Exception {
        List<Snapshot> before = new Values().topic("a", Map.of()).mounted(1);
        List<Snapshot> after =
                new Values().topic("a", Map.of()).topic("b", Map.of()).mounted(2);
        Session watcher = new Session(kafka.admin(), new Properties(), Mode.WATCH, kafka.log());
        assertFalse(watcher.awaitRuns(before, Duration.ZERO));
        runToItsEnd(before.get(0), Mode.APPLY);
        assertFalse(watcher.awaitRuns(before, Duration.ZERO), "the teams have Jobs of their own");
        for (Snapshot scope : before) runToItsEnd(scope, Mode.APPLY);
        assertTrue(watcher.awaitRuns(before, Duration.ZERO));
        for (Snapshot scope : after) runToItsEnd(scope, Mode.REPORT);
        assertFalse(watcher.awaitRuns(after, Duration.ZERO));
        for (Snapshot scope : after) runToItsEnd(scope, Mode.APPLY);
        assertTrue(watcher.awaitRuns(after, Duration.ZERO));
        // The first Job does not count for a revert.
        assertFalse(watcher.awaitRuns(before, Duration.ZERO));
    }
}
