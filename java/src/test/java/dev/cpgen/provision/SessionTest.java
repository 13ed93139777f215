package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.Log;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Snapshot;
import java.util.ArrayList;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** A run that waits for brokers, behind another one that has the lock. */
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
}
