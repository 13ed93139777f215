package dev.cpgen.provision.journal;

/** A round may change nothing more. The next one begins with what exists then. */
public final class Aborted extends RuntimeException {
    public Aborted(String reason) {
        super(reason);
    }
}
