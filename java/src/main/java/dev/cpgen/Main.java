package dev.cpgen;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.cpgen.common.Refusal;
import dev.cpgen.common.Scrubber;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.Shutdown;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/** Turns the end of a Job's program into an exit code. */
final class Main {
    /** The exit code after which a Job is not retried. */
    private static final int REFUSED = 2;

    interface Program {
        void run() throws IOException, ExecutionException, InterruptedException;
    }

    private Main() {}

    static void run(Program program) {
        Shutdown.install();
        int code = 1;
        try {
            program.run();
            code = 0;
        } catch (Refusal | JsonProcessingException refusal) {
            System.out.println("FAILED: " + Trouble.advice(new Refusal(refusal.getMessage())));
            code = REFUSED;
        } catch (KafkaException | IOException | ExecutionException error) {
            System.out.println("FAILED: " + Scrubber.scrub(error.toString()));
        } catch (InterruptedException stop) {
            System.out.println("Stopped. The next run continues.");
            code = 143;
        }
        System.out.flush();
        // Clients may have threads that still try to connect.
        Runtime.getRuntime().halt(code);
    }
}
