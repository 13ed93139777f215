package dev.cpgen.provision.run;

import java.util.Set;

/** The calls for one kind of entries, such as topics. {@link Selection} decides which entries they get. */
public interface Kind {
    /**
     * Returns all entries that exist, by the names that they have in the state or would have there. A kind whose entries
     * are never deleted lists none.
     */
    default Set<String> existing() throws Exception {
        return Set.of();
    }

    /**
     * Compares entries with what exists, and changes what differs. It deletes those that the state does not list.
     * Entries that have to wait are compared again later, so each call begins with what exists now.
     */
    void reconcile(Set<String> names) throws Exception;

    /** Returns the checksum of all that a listed entry wants, or null if every run applies it. */
    String checksum(String name);

    /** Returns what tells an entry, as it was last seen, from another one with its name. Null if nothing does. */
    default String id(String name) {
        return null;
    }

    /** Returns the entries whose Secrets have changed. */
    default Set<String> rotated() {
        return Set.of();
    }

    /** True if deleting an entry takes access away. That never waits for another server. */
    default boolean revokes() {
        return false;
    }
}
