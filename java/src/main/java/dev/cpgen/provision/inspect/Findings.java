package dev.cpgen.provision.inspect;

import dev.cpgen.common.Trouble;
import dev.cpgen.provision.run.TriedPasswords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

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
    /** Those of `unchecked` that have failed. Rights, values or limits rule the others out. */
    public final Set<String> failed = new TreeSet<>();
    /** Throttles and cordons, as broker, property and value. The empty broker stands for all. Null if unknown. */
    public List<List<String>> settings;
    /** The number of consumer groups that were inspected. Null if this watcher has not inspected them. */
    public Integer groups;
    /** The pause between two logins with a password whose Secret and salt are unchanged. */
    public final int passwordSeconds = TriedPasswords.SECONDS;
    /** True if a Job would correct what differs from the values. */
    public boolean repair;

    private static final String UNTRUSTED = "certificate-untrusted";

    private final Map<String, Integer> counts = new HashMap<>();

    /** One thing that is missing, differs, or was set by hand. */
    public static final class Finding {
        /** A `kind` of `cpgen status`. */
        public final String kind;
        /** What `name` names: `topic`, `user`, `broker` and so on. */
        public final String type;

        public final String name;
        public final String text;
        /** The team that declares the entry. Null for the platform's own sections, and for other kinds. */
        public String team;

        private final boolean isMeasured;

        Finding(String kind, String type, String name, String text, boolean isMeasured) {
            this.kind = kind;
            this.type = type;
            this.name = name;
            this.text = text;
            this.isMeasured = isMeasured;
        }

        /** Returns what stays the same while the finding lasts. */
        public String identity() {
            return isMeasured ? kind + ": " + type + " " + name : toString();
        }

        @Override
        public String toString() {
            return kind + ": " + type + " " + name + ": " + text;
        }
    }

    public void add(String kind, String type, String name, String text) {
        keep(new Finding(kind, type, name, text, false));
    }

    /** Notes the first error of a check. */
    public void fail(String check, Throwable error) {
        if (Trouble.isUntrusted(error) && !counts.containsKey(UNTRUSTED))
            add(UNTRUSTED, "broker", "*", Trouble.UNTRUSTED);
        if (failed.contains(check)) return;
        unchecked.put(check, Trouble.advice(error));
        if (!Trouble.isRuledOut(error)) failed.add(check);
    }

    /** Gives a team to the findings from position `first` on. */
    public void attribute(int first, String team) {
        for (Finding finding : found.subList(first, found.size())) finding.team = team.isEmpty() ? null : team;
    }

    /** Adds a finding whose text has other numbers in each inspection. */
    void addMeasured(String kind, String type, String name, String text) {
        keep(new Finding(kind, type, name, text, true));
    }

    private void keep(Finding finding) {
        if (counts.merge(finding.kind, 1, Integer::sum) > MOST_OF_ONE_KIND)
            omitted.merge(finding.kind, 1, Integer::sum);
        else found.add(finding);
    }
}
