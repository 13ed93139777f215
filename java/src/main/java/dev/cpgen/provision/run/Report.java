package dev.cpgen.provision.run;

import dev.cpgen.common.Refusal;
import dev.cpgen.common.Trouble;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.TopicExistsException;

/** What has happened to each entry of one kind, and the lines that say so. */
public final class Report {
    /** What happened to an entry, in the order of importance. */
    public enum Outcome {
        UNCHANGED,
        DRIFTED,
        CHANGED,
        CREATED,
        DELETED,
        FAILED
    }

    private final String kind;
    private final Mode mode;
    private final Printer printer;
    private final Map<String, Outcome> outcomes = new TreeMap<>();
    private final Map<String, String> waiting = new LinkedHashMap<>();
    private final Set<String> said = new HashSet<>();
    /** The entries whose differences are drift, which stays. */
    private Set<String> compared = new HashSet<>();

    private boolean isWorking;

    Report(String kind, Collection<String> names, Mode mode, Printer printer) {
        this.kind = kind;
        this.mode = mode;
        this.printer = printer;
        for (String name : names) outcomes.put(name, Outcome.UNCHANGED);
    }

    /** Returns the name of the section in the state. */
    String section() {
        return kind + "s";
    }

    void beginRound(Set<String> onlyCompared) {
        compared = onlyCompared;
        waiting.clear();
        isWorking = false;
    }

    /** True if this run may change an entry. */
    public boolean mayChange(String name) {
        return !mode.isReadOnly() && !compared.contains(name);
    }

    /** True if this run takes the record's word for what only a costly test would show. Runs that look for drift do not. */
    public boolean trustsRecord(String name) {
        return mode != Mode.INSPECT && compared.contains(name);
    }

    /** Notes that a test cannot be made. Returns true in an inspection, which then claims no difference. */
    public boolean leavesOpen(String reason, boolean hasFailed) {
        if (hasFailed) printer.failed(kind, new Refusal(reason));
        else printer.unknown(kind, reason);
        return mode == Mode.INSPECT;
    }

    /** Runs a step whose changes of these entries are no repair of drift, such as a new password. */
    public void enforce(Set<String> names, Writer.Action step) throws Exception {
        Set<String> lifted = new HashSet<>();
        for (String name : names) if (compared.remove(name)) lifted.add(name);
        try {
            step.run();
        } finally {
            compared.addAll(lifted);
        }
    }

    /** Notes a change that was made or only found. Returns false if this run has made the same one before. */
    boolean changed(String name, Change<?> change) {
        reach(name, compared.contains(name) ? Outcome.DRIFTED : change.outcome);
        if (mode.isReadOnly()) printer.differs(kind, name, change.isMissed, "it would " + change.planned);
        String would = compared.contains(name) ? ": drift, would " : ": would ";
        return say(name, mayChange(name) ? ": " + change.done : would + change.planned);
    }

    /** Returns those of the entries that this run compares, if each costs requests of its own. */
    public Set<String> sample(Set<String> names) {
        return printer.sample(kind, names);
    }

    public Optional<TriedPasswords> triedPasswords() {
        return printer.triedPasswords();
    }

    /** Prints something that the user should know. */
    public void note(String name, String text) {
        say(name, ": " + text);
    }

    /** Lets the entry wait if the error may pass, and else ends it. */
    public void fail(String name, Exception error) {
        Throwable cause = error instanceof ExecutionException ? error.getCause() : error;
        printer.failed(kind, cause);
        // The broker that listed the topics may not know a new one yet.
        if (cause instanceof TopicExistsException || Trouble.mayPass(cause)) await(name, Trouble.advice(cause));
        else fail(name, Trouble.advice(cause));
    }

    public void fail(String name, String reason) {
        waiting.remove(name);
        say(name, " FAILED: " + reason);
        reach(name, Outcome.FAILED);
    }

    /** Ends an entry with a difference that no run may correct. That is a failure, unless it is drift. */
    public void refuse(String name, String reason) {
        printer.differs(kind, name, false, reason);
        if (compared.contains(name)) {
            note(name, "drift, " + reason);
            reach(name, Outcome.DRIFTED);
        } else {
            fail(name, reason);
        }
    }

    /** Compares an entry again that has just changed, however late it is. */
    public void revisit(String name) {
        if (hasFailed(name)) return;
        isWorking = true;
        waiting.put(name, "it changes at the moment. Run this Job again.");
    }

    /** Compares the entry again after a moment, because something is missing now. */
    public void await(String name, String reason) {
        boolean differs = outcomes.getOrDefault(name, Outcome.UNCHANGED) != Outcome.UNCHANGED;
        if (hasFailed(name) || (mode.isReadOnly() && differs)) return;
        waiting.put(name, reason);
        say(name, " waits: " + reason);
    }

    /** Waits for data that moves between brokers, which may take hours. */
    public void awaitMove(String name) {
        if (mayChange(name)) {
            await(name, "its replicas move to other brokers.");
            revisit(name);
        } else {
            changed(name, new Change<>(Outcome.CHANGED, "", "wait for replicas that move to other brokers", name));
        }
    }

    public boolean hasFailed(String name) {
        return outcomes.get(name) == Outcome.FAILED;
    }

    public boolean isWaiting(String name) {
        return waiting.containsKey(name);
    }

    boolean isAnyWaiting() {
        return !waiting.isEmpty();
    }

    boolean isWorking() {
        return isWorking;
    }

    /** Ends the entries that still wait. */
    void giveUp() {
        new LinkedHashMap<>(waiting).forEach(this::fail);
    }

    /** Prints a line once. Principals begin with their type, which is always the same. */
    private boolean say(String name, String text) {
        String line = kind + " " + (name.startsWith("User:") ? name.substring(5) : name) + text;
        if (!said.add(line)) return false;
        printer.print(line);
        return true;
    }

    private void reach(String name, Outcome outcome) {
        outcomes.merge(name, outcome, (old, now) -> old.compareTo(now) > 0 ? old : now);
    }

    boolean hasChanges() {
        return count(Outcome.CREATED) + count(Outcome.CHANGED) + count(Outcome.DELETED) > 0;
    }

    boolean hasDrift() {
        return count(Outcome.DRIFTED) > 0;
    }

    boolean isSuccess() {
        return count(Outcome.FAILED) == 0 && !(mode.isReadOnly() && hasChanges());
    }

    /** Returns a line such as `topics: 2 created, 0 changed, 0 deleted, 10 unchanged, 1 failed`. */
    String summary() {
        String changes = String.format(
                mode.isReadOnly() ? "would create %s, change %s, delete %s; " : "%s created, %s changed, %s deleted, ",
                count(Outcome.CREATED),
                count(Outcome.CHANGED),
                count(Outcome.DELETED));
        return section() + ": " + changes + count(Outcome.UNCHANGED) + " unchanged, " + count(Outcome.FAILED)
                + " failed" + (hasDrift() ? ", " + count(Outcome.DRIFTED) + " drifted" : "");
    }

    private long count(Outcome outcome) {
        return outcomes.values().stream().filter(outcome::equals).count();
    }
}
