package dev.cpgen.provision.inspect;

import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** What one watcher declares, and which names it answers for. A platform with many users has several watchers. */
public final class Scopes {
    private final List<Snapshot> snapshots;
    /** True for the watcher that answers for all that belongs to no team. */
    final boolean isFirst;

    public Scopes(List<Snapshot> snapshots, boolean isFirst) {
        this.snapshots = snapshots;
        this.isFirst = isFirst;
    }

    /** Takes a topic or a principal. */
    boolean answersFor(String name) {
        String team = snapshots.get(0).owner(name);
        return team.isEmpty() ? isFirst : snapshots.stream().anyMatch(own -> own.state.settings.team.equals(team));
    }

    /** True for the quotas of the platform's own clients, whose entries are not named after their users. */
    boolean areOfPlatform(Map<String, Double> quotas) {
        return snapshots.stream()
                .flatMap(own -> own.state.users.values().stream())
                .anyMatch(user -> user.principalFrom != null && quotas.equals(user.quotas));
    }

    /** Returns a declared entry, or null. */
    <T> T find(Function<State, Map<String, T>> section, String name) {
        return snapshots.stream()
                .map(own -> section.apply(own.state).get(name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
