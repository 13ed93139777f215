package dev.cpgen.provision.state;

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
        /** Only in the record. A scope that returns after its removal gets a new one. */
        public String id;
    }

    public boolean has(State state) {
        Scope scope = scopes.get(state.settings.team);
        return scope != null && scope.state.equals(state.state);
    }

    public boolean hasId(String id) {
        return scopes.values().stream().anyMatch(scope -> scope.id.equals(id));
    }

    /** False for an id of the platform's own scope, whose name is empty. */
    public static boolean isTeam(String id) {
        return !id.startsWith("@");
    }

    /** Returns the id of the team that owns a name, or null. Pods without an index can add a second one: `last` wins then. */
    public String owner(String name, String last) {
        String owner = null;
        for (Scope scope : scopes.values())
            for (String prefix : scope.owns) if (name.startsWith(prefix) && !last.equals(owner)) owner = scope.id;
        return owner;
    }

    /** Returns the part of a principal with which the prefixes of teams are compared. */
    public static String plain(String principal) {
        return principal.replaceFirst("^User:(CN=)?", "");
    }

    /** Returns the index that follows this one in the record. */
    Index next(Map<String, Scope> wanted, long time) {
        Index next = new Index();
        next.seenAt = time;
        wanted.forEach((team, scope) -> {
            Scope own = new Scope();
            own.state = scope.state;
            own.owns = scope.owns;
            own.id = scopes.containsKey(team) ? scopes.get(team).id : team + "@" + time;
            next.scopes.put(team, own);
        });
        return next;
    }
}
