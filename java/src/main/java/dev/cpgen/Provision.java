package dev.cpgen;

import dev.cpgen.common.Client;
import dev.cpgen.common.Refusal;
import dev.cpgen.common.Scrubber;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.Job;
import dev.cpgen.provision.Shutdown;
import dev.cpgen.provision.Watcher;
import dev.cpgen.provision.run.Mode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaException;

/** The command line of provisioning Jobs and of the watcher. */
public final class Provision {
    private Provision() {}

    public static void main(String[] args) throws Exception {
        Map<String, Path> paths = new HashMap<>();
        Mode mode = Mode.APPLY;
        for (int at = 0; at < args.length; at++) {
            boolean hasPath = Set.of("--state", "--client", "--watch").contains(args[at]) && at + 1 < args.length;
            if (hasPath) paths.put(args[at], Path.of(args[++at]));
            else if (args[at].equals("--report")) mode = Mode.REPORT;
            else usage();
        }
        Path state = paths.get("--state");
        Path client = paths.get("--client");
        Path ready = paths.get("--watch");
        if (state == null || client == null || (ready != null && mode == Mode.REPORT)) usage();
        Scrubber.guardOutput();
        Shutdown.install();
        int code = 1;
        try {
            if (ready != null) new Watcher(state, Client.read(client), ready).run();
            else if (new Job(state, Client.read(client), mode).run(System.getenv("CPGEN_REVISION"))) code = 0;
        } catch (Refusal | KafkaException | IOException error) {
            System.out.println("FAILED: " + Trouble.advice(error));
        } catch (InterruptedException stop) {
            System.out.println("Stopped. The next run continues.");
            code = 143;
        }
        System.out.flush();
        // Clients may have threads that still try to connect.
        Runtime.getRuntime().halt(code);
    }

    private static void usage() {
        System.err.println("Usage: dev.cpgen.Provision --state FOLDER --client FILE [--report | --watch READY-FILE]");
        System.exit(2);
    }
}
