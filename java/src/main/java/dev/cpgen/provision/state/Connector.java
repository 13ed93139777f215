package dev.cpgen.provision.state;

import java.util.Map;

/** A connector. */
public final class Connector extends Spec {
    /** A key of {@link State#connect}. */
    public String server;

    public Map<String, String> config = Map.of();
    public String state = "running";
    public boolean autoRestart;
}
