package dev.cpgen.provision.run;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.state.Settings;
import dev.cpgen.provision.state.Spec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/** One kind of entries in a run. Each round plans, then applies and records what is done. */
final class Section {
    /** In the log, this stands for the names that could not be listed. */
    private static final String UNKNOWN = "*";

    final Report report;
    final Kept kept;
    private final Settings settings;
    private final Map<String, ? extends Spec> listed;
    private final Kind kind;
    private final Ledger ledger;
    private final Mode mode;
    /** The checksums of the entries that this run applies, whatever other runs record meanwhile. */
    private final Map<String, String> applying = new HashMap<>();

    private final Set<String> finished = new HashSet<>();

    // The plan of a round.
    private final Set<String> open = new TreeSet<>();
    private final Set<String> missing = new HashSet<>();
    private Set<String> forget = Set.of();
    /** The entries that exist and go. */
    final Set<String> deletions = new TreeSet<>();

    Section(Settings settings, Map<String, ? extends Spec> listed, Kind kind, Ledger ledger, Report report, Mode mode) {
        this.settings = settings;
        this.listed = listed;
        this.kind = kind;
        this.ledger = ledger;
        this.report = report;
        this.mode = mode;
        kept = new Kept(settings, report.section(), ledger);
    }

    boolean isUsed() {
        return !listed.isEmpty() || settings.owns.containsKey(report.section());
    }

    /** Chooses the entries of a round, and changes nothing. Returns false if its deletions cannot be counted. */
    boolean plan(boolean isSweep) throws Exception {
        chooseListed();
        deletions.clear();
        missing.clear();
        String section = report.section();
        boolean isOwned = settings.owns.containsKey(section);
        Map<String, Applied> dropped = ledger.all();
        dropped.keySet().removeIf(listed::containsKey);
        forget = new HashSet<>(dropped.keySet());
        Set<String> absent = new TreeSet<>(open);
        absent.removeIf(name -> !listed.get(name).absent || !applying.containsKey(name));
        boolean mayDelete = !absent.isEmpty()
                || (isOwned && (isSweep || dropped.values().stream().anyMatch(entry -> entry.owned)));
        boolean isIdle = open.isEmpty() && (mode == Mode.WATCH || finished.contains(UNKNOWN));
        // An inspection says nothing of unlisted names, and to list them takes as long as the rest of it.
        if (!mayDelete && (!isOwned || isIdle || mode == Mode.INSPECT)) return true;
        Set<String> existing;
        try {
            existing = kind.existing();
        } catch (ExecutionException | KafkaException | IOException | Refusal error) {
            for (String name : absent) report.fail(name, error);
            if (isOwned) report.fail(UNKNOWN, error);
            open.removeAll(absent);
            forget.removeIf(name -> settings.owns(section, name));
            return !mayDelete;
        }
        finished.add(UNKNOWN);
        Map<String, String> unlisted = new HashMap<>();
        for (String name : existing) if (!listed.containsKey(name)) unlisted.put(name, kind.id(name));
        Selection selection = new Selection(
                settings, section, ledger.isDurable() ? dropped : Map.of(), unlisted, isSweep, kept.names());
        selection.keep.forEach(
                (name, why) -> report.note(name, "not listed, and stays: " + why + ". `state: absent` deletes it."));
        forget.removeAll(selection.delete);
        for (String name : open) if (!existing.contains(name)) missing.add(name);
        for (String name : forget) if (!existing.contains(name)) missing.add(name);
        for (String name : absent) if (existing.contains(name)) deletions.add(name);
        for (String name : selection.delete) if (!finished.contains(name)) deletions.add(name);
        open.addAll(deletions);
        return true;
    }

    /** An entry is applied if it differs from the record. Otherwise a difference is drift. */
    private void chooseListed() {
        open.clear();
        Set<String> compared = new HashSet<>();
        Set<String> rotated = mode == Mode.WATCH ? kind.rotated() : Set.of();
        boolean takesAll = mode.isReadOnly() || (mode == Mode.APPLY && settings.repair);
        for (String name : listed.keySet()) {
            if (finished.contains(name) || report.hasFailed(name)) continue;
            String checksum = kind.checksum(name);
            if (takesAll || checksum == null || !checksum.equals(ledger.get(name).checksum))
                applying.put(name, checksum);
            if (!applying.containsKey(name)) compared.add(name);
            if (mode != Mode.WATCH || applying.containsKey(name) || rotated.contains(name)) open.add(name);
        }
        report.beginRound(compared);
    }

    /** Leaves deletions to a later round: together with those that nobody has counted, they may be too many. */
    void holdDeletions() {
        if (kind.revokes()) return;
        for (String name : deletions)
            report.await(name, "it is not deleted while this run cannot count all entries that would go.");
        open.removeAll(deletions);
    }

    void apply() throws Exception {
        ledger.update(forget, (name, entry) -> entry.release(kind.revokes() && !missing.contains(name)));
        if (open.isEmpty()) return;
        Set<String> changing = new HashSet<>(open);
        changing.removeIf(name -> listed.containsKey(name) && !applying.containsKey(name));
        // The record comes first: after a kill, the next run must know what may have happened.
        ledger.update(changing, (name, entry) -> {
            if (!Objects.equals(entry.checksum, applying.get(name))) entry.checksum = null;
            if (missing.contains(name)) entry.id = null;
            // Data is adopted only after a success. Access that is half granted must be revoked too.
            if (missing.contains(name) || kind.revokes()) entry.owned |= !Spec.goes(listed.get(name));
        });
        try {
            kind.reconcile(open);
        } catch (ExecutionException | KafkaException | IOException | Refusal error) {
            for (String name : open) report.fail(name, error);
        }
        Set<String> ended = new HashSet<>(open);
        ended.removeIf(report::isWaiting);
        record(ended);
        finished.addAll(ended);
    }

    /** Follows a run without failures, which has deleted the connectors that go. */
    void narrowKept() throws Exception {
        try {
            kept.narrow(kind);
        } catch (ExecutionException | KafkaException | IOException | Refusal error) {
            // All names stay kept until the next run.
        }
    }

    private void record(Set<String> ended) {
        List<String> done = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        for (String name : ended) {
            if (applying.get(name) != null) (report.hasFailed(name) ? failed : done).add(name);
            else if (!listed.containsKey(name) && !report.hasFailed(name)) deleted.add(name);
        }
        ledger.forget(deleted);
        // Another run may have seen a connector work before it failed.
        ledger.update(failed, (name, entry) -> entry.checksum = null);
        ledger.complete(done, (name, entry) -> {
            entry.checksum = applying.get(name);
            entry.owned = !listed.get(name).absent;
            entry.id = entry.owned ? kind.id(name) : null;
            if (!entry.owned) entry.managed = Set.of();
        });
    }
}
