package dev.cpgen.monitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cpgen.common.Client;
import dev.cpgen.common.Scrubber;
import dev.cpgen.common.Trouble;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;

/** Serves metrics of consumer groups, and of a probe that writes and reads. */
public final class Monitor {
    private final Properties client;
    private final Groups groups;
    private final Probe probe;
    private Admin admin;
    private volatile boolean isComplete;

    private Monitor(Properties client, List<String> ignored, boolean hasPartitions) {
        this.client = client;
        groups = new Groups(ignored, hasPartitions);
        probe = new Probe(client);
    }

    public static void main(String[] args) throws Exception {
        Path file = null;
        Path login = null;
        int port = 0;
        for (int at = 0; at + 1 < args.length; at += 2) {
            if (args[at].equals("--settings")) file = Path.of(args[at + 1]);
            if (args[at].equals("--client")) login = Path.of(args[at + 1]);
            if (args[at].equals("--port")) port = Integer.parseInt(args[at + 1]);
        }
        if (file == null || login == null || port == 0) {
            System.err.println("Usage: dev.cpgen.Monitor --port PORT --settings FILE --client FILE");
            System.exit(2);
        }
        Scrubber.guardOutput();
        JsonNode settings = new ObjectMapper().readTree(Files.readAllBytes(file));
        Properties client = new Properties();
        // Brokers may all get new addresses while they are away.
        client.put("metadata.recovery.strategy", "rebootstrap");
        client.put("default.api.timeout.ms", "20000");
        client.put("request.timeout.ms", "10000");
        client.putAll(Client.read(login));
        List<String> ignored = new ArrayList<>();
        settings.path("ignoredGroups").forEach(name -> ignored.add(name.asText()));
        Monitor monitor = new Monitor(client, ignored, settings.path("partitions").asBoolean(true));
        MetricsServer.start(port, monitor::write);
        JsonNode topic = settings.path("probe");
        if (topic.isObject())
            monitor.probe(topic.path("topic").asText(), topic.path("replicas").asInt());
        monitor.repeat("Measuring consumer groups", Duration.ofSeconds(30), monitor::measure);
    }

    private void measure() throws Exception {
        boolean isDone = false;
        try {
            // If no broker answers, this says so more clearly than the other requests.
            admin().describeCluster().nodes().get();
            groups.measure(admin());
            isDone = true;
        } finally {
            isComplete = isDone;
        }
    }

    private void probe(String name, int replicas) {
        ProbeTopic topic = new ProbeTopic(name, replicas);
        start(() -> repeat("The topic " + name, Duration.ofSeconds(10), () -> probe.use(topic.reconcile(admin()))));
        start(() -> repeat("Reading from " + name, Duration.ZERO, probe::turn));
    }

    private static void start(Runnable task) {
        new Thread(task).start();
    }

    private synchronized Admin admin() {
        // It cannot be created before the name of the brokers is known.
        if (admin == null) admin = Admin.create(client);
        return admin;
    }

    private interface Task {
        void run() throws Exception;
    }

    /** Repeats a task for ever. Says what is wrong when that changes. */
    private void repeat(String name, Duration pause, Task task) {
        String known = "";
        while (true) {
            String now = "";
            try {
                task.run();
            } catch (Exception error) {
                Throwable cause = error.getCause() == null ? error : error.getCause();
                now = cause.getClass().getName();
                if (!now.equals(known)) System.out.println(name + " fails: " + Trouble.advice(cause));
            }
            if (now.isEmpty() && !known.isEmpty()) System.out.println(name + " works again.");
            known = now;
            try {
                Thread.sleep(now.isEmpty() ? pause.toMillis() : Math.max(pause.toMillis(), 1000));
            } catch (InterruptedException stop) {
                return;
            }
        }
    }

    private void write(Writer page) throws IOException {
        new Metric("kminion_exporter_up", "gauge", "1 if the last round measured all consumer groups")
                .add(isComplete ? 1 : 0)
                .moveTo(page);
        groups.write(page);
        page.write(probe.page());
    }
}
