package dev.cpgen.provision;

import dev.cpgen.provision.journal.MemoryLog;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Mount;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;

/** One run for one scope: the platform's own sections, or those of a team. */
public final class Job {
    /** Kubernetes needs up to two minutes to update mounted ConfigMaps. */
    private static final int MOUNT_SECONDS = 150;

    private final Mount mount;
    private final Properties client;
    private final Mode mode;

    public Job(Path folder, Properties client, Mode mode) {
        mount = new Mount(folder, folder);
        this.client = client;
        this.mode = mode;
    }

    /**
     * Returns true if all is as wanted, or if other values have replaced those of this Job.
     *
     * @param revision the checksum of the state that the Job was rendered for, or null for the mounted one
     */
    public boolean run(String revision) throws Exception {
        if (mode == Mode.REPORT) System.out.println("This run changes nothing. It reports what differs.");
        Snapshot first = read(revision);
        if (first == null) return true;
        State state = first.state;
        Backoff backoff = new Backoff(state.settings.waitSeconds);
        try (Session session = Session.open(client, state.settings, mode, new MemoryLog(), backoff)) {
            Run run = session.start(state, mount::isUnchanged, System.out::println);
            for (Snapshot now = first; ; backoff.pause()) {
                if (!mount.isUnchanged()) now = read(state.state);
                if (now == null) return true;
                if (session.round(run, now, backoff)) return run.finish();
            }
        }
    }

    /** Waits until the mounted files fit together. Returns null if they are no longer for this Job. */
    private Snapshot read(String revision) throws IOException, InterruptedException {
        for (Backoff backoff = new Backoff(MOUNT_SECONDS); ; backoff.pause()) {
            Snapshot snapshot = mount.read();
            if (snapshot.isRetired()) {
                System.out.println("The values no longer have this Job. It changes nothing, and you can delete it.");
                return null;
            }
            if (revision != null && snapshot.replaces(revision)) {
                System.out.println("Other values were applied after those of this Job. It leaves the rest to them.");
                return null;
            }
            if (snapshot.isComplete()) return snapshot;
            backoff.waitsFor(Snapshot.INCOMPLETE);
        }
    }
}
