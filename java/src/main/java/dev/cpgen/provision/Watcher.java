package dev.cpgen.provision;

import dev.cpgen.common.Refusal;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.journal.Aborted;
import dev.cpgen.provision.journal.Log;
import dev.cpgen.provision.journal.MemoryLog;
import dev.cpgen.provision.kind.Restarts;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Printer;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Mount;
import dev.cpgen.provision.state.Settings;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.User;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Applies what starts no Job: a revert to values whose Job still exists, and a new password in a Secret. It applies
 * when it starts, when a mounted file changes, and again after a failure. Further threads run {@link Restarts} and the
 * {@link Inspector}, because an apply can wait for minutes.
 */
public final class Watcher {
    private static final long POLL_MILLIS = 2_000;
    private static final int RETRY_SECONDS = 180;

    private final Path folder;
    private final Properties client;
    private final Path ready;
    private final Log fallback = new MemoryLog();
    private final List<Mount> mounts = new ArrayList<>();
    private final Map<String, Long> secrets = new HashMap<>();
    private final Restarts restarts = new Restarts(System.out::println);
    private boolean isFirst = true;

    /** Watches `folder`, which has a subfolder for each scope. `ready` exists while all is applied. */
    public Watcher(Path folder, Properties client, Path ready) {
        this.folder = folder;
        this.client = client;
        this.ready = ready;
    }

    public void run() throws Exception {
        // Names with a dot are the kubelet's.
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "[!.]*")) {
            for (Path scope : all) if (Files.isDirectory(scope)) mounts.add(new Mount(scope, folder));
        }
        if (mounts.isEmpty()) throw new Refusal(folder + " has no state. Apply all manifests of the platform again");
        Inspector inspector = new Inspector(client, ready.toAbsolutePath().getParent());
        for (Runnable task : List.<Runnable>of(this::restartConnectors, inspector::run)) {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
        }
        while (true) {
            Files.deleteIfExists(ready);
            inspector.follow(List.of());
            Map<Snapshot, Mount> snapshots = read();
            boolean isApplied = apply(snapshots);
            if (isApplied) {
                inspector.follow(List.copyOf(snapshots.keySet()));
                Files.createFile(ready);
            }
            System.out.println(isApplied ? "The values are applied." : "The values are not applied yet.");
            Backoff retry = new Backoff(RETRY_SECONDS);
            while (isUnchanged() && (isApplied || !retry.isLate())) Shutdown.sleep(POLL_MILLIS);
        }
    }

    private void restartConnectors() {
        try {
            while (true) {
                Shutdown.sleep(Restarts.PERIOD.toMillis());
                restarts.check(Duration.ofNanos(System.nanoTime()));
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<Snapshot, Mount> read() throws IOException {
        Map<Snapshot, Mount> snapshots = new LinkedHashMap<>();
        List<State> current = new ArrayList<>();
        secrets.clear();
        for (Mount mount : mounts) {
            Snapshot snapshot = mount.read();
            snapshots.put(snapshot, mount);
            if (snapshot.isComplete()) current.add(snapshot.state);
            for (User user : snapshot.state.users.values())
                for (String file : user.secretFiles()) secrets.put(file, Mount.writtenAt(Path.of(file)));
        }
        restarts.follow(current);
        return snapshots;
    }

    private boolean isUnchanged() {
        return mounts.stream().allMatch(Mount::isUnchanged)
                && secrets.keySet().stream().allMatch(file -> secrets.get(file) == Mount.writtenAt(Path.of(file)));
    }

    private boolean apply(Map<Snapshot, Mount> snapshots) throws Exception {
        Snapshot any = snapshots.keySet().iterator().next();
        Settings settings = any.state.settings;
        Backoff backoff = new Backoff(settings.waitSeconds);
        try (Session session = Session.open(client, settings, Mode.WATCH, fallback, backoff)) {
            session.announce(any);
            // Jobs go first, so that a team finds its changes in its own log. Without a record, only their own files
            // stop older Jobs, and the watcher must come after them.
            Duration headStart = Duration.ofSeconds(session.hasRecord() ? settings.headStartSeconds : RETRY_SECONDS);
            if (isFirst && !session.awaitRuns(snapshots.keySet(), headStart))
                System.out.println("No Job is known to have applied all of these values, so the watcher applies them.");
            isFirst = false;
            boolean isComplete = true;
            Map<Run, Snapshot> runs = new LinkedHashMap<>();
            for (Snapshot snapshot : snapshots.keySet()) {
                String team = snapshot.state.settings.team;
                Printer printer = line -> System.out.println(team.isEmpty() ? line : "[" + team + "] " + line);
                if (snapshot.isRetired()) continue;
                if (snapshot.isComplete()) {
                    runs.put(session.start(snapshot.state, snapshots.get(snapshot)::isUnchanged, printer), snapshot);
                } else {
                    printer.print(Snapshot.INCOMPLETE);
                    isComplete = false;
                }
            }
            return finish(session, runs, new Backoff(settings.waitSeconds)) && isComplete;
        } catch (Aborted aborted) {
            System.out.println(aborted.getMessage());
            return false;
        }
    }

    /** Gives each run a round in turn, so that one that waits holds up no other. Returns true if all succeed. */
    private boolean finish(Session session, Map<Run, Snapshot> runs, Backoff backoff) throws Exception {
        boolean isApplied = true;
        for (; isUnchanged(); backoff.pause()) {
            for (Run run : List.copyOf(runs.keySet())) {
                try {
                    if (!session.round(run, runs.get(run), backoff)) continue;
                    isApplied &= run.finish();
                } catch (Refusal refusal) {
                    System.out.println("FAILED: " + Trouble.advice(refusal));
                    isApplied = false;
                }
                runs.remove(run);
            }
            if (runs.isEmpty()) return isApplied;
        }
        return false;
    }
}
