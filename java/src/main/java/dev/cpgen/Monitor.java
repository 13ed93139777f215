package dev.cpgen;

/** The class that start scripts name to run the lag exporter. */
public final class Monitor {
    private Monitor() {}

    public static void main(String[] args) throws Exception {
        dev.cpgen.monitor.Monitor.main(args);
    }
}
