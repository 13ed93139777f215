package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.journal.Aborted;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.Log;
import dev.cpgen.provision.kind.Kinds;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** One run, whose mounted files never change: the worst lag that a kubelet can have. */
final class Pod {
    final Snapshot snapshot;
    final List<String> lines = new ArrayList<>();
    boolean isOutdated;
    private final Journal journal;
    private final Run run;
    private int rounds;

    Pod(FakeKafka kafka, Log log, Snapshot snapshot, Mode mode) {
        this.snapshot = snapshot;
        journal = new Journal(log);
        run = new Run(snapshot.state, journal, mode, () -> {}, lines::add);
        Kinds.addAll(run, snapshot.state, kafka.admin(), new Properties());
    }

    /** Returns true if the run has ended. */
    boolean round() throws Exception {
        while (!journal.tryLock()) journal.tick();
        boolean hasEnded = true;
        try {
            hasEnded = run.round(snapshot, ++rounds > 5);
        } catch (Aborted outdated) {
            isOutdated = true;
        }
        journal.unlock();
        return hasEnded;
    }

    /** Runs to the end, and returns true after a success. */
    boolean finish() throws Exception {
        while (!round()) assertTrue(rounds < 20, lines::toString);
        return !isOutdated && run.finish();
    }
}
