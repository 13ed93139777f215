package dev.cpgen.mirror;

import java.util.List;
import java.util.regex.Pattern;

/** The topics or groups of a mirror, as MirrorMaker's filters select them. */
public final class Names {
    public List<String> included = List.of();
    public List<String> excluded = List.of();

    private Pattern include;
    private Pattern exclude;

    boolean has(String name) {
        return isAskedFor(name) && !exclude.matcher(name).matches();
    }

    /** True if only an exclusion can keep the name out. */
    boolean isAskedFor(String name) {
        if (include == null) {
            include = Pattern.compile(String.join("|", included));
            exclude = Pattern.compile(String.join("|", excluded));
        }
        return include.matcher(name).matches();
    }

    /** True for a topic that this mirror has made. Workers of 7.x copy `heartbeats` in spite of its exclusion, and rename it. */
    static boolean isHeartbeatsOf(String mirror, String topic) {
        return topic.startsWith(mirror + ".") && topic.endsWith(".heartbeats");
    }

    /** Returns the topics in which a mirror keeps its state on the target. */
    static String syncsTopic(String mirror) {
        return "mm2-offset-syncs." + mirror + ".internal";
    }

    static String checkpointsTopic(String mirror) {
        return mirror + ".checkpoints.internal";
    }

    static String definitionsTopic(String mirror) {
        return "__cpgen-failback-" + mirror;
    }

    static String fenceTopic(String mirror) {
        return "__cpgen-failover-" + mirror;
    }
}
