package dev.cpgen.operations;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.balance.Chart;
import dev.cpgen.balance.Planner;
import dev.cpgen.common.Refusal;
import dev.cpgen.placement.Survey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;

/** The kinds of operations. Each returns when its condition holds, and can be started again at any time. */
public final class Operations {
    private Operations() {}

    public static void run(Operation operation, Properties client, LongSupplier throttle)
            throws IOException, InterruptedException {
        if (operation.format != Operation.FORMAT)
            throw new Refusal(
                    "This jar reads format " + Operation.FORMAT + ", and the operation has format " + operation.format);
        switch (operation.kind) {
            case "idle":
                Check.await(Idle.of(operation));
                break;
            case "migration":
                Check.await(Migration.of(operation, client));
                break;
            case "backup":
                new Backup(
                                Kubernetes.connect(),
                                operation.backup,
                                System.getenv("CPGEN_JOB"),
                                () -> awaitHealth(operation, client))
                        .run();
                break;
            case "quorum-upgrade":
            case "quorum-members":
            case "metadata-version":
                onControllers(operation, client);
                break;
            default:
                onBrokers(operation, client, throttle);
        }
    }

    /** Returns the {@link Identity}. Each round has a new client, because all brokers may have new addresses. */
    private static ObjectNode awaitHealth(Operation operation, Properties client) throws InterruptedException {
        Properties own = new Properties();
        own.putAll(client);
        own.putIfAbsent("default.api.timeout.ms", "10000");
        own.putIfAbsent("request.timeout.ms", "5000");
        ObjectNode[] identity = new ObjectNode[1];
        Check.insist(() -> {
            Admin admin = Admin.create(own);
            try {
                List<String> reasons = new Health(admin, operation).reasons();
                if (reasons.isEmpty()) identity[0] = Identity.of(admin);
                return reasons;
            } finally {
                admin.close(Duration.ZERO);
            }
        });
        return identity[0];
    }

    /** The credentials for controllers are those properties of `client` that have a prefix. */
    static Admin toControllers(Operation operation, Properties client) {
        String prefix = "controllers.";
        Properties own = new Properties();
        for (String name : client.stringPropertyNames())
            if (name.startsWith(prefix)) own.put(name.substring(prefix.length()), client.get(name));
        own.put("bootstrap.controllers", String.join(",", operation.controllers.values()));
        return Admin.create(own);
    }

    private static void onControllers(Operation operation, Properties client) throws InterruptedException {
        // A new client for each round: the names of pods resolve only while these exist.
        Check.await(() -> {
            Admin admin = toControllers(operation, client);
            try {
                Features features = new Features(admin, operation);
                if (operation.kind.equals("quorum-upgrade")) return features.makeQuorumDynamic();
                Set<Integer> wanted = operation.controllers.keySet();
                List<String> reasons = operation.kind.equals("quorum-members")
                        ? new Voters(admin, wanted, Voters::isGone).reasons()
                        : features.raiseToNewest();
                return reasons.isEmpty() ? Registrations.of(admin, wanted).reasons() : reasons;
            } finally {
                admin.close(Duration.ZERO);
            }
        });
    }

    private static void onBrokers(Operation operation, Properties client, LongSupplier throttle)
            throws InterruptedException {
        Admin[] connected = new Admin[1];
        Check.insist(() -> {
            connected[0] = Admin.create(client);
            return List.of();
        });
        Admin admin = connected[0];
        switch (operation.kind) {
            case "health":
                Check.await(new Health(admin, operation));
                break;
            case "compare":
                Check.await(new Health(admin, operation));
                Check.await(new Takeover(admin, operation.takeover, operation.accepted));
                break;
            case "dry-run":
                Check.await(() -> {
                    List<String> absent = Health.absent(admin, operation.brokers);
                    if (!absent.isEmpty()) return absent;
                    Mover.checkAlone(admin);
                    System.out.println(Chart.of(
                            Planner.plan(Survey.read(admin, Survey.topics(admin)), operation.goal),
                            throttle.getAsLong()));
                    return List.of();
                });
                break;
            case "replicas":
                new Replication(admin, operation).run(client, throttle);
                break;
            case "refill":
                try (Scaling scaling = new Scaling(admin, client, operation, throttle)) {
                    scaling.refill(throttle);
                }
                break;
            case "move":
            case "release":
            case "cancel":
                try (Scaling scaling = new Scaling(admin, client, operation, throttle)) {
                    if (operation.kind.equals("move")) scaling.move();
                    else if (operation.kind.equals("release")) scaling.release();
                    else scaling.cancel();
                }
                break;
            default:
                throw new Refusal("There is no operation `" + operation.kind + "`");
        }
    }
}
