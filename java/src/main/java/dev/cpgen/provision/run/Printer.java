package dev.cpgen.provision.run;

import java.util.Optional;
import java.util.Set;

/** The log of a run. An inspection needs more than lines, and implements the other methods too. */
public interface Printer {
    void print(String line);

    /** Takes an entry that is not as listed. With `isMissing`, clients lack the entry, its password or an ACL. */
    default void differs(String kind, String name, boolean isMissing, String text) {}

    /** Takes an entry that the values give no way to compare. */
    default void unknown(String kind, String reason) {}

    /** Takes an entry whose comparison has failed. */
    default void failed(String kind, Throwable error) {}

    /** Returns those entries that a run compares, if each costs requests of its own. */
    default Set<String> sample(String kind, Set<String> names) {
        return names;
    }

    /** Returns what earlier inspections know about passwords. */
    default Optional<TriedPasswords> triedPasswords() {
        return Optional.empty();
    }
}
