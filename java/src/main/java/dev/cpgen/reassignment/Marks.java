package dev.cpgen.reassignment;

import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.journal.Journal;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One section of the record: what runs have set in Kafka and have to take back. A mark is written before its change and
 * removed after the change is undone, so that a killed run leaves nothing unknown.
 */
public final class Marks {
    private final Journal journal;
    private final String section;

    public Marks(Journal journal, String section) {
        this.journal = journal;
        this.section = section;
    }

    public Map<String, Set<String>> all() {
        Map<String, Set<String>> all = new TreeMap<>();
        journal.section(section).forEach((name, entry) -> all.put(name, entry.managed));
        return all;
    }

    public void add(Map<String, ? extends Collection<String>> marks) {
        Map<String, Applied> entries = new HashMap<>();
        marks.forEach((name, more) -> {
            Applied known = journal.get(section, name);
            Applied entry = known == null ? new Applied() : known.copy();
            entry.managed.addAll(more);
            entries.put(name, entry);
        });
        journal.write(section, entries);
    }

    public void remove(Collection<String> names) {
        Map<String, Applied> entries = new HashMap<>();
        for (String name : names) entries.put(name, null);
        journal.write(section, entries);
    }
}
