package dev.cpgen.startup;

import dev.cpgen.common.Client;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;

/**
 * Holds a server back until provisioning has made what it needs to start. As a Java agent it has the server's own Kafka
 * client. It never prevents a start: after its time or an error, the server reports what is wrong.
 */
public final class Agent {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private Agent() {}

    /** `file` has the settings of {@link Needs}. */
    public static void premain(String file) {
        try {
            Properties settings = Client.read(Path.of(file));
            try (Needs needs = new Needs(settings, Client.read(Path.of(settings.getProperty("file"))))) {
                await(needs::missing, PATIENCE, PAUSE);
            }
        } catch (Exception | LinkageError error) {
            System.out.println("WARNING: starting without waiting for provisioning: " + error);
        }
    }

    static void await(Callable<Optional<String>> check, Duration patience, Duration pause) throws Exception {
        long deadline = System.nanoTime() + patience.toNanos();
        Optional<String> said = Optional.empty();
        for (Optional<String> missing = check.call(); missing.isPresent(); missing = check.call()) {
            if (System.nanoTime() - deadline > 0) {
                System.out.println("WARNING: starting although " + missing.get());
                return;
            }
            if (!missing.equals(said)) System.out.println("waiting for provisioning: " + missing.get());
            said = missing;
            Thread.sleep(pause.toMillis());
        }
    }
}
