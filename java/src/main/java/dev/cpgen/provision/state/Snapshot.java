package dev.cpgen.provision.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The files that a pod had mounted at one moment. */
public final class Snapshot {
    public static final String INCOMPLETE =
            "The mounted ConfigMaps are from different values. Apply all manifests of the platform again if this lasts.";

    public final State state;
    /** Null in a pod whose spec is from cpgen 0.1. */
    private final Index index;

    private final long seenAt;
    private final boolean hasAllParts;

    public Snapshot(State state, Index index, long seenAt, boolean hasAllParts) {
        this.state = state;
        this.index = index;
        this.seenAt = seenAt;
        this.hasAllParts = hasAllParts;
    }

    public boolean isComplete() {
        return hasAllParts && (index == null || index.has(state));
    }

    /** Returns the team that owns a topic or principal. That of the platform is empty. */
    public String owner(String name) {
        if (index == null) return "";
        String plain = Index.plain(name);
        return index.scopes.entrySet().stream()
                .filter(scope -> scope.getValue().owns.stream().anyMatch(plain::startsWith))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    /** True if the values no longer have this scope. */
    public boolean isRetired() {
        return state.part == 0 && index != null && !index.scopes.containsKey(state.settings.team);
    }

    /** True if the values have another state for this scope than that with the checksum `revision`. */
    public boolean replaces(String revision) {
        return state.part == 0 && !state.state.equals(revision) && (index == null || index.has(state));
    }

    /** Returns the later of this snapshot's values and the recorded ones. */
    public Index latest(Index recorded) {
        // Without an index, the time of another scope's values says nothing about a new one.
        boolean isUnknown = index == null && !recorded.scopes.containsKey(state.settings.team);
        if (seenAt <= recorded.seenAt && !isUnknown) return recorded;
        if (index != null) return recorded.next(index.scopes, seenAt);
        // This pod knows only its own scope.
        if (recorded.has(state)) return recorded;
        Map<String, Index.Scope> scopes = new HashMap<>(recorded.scopes);
        Index.Scope own = new Index.Scope();
        own.state = state.state;
        own.owns = state.settings.owns.values().stream()
                .flatMap(List::stream)
                .map(Index::plain)
                .distinct()
                .collect(Collectors.toList());
        scopes.put(state.settings.team, own);
        return recorded.next(scopes, Math.max(seenAt, recorded.seenAt + 1));
    }
}
