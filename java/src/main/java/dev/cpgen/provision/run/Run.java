package dev.cpgen.provision.run;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.journal.Aborted;
import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.Spec;
import dev.cpgen.provision.state.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Makes one scope what its state says, in rounds. Between two rounds, other runs get the lock. */
public final class Run {
    private static final String OUTDATED = "The record has later values than this pod. If this lasts, check the clocks"
            + " of the nodes, and that no other platform has the same provisioning.recordTopic.";

    private final State state;
    private final Journal journal;
    private final Mode mode;
    private final Runnable guard;
    private final Printer printer;
    private final List<Section> sections = new ArrayList<>();
    /** What this run has deleted or would delete, by section and name. */
    private final Map<String, String> deletions = new LinkedHashMap<>();

    /** Prepares a run. `guard` is called before each change, and may abort the round. */
    public Run(State state, Journal journal, Mode mode, Runnable guard, Printer printer) {
        this.state = state;
        this.journal = journal;
        this.mode = mode;
        this.guard = guard;
        this.printer = printer;
    }

    /** Creates the calls of a kind. */
    public interface Factory {
        Kind create(Writer writer, Report report, Ledger ledger);
    }

    /** Adds a kind, such as `topic`. */
    public void add(String kind, Map<String, ? extends Spec> listed, Factory factory) {
        Report report = new Report(kind, listed.keySet(), mode, printer);
        Ledger ledger = ledger(report.section());
        Writer writer = new Writer(report, () -> {
            guard.run();
            journal.fence();
        });
        sections.add(new Section(state.settings, listed, factory.create(writer, report, ledger), ledger, report, mode));
    }

    public boolean isInspection() {
        return mode == Mode.INSPECT;
    }

    private Ledger ledger(String section) {
        return new Ledger(journal, section, state.settings.team, mode.isReadOnly());
    }

    /** Works on all open entries. A writer has the lock. Returns true if the run has ended. */
    public boolean round(Snapshot snapshot, boolean isLate) throws Exception {
        guard.run();
        if (!mode.isReadOnly() && !journal.admit(snapshot)) throw new Aborted(OUTDATED);
        Ledger sweeps = ledger(Journal.SWEEPS);
        boolean isSweep = isSweep(sweeps.get(state.settings.team));
        for (Section section : sections) section.kept.remember();
        boolean isCounted = true;
        for (Section section : sections) isCounted &= section.plan(isSweep);
        limitDeletions();
        if (!isCounted) sections.forEach(Section::holdDeletions);
        for (Section section : sections) section.apply();
        if (any(Report::isWorking) || (any(Report::isAnyWaiting) && !isLate)) return false;
        for (Section section : sections) section.report.giveUp();
        if (!mode.isReadOnly() && isSuccess()) for (Section section : sections) section.narrowKept();
        if (mode == Mode.APPLY && state.settings.isTeam()) {
            sweeps.update(Set.of(state.settings.team), (team, entry) -> {
                // The first values count as swept, so that a retry or a repeat of their Job only reports too.
                boolean isDone = !entry.owned || (isSweep && isSuccess());
                if (!state.state.equals(entry.checksum)) entry.checksum = isDone ? state.state : null;
                entry.owned = true;
            });
        }
        return true;
    }

    /** True if unlisted names go: never in a team's first run, and without `repair` once for each change of its values. */
    private boolean isSweep(Applied last) {
        if (!state.settings.deleteUnlisted || !last.owned || mode == Mode.WATCH || isInspection()) return false;
        return mode == Mode.REPORT || state.settings.repair || !state.state.equals(last.checksum);
    }

    private void limitDeletions() {
        boolean isFirst = !any(Report::hasChanges);
        for (Section section : sections)
            for (String name : section.deletions) deletions.put(section.report.section() + "/" + name, name);
        int most = state.settings.maxDeletions;
        if (deletions.size() <= most) return;
        throw new Refusal(
                "This run would delete " + deletions.size() + " entries, and provisioning.maxDeletions allows "
                        + most + (isFirst ? ". Nothing is changed." : ". Nothing more is changed.")
                        + " If all of them may go, write a higher number: " + String.join(", ", deletions.values()));
    }

    /** True if an entry of a section, such as `topics`, is not done in this round. */
    public boolean isWaiting(String section) {
        return any(report -> report.section().equals(section) && report.isAnyWaiting());
    }

    private boolean any(Predicate<Report> test) {
        return sections.stream().anyMatch(section -> test.test(section.report));
    }

    private boolean isSuccess() {
        return !any(report -> !report.isSuccess());
    }

    /** Prints the summary. Returns true if the run has succeeded. */
    public boolean finish() {
        for (Section section : sections) {
            boolean isQuiet = mode == Mode.WATCH && !section.report.hasChanges() && section.report.isSuccess();
            if (section.isUsed() && !isQuiet) printer.print(section.report.summary());
        }
        if (any(Report::hasDrift))
            printer.print("Drift stays. Set provisioning.repair to correct it, or change the values.");
        return isSuccess();
    }
}
