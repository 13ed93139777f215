package dev.cpgen.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AgentTest {
    private static final class Broker {
        final CompletableFuture<String> answer = new CompletableFuture<>();

        String shutdown(boolean isApproved) throws ExecutionException {
            try {
                return isApproved ? closeLogs() : answer.get();
            } catch (InterruptedException interrupt) {
                return "interrupted";
            }
        }

        private String closeLogs() throws ExecutionException, InterruptedException {
            return answer.get();
        }
    }

    private static String end(File mark, boolean isApproved) throws Exception {
        Broker broker = new Broker();
        FutureTask<String> shutdown = new FutureTask<>(() -> broker.shutdown(isApproved));
        Thread thread = new Thread(shutdown);
        thread.start();
        while (thread.getState() != Thread.State.WAITING) Thread.onSpinWait();
        Agent.endWait(mark, Broker.class.getName(), Duration.ZERO);
        thread.join(500);
        broker.answer.complete("undisturbed");
        return shutdown.get();
    }

    @Test
    void itEndsOnlyTheWaitForApprovalAndOnlyIfAllNodesStop(@TempDir Path folder) throws Exception {
        Path mark = folder.resolve("all-stop");
        assertEquals("undisturbed", end(mark.toFile(), false));
        Files.createFile(mark);
        assertEquals("undisturbed", end(mark.toFile(), true));
        assertEquals("interrupted", end(mark.toFile(), false));
    }
}
