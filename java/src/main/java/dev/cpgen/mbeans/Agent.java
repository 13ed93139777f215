package dev.cpgen.mbeans;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;

/**
 * Answers Jolokia's `read` in a broker whose image has no Jolokia, so that probes, hooks, Jobs and `cpgen status` see its ISRs.
 *
 * <p>Jolokia itself is too large for a ConfigMap, and a broker must not need a second image to start.
 */
public final class Agent {
    private static final String READ = "/jolokia/read/";
    private static final int THREADS = 4;

    private Agent() {}

    /** Takes Jolokia's options `host`, `port` and `policyLocation`. A fault here does not stop the broker. */
    public static void premain(String arguments) {
        // The threads of the server are daemons if the thread that makes them is one.
        daemon(() -> {
                    try {
                        start(arguments);
                    } catch (IOException | RuntimeException error) {
                        System.err.println("WARNING: this broker cannot report its replicas: " + error);
                    }
                })
                .start();
    }

    static HttpServer start(String arguments) throws IOException {
        Map<String, String> options = new HashMap<>();
        for (String option : arguments.split(",", -1)) {
            String[] parts = option.split("=", 2);
            options.put(parts[0], parts[parts.length - 1]);
        }
        Reader reader =
                new Reader(ManagementFactory.getPlatformMBeanServer(), new Policy(options.get("policyLocation")));
        InetSocketAddress address = new InetSocketAddress(options.get("host"), Integer.parseInt(options.get("port")));
        HttpServer server = HttpServer.create(address, 0);
        server.createContext(READ, exchange -> answer(exchange, reader));
        server.setExecutor(Executors.newFixedThreadPool(THREADS, Agent::daemon));
        server.start();
        return server;
    }

    private static void answer(HttpExchange exchange, Reader reader) throws IOException {
        String request = exchange.getRequestURI().getPath().substring(READ.length());
        byte[] reply = reader.read(request).getBytes(UTF_8);
        exchange.sendResponseHeaders(200, reply.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(reply);
        }
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "cpgen-mbeans");
        thread.setDaemon(true);
        return thread;
    }
}
