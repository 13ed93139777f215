package dev.cpgen.provision.state;

import java.util.List;
import java.util.Map;

/** A connector. */
public final class Connector extends Spec {
    /** A key of {@link State#connect}. */
    public String server;

    public Map<String, String> config = Map.of();
    public String state = "running";
    public boolean autoRestart;
    /** True if the watcher restarts it after each failure. */
    public Boolean restartOnFailure;

    public OffsetRequest offsets;

    /** A change of offsets that runs once. */
    public static final class OffsetRequest {
        public String id;
        /** Entries with `partition` and `offset`, as Connect takes them. Null resets all offsets. */
        public List<Map<String, Object>> set;
    }
}
