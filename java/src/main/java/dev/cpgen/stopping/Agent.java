package dev.cpgen.stopping;

import java.io.File;
import java.time.Duration;

/**
 * Ends the wait of a combined node for a controller that has stopped together with it.
 *
 * <p>Kafka waits five minutes for a controller to approve a broker's shutdown, and no setting shortens that. After an
 * interrupt of the waiting thread, it logs an error and closes its logs as it does after these five minutes. The agent
 * interrupts only if the preStop hook has said that all nodes stop, so a node that restarts still waits for its quorum.
 */
public final class Agent {
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final String BROKER = "kafka.server.BrokerServer";

    private Agent() {}

    /** The hook creates the file {@code mark} if all nodes stop. */
    public static void premain(String mark) {
        File file = new File(mark);
        // /tmp outlives a container.
        boolean unused = file.delete();
        // As a daemon, it does not delay a shutdown that is approved.
        Thread watcher = new Thread(() -> endWait(file, BROKER, PATIENCE), "cpgen-stopping");
        watcher.setDaemon(true);
        Runtime.getRuntime().addShutdownHook(new Thread(watcher::start));
    }

    static void endWait(File mark, String broker, Duration patience) {
        try {
            Thread.sleep(patience.toMillis());
        } catch (InterruptedException interrupt) {
            return;
        }
        if (!mark.exists()) return;
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            if (awaitsApproval(stack, broker)) {
                System.out.println("all nodes stop, so this broker no longer waits for a controller");
                thread.interrupt();
            }
        });
    }

    /** The only future for which the method {@code shutdown} itself waits is the approval. */
    private static boolean awaitsApproval(StackTraceElement[] stack, String broker) {
        for (int depth = 1; depth < stack.length; depth++) {
            if (is(stack[depth], broker, "shutdown")
                    && is(stack[depth - 1], "java.util.concurrent.CompletableFuture", "get")) return true;
        }
        return false;
    }

    private static boolean is(StackTraceElement frame, String type, String method) {
        return frame.getClassName().equals(type) && frame.getMethodName().equals(method);
    }
}
