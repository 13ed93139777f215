package dev.cpgen.provision.inspect;

import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/** Hands out some of many names in each turn, so that all come up, and no turn costs more than another. */
final class Rotation {
    private final int size;
    private String last = "";

    Rotation(int size) {
        this.size = size;
    }

    /** Returns the names that follow those of the previous turn. */
    Set<String> next(Set<String> names) {
        NavigableSet<String> sorted = new TreeSet<>(names);
        Set<String> due = new TreeSet<>();
        while (due.size() < Math.min(size, sorted.size())) {
            String following = sorted.higher(last);
            last = following == null ? sorted.first() : following;
            due.add(last);
        }
        return due;
    }
}
