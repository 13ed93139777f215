package dev.cpgen.monitor;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;

/** Serves a page of metrics, behind those of the process. */
public final class MetricsServer {
    private MetricsServer() {}

    /** Writes metrics while they are sent. */
    public interface Page {
        void write(Writer page) throws IOException;
    }

    public static void start(int port, Page metrics) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
        server.setExecutor(Executors.newFixedThreadPool(4));
        server.createContext("/metrics", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            // 0 stands for any length.
            exchange.sendResponseHeaders(200, 0);
            Writer page =
                    new BufferedWriter(new OutputStreamWriter(exchange.getResponseBody(), StandardCharsets.UTF_8));
            page.write(ofProcess());
            metrics.write(page);
            // After an error the page stays unfinished, so that Prometheus does not take a part for the whole.
            page.close();
        });
        server.start();
    }

    private static String ofProcess() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        long cpu = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
        long start = ManagementFactory.getRuntimeMXBean().getStartTime();
        return new Metric("process_start_time_seconds", "gauge", "When the process started")
                        .add(start / 1000.0)
                        .toString()
                + new Metric("process_cpu_seconds_total", "counter", "CPU time since the start").add(cpu / 1000.0)
                + new Metric("jvm_memory_bytes_used", "gauge", "Memory that Java uses")
                        .add((double) heap.getUsed(), "area", "heap")
                + new Metric("jvm_memory_bytes_max", "gauge", "Memory that Java may use")
                        .add((double) heap.getMax(), "area", "heap");
    }
}
