package dev.cpgen.common;

/** A mistake that somebody has to correct. Its message says how. */
public final class Refusal extends RuntimeException {
    public Refusal(String message) {
        super(message);
    }
}
