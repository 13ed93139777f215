package dev.cpgen.operations;

import dev.cpgen.common.Refusal;
import dev.cpgen.common.Scrubber;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.Shutdown;
import dev.cpgen.provision.journal.Aborted;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/** A condition of the cluster that a Job waits for. */
public interface Check {
    /** Longer lists of reasons are cut. */
    int SHOWN = 10;

    /** Returns why the condition does not hold. It may also take a step towards it. */
    List<String> reasons() throws ExecutionException, InterruptedException, IOException;

    /** Returns when there is no reason left. A check that cannot be made has not passed. */
    static void await(Check check) throws InterruptedException {
        await(check, null);
    }

    /** Like {@link #await(Check)}, for a Job without a deadline: it refuses to go on when the reasons no longer change. */
    static void insist(Check check) throws InterruptedException {
        insist(check, Patience.USUAL);
    }

    static void insist(Check check, Duration patience) throws InterruptedException {
        await(check, null, new Patience(patience, System::nanoTime)::note);
    }

    /** Also returns when a time limit has passed, with the reasons that are left. */
    static List<String> await(Check check, Duration limit) throws InterruptedException {
        return await(check, limit, reasons -> {});
    }

    private static List<String> await(Check check, Duration limit, Consumer<List<String>> afterRound)
            throws InterruptedException {
        long begin = System.nanoTime();
        List<String> said = List.of();
        while (true) {
            List<String> reasons;
            try {
                reasons = check.reasons();
            } catch (ExecutionException | IOException | KafkaException | Aborted error) {
                reasons = List.of(explain(error));
            }
            if (reasons.isEmpty() || (limit != null && System.nanoTime() - begin > limit.toNanos())) return reasons;
            if (!reasons.equals(said)) {
                reasons.stream().limit(SHOWN).forEach(reason -> System.out.println("Waiting: " + reason));
                if (reasons.size() > SHOWN) System.out.println("Waiting: and " + (reasons.size() - SHOWN) + " more");
            }
            said = reasons;
            afterRound.accept(reasons);
            Shutdown.sleep(2000);
        }
    }

    /** Returns the text of an error that may pass. Refuses to go on after one that will not. */
    private static String explain(Exception error) {
        Throwable cause = error.getCause() == null ? error : error.getCause();
        if (cause instanceof AuthenticationException || cause instanceof AuthorizationException)
            throw new Refusal(Trouble.advice(cause));
        return error instanceof Aborted ? error.getMessage() : Scrubber.scrub(cause.toString());
    }
}
