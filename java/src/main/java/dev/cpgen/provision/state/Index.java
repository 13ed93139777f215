package dev.cpgen.provision.state;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The scopes of one version of the values. A Job whose scope is not among them is a leftover. */
public final class Index {
    static final int FORMAT = 1;

    /** By the name of the team. */
    public Map<String, Scope> scopes = new TreeMap<>();
    /** A time at which these were the applied values, in milliseconds. Manifests have none: see {@link Mount}. */
    public long seenAt;

    /** The platform's own sections, or those of a team. */
    public static final class Scope {
        /** The checksum of its state. */
        public String state;

        public List<String> owns = List.of();
        /** Only in the record. It survives a rename, and a team that returns after its removal gets a new one. */
        public String id;
    }

    public boolean has(State state) {
        Scope scope = scopes.get(state.settings.team);
        return scope != null && scope.state.equals(state.state);
    }

    /** Returns the index that follows this one in the record. */
    Index next(Map<String, Scope> wanted, long time) {
        Index next = new Index();
        next.seenAt = time;
        Map<String, Scope> gone = new TreeMap<>(scopes);
        gone.keySet().removeAll(wanted.keySet());
        wanted.forEach((team, scope) -> {
            // A new team with a prefix of one that is gone is its new name.
            Scope before = scopes.containsKey(team)
                    ? scopes.get(team)
                    : gone.values().stream()
                            .filter(old -> !Collections.disjoint(old.owns, scope.owns))
                            .findFirst()
                            .orElse(null);
            gone.values().remove(before);
            Scope own = new Scope();
            own.state = scope.state;
            own.owns = scope.owns;
            own.id = before == null ? team + "@" + time : before.id;
            next.scopes.put(team, own);
        });
        return next;
    }
}
