package dev.cpgen.provision.run;

import dev.cpgen.provision.state.Settings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The patterns that `keep` of one section has ever had, in any team. The topics of a connector outlive it, and no run may
 * have seen them yet, so the record has patterns and not names.
 */
final class Kept {
    /** Follows a team's prefix in place of the pattern `*`, which stands for a writer with unknown topics. */
    private static final String UNKNOWN = "**";

    private final Settings settings;
    private final String section;
    private final List<String> current;
    private final Ledger ledger;

    Kept(Settings settings, String section, Ledger ledger) {
        this.settings = settings;
        this.section = section;
        this.ledger = ledger.shared("kept-" + section);
        current = settings.keep.getOrDefault(section, List.of());
    }

    void remember() {
        Set<String> patterns = new HashSet<>(current);
        if (patterns.remove("*"))
            for (String prefix : settings.owns.getOrDefault(section, List.of())) patterns.add(prefix + UNKNOWN);
        add(patterns);
    }

    /** Returns a test for names. */
    Predicate<String> names() {
        Set<String> all = ledger.all().keySet();
        List<String> globs = all.stream().filter(one -> one.contains("*")).collect(Collectors.toList());
        return name -> all.contains(name) || Settings.matches(globs, name);
    }

    /** Once a writer with unknown topics is gone, keeps the names that exist in place of all. Else no sweep would follow. */
    void narrow(Kind kind) throws Exception {
        if (!settings.deleteUnlisted || current.contains("*")) return;
        Set<String> wide = ledger.all().keySet();
        wide.removeIf(pattern -> !pattern.endsWith(UNKNOWN) || !settings.owns(section, pattern));
        if (wide.isEmpty()) return;
        Set<String> names = new HashSet<>(kind.existing());
        names.removeIf(name -> !Settings.matches(wide, name));
        add(names);
        ledger.forget(wide);
    }

    private void add(Set<String> patterns) {
        ledger.update(patterns, (pattern, entry) -> entry.owned = true);
    }
}
