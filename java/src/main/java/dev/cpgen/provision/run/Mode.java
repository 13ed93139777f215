package dev.cpgen.provision.run;

/** What a run is for. */
public enum Mode {
    /** Applies what has changed in the values. It reports or repairs drift of the rest. */
    APPLY,
    /** Compares everything, and changes nothing. */
    REPORT,
    /** Applies what has changed in the values or in Secrets, and looks at nothing else. */
    WATCH,
    /** Compares the listed entries for `cpgen status`, and changes nothing. It samples those that cost a request each. */
    INSPECT;

    public boolean isReadOnly() {
        return this == REPORT || this == INSPECT;
    }
}
