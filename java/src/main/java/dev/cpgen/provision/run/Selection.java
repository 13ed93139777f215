package dev.cpgen.provision.run;

import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.state.Settings;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides what happens to the entries of a section that the values do not list. A pure function. */
final class Selection {
    /** They exist, and go. */
    final Set<String> delete = new TreeSet<>();
    /** They exist below the team's prefixes, and stay. Each has its reason. */
    final Map<String, String> keep = new TreeMap<>();

    /**
     * Decides for one section.
     *
     * @param dropped what the record has for this scope, and the values no longer list
     * @param unlisted what exists and is not listed, with its id or null
     * @param isSweep true if the team wants everything deleted that it does not list
     * @param wasKept true for a name that earlier values have kept
     */
    Selection(
            Settings settings,
            String section,
            Map<String, Applied> dropped,
            Map<String, String> unlisted,
            boolean isSweep,
            Predicate<String> wasKept) {
        unlisted.forEach((name, id) -> {
            if (!settings.owns(section, name)) return;
            Applied applied = dropped.get(name);
            boolean wasListed = applied != null && applied.owned && (applied.id == null || applied.id.equals(id));
            if (settings.keeps(section, name)) keep.put(name, "Kafka Streams, a connector or a query may use it");
            else if (wasListed) delete.add(name);
            else if (!isSweep) keep.put(name, "the record does not show that the team has listed it");
            else if (wasKept.test(name)) keep.put(name, "an earlier connector or query may have used it");
            else delete.add(name);
        });
    }
}
