package dev.cpgen.provision.run;

import dev.cpgen.provision.run.Report.Outcome;

/** A change of one entry, with the part of a request that makes it. */
public final class Change<T> {
    final Outcome outcome;
    /** Says what has happened, such as `deleted`. */
    final String done;
    /** Says it behind `would`, such as `be deleted`. */
    final String planned;

    final T part;
    /** True if clients fail until it is made. */
    final boolean isMissed;

    public Change(Outcome outcome, String done, String planned, T part) {
        this(outcome, done, planned, part, outcome == Outcome.CREATED);
    }

    private Change(Outcome outcome, String done, String planned, T part, boolean isMissed) {
        this.isMissed = isMissed;
        this.outcome = outcome;
        this.done = done;
        this.planned = planned;
        this.part = part;
    }

    public static <T> Change<T> create(String details, T part) {
        return new Change<>(Outcome.CREATED, "created" + details, "be created" + details, part);
    }

    /** Returns a change of an existing user, who is locked out without it. */
    public static <T> Change<T> admit(String done, String planned, T part) {
        return new Change<>(Outcome.CHANGED, done, planned, part, true);
    }

    /** Returns a change with a text such as `6 to 12 partitions`. */
    public static <T> Change<T> update(String text, T part) {
        return new Change<>(Outcome.CHANGED, text, "change " + text, part);
    }

    public static <T> Change<T> delete(T part) {
        return new Change<>(Outcome.DELETED, "deleted", "be deleted", part);
    }
}
