package dev.cpgen.provision;

import dev.cpgen.provision.consumers.ConsumerGroups;
import dev.cpgen.provision.inspect.Access;
import dev.cpgen.provision.inspect.Brokers;
import dev.cpgen.provision.inspect.Consumers;
import dev.cpgen.provision.inspect.Declared;
import dev.cpgen.provision.inspect.Findings;
import dev.cpgen.provision.inspect.Scopes;
import dev.cpgen.provision.inspect.TopicSettings;
import dev.cpgen.provision.journal.MemoryLog;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Settings;
import dev.cpgen.provision.state.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/**
 * Compares Kafka with the applied values, and publishes what it finds in files for `cpgen status`. It changes nothing.
 *
 * <p>Each turn: wait until the pause is over, the values change, or a reader asks. Inspect. If that has found something new,
 * inspect again, because a broker may have lagged. Publish, unless the values have changed meanwhile. While the watcher
 * applies, every difference may be its own work, so there is no inspection.
 */
final class Inspector {
    private static final String FINDINGS = "cpgen-findings.json";
    private static final String TOPICS = "cpgen-topics.json";
    /** A reader creates this file. It goes when the findings are newer. */
    private static final String REQUEST = "cpgen-inspect-now";
    /** Only the first watcher has it: `COMPONENT=TOPIC ...` for the topics in which components keep their state. */
    private static final String STORES = "CPGEN_STORES";

    private static final String EVERYTHING = "Kafka against the values";
    private static final long POLL_MILLIS = 250;
    private static final long CONFIRM_MILLIS = 2_000;
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(20);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(2);
    /** A pause is so many times as long as the inspection before it, which limits the load of a large platform. */
    private static final int PAUSE_FACTOR = 5;
    /** Groups are sampled during a pause too, after one to two times this. A fixed rhythm could always miss a member. */
    private static final Duration GROUP_PAUSE = Duration.ofSeconds(4);

    private final Properties client = new Properties();
    private final Path folder;
    private final Map<String, Declared> declared = new HashMap<>();
    private final TopicSettings topics;
    private volatile List<Snapshot> applied = List.of();
    private Set<String> published = Set.of();
    private Session session;
    private final ConsumerGroups groups = new ConsumerGroups(() -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()));
    /** When the groups are sampled next, in nanoseconds. Null unless the last inspection has sampled them. */
    private Long groupsDueAt;

    Inspector(Properties ofWatcher, Path folder) {
        this.folder = folder;
        client.putAll(ofWatcher);
        client.put("request.timeout.ms", "10000");
        client.put("default.api.timeout.ms", "15000");
        Map<String, String> stores = new HashMap<>();
        for (String pair : System.getenv().getOrDefault(STORES, "").split(" ", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) stores.put(parts[1], parts[0]);
        }
        topics = new TopicSettings(stores);
    }

    /** Takes the values that are applied, or none while the watcher works. */
    void follow(List<Snapshot> snapshots) {
        applied = snapshots.stream().filter(one -> !one.isRetired()).collect(Collectors.toList());
    }

    void run() {
        try {
            while (true) {
                List<Snapshot> values = applied;
                long begin = System.nanoTime();
                turn(values);
                long pause = Math.min(PAUSE_FACTOR * (System.nanoTime() - begin), LONGEST_PAUSE.toNanos());
                long end = System.nanoTime() + Math.max(pause, SHORTEST_PAUSE.toNanos());
                do {
                    if (groupsDueAt != null && System.nanoTime() - groupsDueAt >= 0)
                        checkGroups(new Findings(), () -> groups.sample(session.admin()));
                    Shutdown.sleep(POLL_MILLIS);
                } while (System.nanoTime() - end < 0 && values.equals(applied) && !isAsked());
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isAsked() {
        return Files.exists(folder.resolve(REQUEST));
    }

    private void turn(List<Snapshot> values) throws InterruptedException {
        boolean wasAsked = isAsked();
        Findings findings = inspect(values, wasAsked);
        if (!published.containsAll(lines(findings).keySet())) {
            Shutdown.sleep(CONFIRM_MILLIS);
            findings = inspect(values, false);
        }
        if (!values.equals(applied)) return;
        Map<String, String> lines = lines(findings);
        for (String identity : lines.keySet())
            if (!published.contains(identity)) System.out.println("Found " + lines.get(identity));
        for (String identity : published)
            if (!lines.containsKey(identity)) System.out.println("No longer found " + identity);
        published = lines.keySet();
        findings.time = Instant.now().getEpochSecond();
        try {
            write(TOPICS, topics.known());
            write(FINDINGS, findings);
            if (wasAsked) Files.deleteIfExists(folder.resolve(REQUEST));
        } catch (IOException error) {
            System.out.println("WARNING: `cpgen status` gets no findings: " + error);
        }
    }

    /** Returns the line for the log by the identity of each finding. */
    private static Map<String, String> lines(Findings findings) {
        Map<String, String> lines = new TreeMap<>();
        for (Findings.Finding finding : findings.found) lines.put(finding.identity(), finding.toString());
        return lines;
    }

    private void write(String name, Object content) throws IOException {
        Path draft = Files.writeString(folder.resolve(name + ".new"), Json.text(content));
        Files.move(draft, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private Findings inspect(List<Snapshot> values, boolean isAsked) throws InterruptedException {
        groupsDueAt = null;
        Findings findings = new Findings();
        if (values.isEmpty()) {
            findings.unchecked.put(EVERYTHING, "the watcher has not applied them yet");
            findings.failed.add(EVERYTHING);
            return findings;
        }
        Settings settings = values.get(0).state.settings;
        findings.repair = settings.repair;
        if (!check(findings, EVERYTHING, () -> compare(values, isAsked, findings))) {
            // The brokers may have other addresses now.
            if (session != null) session.close();
            session = null;
            groups.forget();
            return findings;
        }
        // On an external Kafka, all that the values do not declare is somebody else's.
        if (settings.record == null || settings.record.replicas == null) return findings;
        Admin admin = session.admin();
        boolean isFirst = System.getenv(STORES) != null;
        Scopes scopes = new Scopes(values, isFirst);
        check(findings, "Deny ACLs", () -> Access.denials(admin, scopes, findings));
        check(findings, "quotas", () -> Access.quotas(admin, scopes, findings));
        check(findings, "topic settings", () -> topics.inspect(admin, scopes, findings));
        if (!isFirst) return findings;
        check(findings, "broker settings", () -> Brokers.settings(admin, findings));
        check(findings, "transactions", () -> Brokers.transactions(admin, findings));
        checkGroups(findings, () -> Consumers.inspect(admin, groups, scopes, findings));
        return findings;
    }

    private void checkGroups(Findings findings, Check check) throws InterruptedException {
        long begin = System.nanoTime();
        check(findings, Consumers.CHECK, check);
        long pause = Math.max(PAUSE_FACTOR * (System.nanoTime() - begin), GROUP_PAUSE.toNanos());
        groupsDueAt = System.nanoTime() + ThreadLocalRandom.current().nextLong(pause, 2 * pause);
    }

    private void compare(List<Snapshot> values, boolean isAsked, Findings findings) throws Exception {
        Backoff once = new Backoff(0);
        if (session == null)
            session = Session.open(client, values.get(0).state.settings, Mode.INSPECT, new MemoryLog(), once);
        else session.admin().describeCluster().nodes().get();
        for (Snapshot snapshot : values) {
            Declared own = declared.computeIfAbsent(snapshot.state.settings.team, team -> new Declared());
            int first = findings.found.size();
            session.round(
                    session.start(snapshot.state, () -> true, own.asked(isAsked).into(findings)), snapshot, once);
            findings.attribute(first, snapshot.state.settings.team);
        }
    }

    private interface Check {
        void run() throws Exception;
    }

    /** Returns false if a check has failed. No failure may end this thread. */
    private static boolean check(Findings findings, String name, Check check) throws InterruptedException {
        try {
            check.run();
            return true;
        } catch (InterruptedException stop) {
            throw stop;
        } catch (Exception error) {
            findings.fail(name, error);
            return false;
        }
    }
}
