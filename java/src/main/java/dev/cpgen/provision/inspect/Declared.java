package dev.cpgen.provision.inspect;

import dev.cpgen.provision.run.Printer;
import dev.cpgen.provision.run.TriedPasswords;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Turns what the runs of one scope report into findings. It lasts across inspections, to continue its samples. */
public final class Declared implements Printer {
    /** So many passwords and so many schemas are compared in one inspection. */
    private static final int SAMPLE = 10;

    private final Map<String, Rotation> rotations = new HashMap<>();
    private final TriedPasswords passwords =
            new TriedPasswords(() -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()));
    private Set<String> different = new HashSet<>();
    private Set<String> wasDifferent = Set.of();
    private Findings findings = new Findings();

    /** Begins an inspection. */
    public Declared into(Findings next) {
        findings = next;
        wasDifferent = different;
        different = new HashSet<>();
        return this;
    }

    /** Says whether a reader has asked for this inspection. */
    public Declared asked(boolean isAsked) {
        passwords.begin(isAsked);
        return this;
    }

    @Override
    public Optional<TriedPasswords> triedPasswords() {
        return Optional.of(passwords);
    }

    @Override
    public void print(String line) {}

    @Override
    public void differs(String kind, String name, boolean isMissing, String text) {
        different.add(kind + " " + name);
        findings.add(isMissing ? "declared-missing" : "declared-differs", kind, name.replaceFirst("^User:", ""), text);
    }

    @Override
    public void unknown(String kind, String reason) {
        findings.unchecked.putIfAbsent("declared " + kind + "s", reason);
    }

    @Override
    public void failed(String kind, Throwable error) {
        findings.fail("declared " + kind + "s", error);
    }

    /** An entry that differs stays in the sample, or its finding would come and go. */
    @Override
    public Set<String> sample(String kind, Set<String> names) {
        Set<String> due =
                rotations.computeIfAbsent(kind, none -> new Rotation(SAMPLE)).next(names);
        for (String name : names) if (wasDifferent.contains(kind + " " + name)) due.add(name);
        return due;
    }
}
