package dev.cpgen.operations;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The replication factors and values of `min.insync.replicas` that a plan carries to what exists. */
public final class ReplicationGoal {
    /** The replication factors of internal topics. */
    public List<Transit> replicas = new ArrayList<>();
    /** Their own `min.insync.replicas`. */
    public List<Transit> minIsr = new ArrayList<>();
    /** The brokers' `min.insync.replicas`. Null if it is no part of this stage. */
    public Transit defaultMinIsr;
    /** The brokers that a later stage removes. */
    public Set<Integer> leaving = new TreeSet<>();
    /** The names of the risks that the user takes. */
    public Set<String> accepted = new TreeSet<>();
    /** True if it restores the old numbers. It then stops for no risk, and leaves alone what has a third value. */
    public boolean isRollback;

    /** A number in the old and in the new values. Null: it follows the brokers' default. */
    public static final class Transit {
        /** The topics that it is for. A final `*` matches any ending. */
        public List<String> names = new ArrayList<>();

        public Integer was;
        public Integer wanted;

        boolean hasChanged() {
            return !Objects.equals(was, wanted);
        }

        private boolean isFor(String topic) {
            return names.stream()
                    .anyMatch(name -> name.endsWith("*")
                            ? topic.startsWith(name.substring(0, name.length() - 1))
                            : topic.equals(name));
        }
    }

    /** Returns the number for a topic. If two servers share the topic, the higher wish wins. */
    static Optional<Transit> find(List<Transit> transits, String topic) {
        return transits.stream()
                .filter(transit -> transit.isFor(topic))
                .max(Comparator.comparingInt(transit -> transit.wanted == null ? 0 : transit.wanted));
    }
}
