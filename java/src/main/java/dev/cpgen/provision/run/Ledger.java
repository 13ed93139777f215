package dev.cpgen.provision.run;

import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.reassignment.Marks;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** One section of the record, as the run of one scope reads and writes it. */
public final class Ledger {
    private final Journal journal;
    private final String section;
    /** Null if all scopes share the section. */
    private final String team;

    private final boolean isReadOnly;
    private final Map<String, Set<String>> intended = new HashMap<>();

    Ledger(Journal journal, String section, String team, boolean isReadOnly) {
        this.journal = journal;
        this.section = section;
        this.team = team;
        this.isReadOnly = isReadOnly;
    }

    /** Returns a section that belongs to no scope. */
    public Ledger shared(String name) {
        return new Ledger(journal, name, null, isReadOnly);
    }

    /** Returns a section that belongs to no scope, as marks. Only a run that may change Kafka writes them. */
    public Marks marks(String name) {
        return new Marks(journal, name);
    }

    private String scope() {
        return team == null ? null : journal.scopeId(team);
    }

    public boolean isDurable() {
        return journal.isDurable();
    }

    /** Returns a copy of an entry. It is empty if the record has none for this scope. */
    public Applied get(String name) {
        String scope = scope();
        Applied stored = journal.get(section, name);
        Applied entry = stored != null && Objects.equals(stored.scope, scope) ? stored.copy() : new Applied();
        entry.scope = scope;
        return entry;
    }

    /** Returns the entries of this scope. */
    public Map<String, Applied> all() {
        String scope = scope();
        Map<String, Applied> all = journal.section(section);
        all.values().removeIf(entry -> !Objects.equals(entry.scope, scope));
        return all;
    }

    /** Changes one entry. */
    public interface Edit {
        void apply(String name, Applied entry);
    }

    public void update(Collection<String> names, Edit edit) {
        if (isReadOnly) return;
        Map<String, Applied> entries = new HashMap<>();
        for (String name : names) edit.apply(name, entries.computeIfAbsent(name, this::get));
        // An entry that says nothing need not be stored.
        entries.replaceAll((name, entry) -> entry.isEmpty() ? null : entry);
        journal.write(section, entries);
    }

    public void forget(Collection<String> names) {
        Map<String, Applied> entries = new HashMap<>();
        for (String name : names) entries.put(name, null);
        if (!isReadOnly) journal.write(section, entries);
    }

    /** Records what entries are about to set. Until they are done, what they had set before counts too. */
    public void intend(Map<String, Set<String>> managed) {
        intended.putAll(managed);
        update(managed.keySet(), (name, entry) -> entry.managed.addAll(managed.get(name)));
    }

    /** Records that entries are done. */
    void complete(Collection<String> names, Edit edit) {
        update(names, (name, entry) -> {
            entry.managed = intended.getOrDefault(name, entry.managed);
            edit.apply(name, entry);
        });
    }
}
