package dev.cpgen.mirror;

import dev.cpgen.operations.Check;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.apache.kafka.common.Uuid;

/** A broker and a Connect worker of any version, as processes that end with this one. */
final class Site {
    static final Duration QUIET = Duration.ofSeconds(2);

    final String name;
    final String address;
    final Side side;
    final Rendered mirror;

    private final String classPath;

    Site(String name, String classPath) throws Exception {
        this.name = name;
        this.classPath = classPath;
        address = "127.0.0.1:" + Ports.reserve();
        String controller = "127.0.0.1:" + Ports.reserve();
        String rest = "http://127.0.0.1:" + Ports.reserve();
        Files.writeString(Path.of(name + "-broker.properties"), """
                node.id=1
                process.roles=broker,controller
                controller.quorum.voters=1@%2$s
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
                advertised.listeners=PLAINTEXT://%1$s
                log.dirs=%3$s-disk
                log.initial.task.delay.ms=0
                log.retention.check.interval.ms=1000
                log.cleaner.backoff.ms=2000
                log.cleaner.dedupe.buffer.size=2000000
                auto.create.topics.enable=false
                group.initial.rebalance.delay.ms=0
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.num.partitions=1
                transaction.state.log.min.isr=1
                """.formatted(address, controller, name));
        StringBuilder worker = new StringBuilder("""
                bootstrap.servers=%s
                group.id=%s
                listeners=%s
                plugin.discovery=service_load
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=org.apache.kafka.connect.storage.StringConverter
                offset.flush.interval.ms=1000
                offset.storage.partitions=1
                status.storage.partitions=1
                """.formatted(address, name, rest));
        for (String topic : List.of("config", "offset", "status"))
            worker.append("%1$s.storage.topic=connect-%1$s\n%1$s.storage.replication.factor=1\n".formatted(topic));
        Files.writeString(Path.of(name + "-worker.properties"), worker);
        String id = Uuid.randomUuid().toString();
        if (start("kafka.tools.StorageTool", "format", "-t", id, "-c", name + "-broker.properties")
                        .waitFor()
                != 0) throw new IOException(Files.readString(Path.of(name + ".log")));
        start("kafka.Kafka", name + "-broker.properties");
        Properties client = new Properties();
        client.put("bootstrap.servers", address);
        side = new Side(client, "");
        Check serves = () -> side.admin().describeCluster().nodes().get().isEmpty() ? List.of(name) : List.of();
        Steps.refuse(Check.await(serves, Duration.ofMinutes(5)), "The broker does not start");
        start("org.apache.kafka.connect.cli.ConnectDistributed", name + "-worker.properties");
        mirror = new Rendered(name, address, rest);
    }

    private Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "java", "-Xmx500m"));
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(name + ".log")))
                .start();
    }

    /** Takes the stages of a planned failover that follow the drill. */
    void takeOver(Site source) throws Exception {
        Failover failover = new Failover(mirror.work("promote"), source.side, side, QUIET);
        failover.catchUp();
        mirror.steer("stop");
        failover.stop();
        failover.promote();
    }

    /** Runs a program, and ends the process. Stages wait for ever, so it has a deadline. */
    static void exitAfter(Callable<?> program) {
        Thread deadline = new Thread(() -> {
            try {
                Thread.sleep(Duration.ofMinutes(40).toMillis());
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
            Runtime.getRuntime().halt(2);
        });
        deadline.start();
        try {
            program.call();
        } catch (Throwable error) {
            System.out.println("FAILED: " + error + " at " + List.of(error.getStackTrace()));
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
