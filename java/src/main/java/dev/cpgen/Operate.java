package dev.cpgen;

import dev.cpgen.balance.Chart;
import dev.cpgen.balance.Plan;
import dev.cpgen.balance.Planner;
import dev.cpgen.balance.SnapshotCheck;
import dev.cpgen.common.Client;
import dev.cpgen.common.Refusal;
import dev.cpgen.common.Scrubber;
import dev.cpgen.operations.Operation;
import dev.cpgen.operations.Operations;
import dev.cpgen.operations.Rollouts;
import dev.cpgen.placement.Goal;
import dev.cpgen.placement.Snapshot;
import dev.cpgen.placement.Survey;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;

/** The command line of the Jobs in plans, and of the planner alone. */
public final class Operate {
    private static final long USUAL_THROTTLE = 50 << 20;
    private static final String USAGE = "Usage: dev.cpgen.Operate run OPERATION-FILE CLIENT-FILE THROTTLE-FILE"
            + " | snapshot CLIENT-FILE | plan SNAPSHOT-FILE [LEAVING-BROKER...]";

    private Operate() {}

    public static void main(String[] args) {
        Main.run(() -> {
            String verb = args.length == 0 ? "" : args[0];
            if (verb.equals("run") && args.length == 4) run(Path.of(args[1]), Path.of(args[2]), Path.of(args[3]));
            else if (verb.equals("snapshot") && args.length == 2) snapshot(Path.of(args[1]));
            else if (verb.equals("plan") && args.length >= 2) plan(args);
            else throw new Refusal(USAGE);
        });
    }

    private static void run(Path file, Path client, Path throttle) throws IOException, InterruptedException {
        Scrubber.guardOutput();
        Operation operation = Json.MAPPER.readValue(file.toFile(), Operation.class);
        Rollouts.await();
        Operations.run(operation, Client.read(client), new ThrottleFile(throttle));
        System.out.println("Complete.");
    }

    private static void snapshot(Path client) throws IOException, ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Client.read(client))) {
            System.out.println(Json.text(Survey.read(admin, Survey.topics(admin))));
        }
    }

    private static void plan(String[] args) throws IOException {
        Snapshot snapshot = Json.MAPPER.readValue(Path.of(args[1]).toFile(), Snapshot.class);
        SnapshotCheck.of(snapshot);
        Goal goal = new Goal();
        for (int at = 2; at < args.length; at++) {
            if (!args[at].matches("\\d{1,9}")) throw new Refusal(USAGE);
            goal.leaving.add(Integer.valueOf(args[at]));
        }
        Plan plan = Planner.plan(snapshot, goal);
        plan.moves().forEach(move -> System.out.println(move.from + " -> " + move.replicas()));
        System.out.println(Chart.of(plan, USUAL_THROTTLE));
    }

    /** Reads the throttle each time, so that a change of the ConfigMap reaches a running Job. */
    private static final class ThrottleFile implements LongSupplier {
        private final Path file;
        private long rate;

        ThrottleFile(Path file) {
            this.file = file;
        }

        @Override
        public long getAsLong() {
            long before = rate;
            try {
                long read = Long.parseLong(Files.readString(file).strip());
                if (read > 0) rate = read;
            } catch (IOException | NumberFormatException error) {
                // The last good value stays.
            }
            if (rate == 0) throw new Refusal(file + " must hold the throttle, as a number of bytes per second");
            if (before != 0 && before != rate) System.out.println("The throttle is now " + rate + " bytes per second.");
            return rate;
        }
    }
}
