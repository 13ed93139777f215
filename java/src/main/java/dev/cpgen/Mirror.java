package dev.cpgen;

import dev.cpgen.common.Client;
import dev.cpgen.common.Refusal;
import dev.cpgen.common.Scrubber;
import dev.cpgen.mirror.Steps;
import dev.cpgen.mirror.Work;
import dev.cpgen.operations.Rollouts;
import dev.cpgen.provision.state.Json;
import java.nio.file.Path;

/** The command line of the pod that measures a mirror, and of the Jobs of a failover. */
public final class Mirror {
    private Mirror() {}

    public static void main(String[] args) {
        Scrubber.guardOutput();
        Main.run(() -> {
            if (args.length != 3) throw new Refusal("Usage: dev.cpgen.Mirror MIRROR-FILE CLIENT-FILE METRICS-PORT");
            Work work = Json.MAPPER.readValue(Path.of(args[0]).toFile(), Work.class);
            Rollouts.await();
            Steps.run(work, Client.read(Path.of(args[1])), Integer.parseInt(args[2]));
            System.out.println("Complete.");
        });
    }
}
