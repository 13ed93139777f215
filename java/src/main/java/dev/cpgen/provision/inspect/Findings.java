package dev.cpgen.provision.inspect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What one inspection has found, as `cpgen status` reads it. Format 1: java/README.md describes it. */
public final class Findings {
    /** A wiped cluster lacks thousands of topics. */
    private static final int MOST_OF_ONE_KIND = 200;

    public final int format = 1;
    /** When the inspection ended, in seconds since 1970. */
    public long time;

    public final List<Finding> found = new ArrayList<>();
    /** The number of further findings of each kind. */
    public final Map<String, Integer> omitted = new TreeMap<>();
    /** The reason for each check that could not be made. */
    public final Map<String, String> unchecked = new TreeMap<>();
    /** Throttles and cordons, as broker, property and value. The empty broker stands for all. Null if unknown. */
    public List<List<String>> settings;

    private final Map<String, Integer> counts = new HashMap<>();

    /** One thing that is missing, differs, or was set by hand. */
    public static final class Finding {
        /** A `kind` of `cpgen status`. */
        public final String kind;
        /** What `name` names: `topic`, `user`, `broker` and so on. */
        public final String type;

        public final String name;
        public final String text;

        Finding(String kind, String type, String name, String text) {
            this.kind = kind;
            this.type = type;
            this.name = name;
            this.text = text;
        }

        @Override
        public String toString() {
            return kind + ": " + type + " " + name + ": " + text;
        }
    }

    public void add(String kind, String type, String name, String text) {
        if (counts.merge(kind, 1, Integer::sum) > MOST_OF_ONE_KIND) omitted.merge(kind, 1, Integer::sum);
        else found.add(new Finding(kind, type, name, text));
    }
}
