package dev.cpgen.provision.run;

/** The log of a run. */
public interface Printer {
    void print(String line);
}
