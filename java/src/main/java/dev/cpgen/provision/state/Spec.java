package dev.cpgen.provision.state;

/** An entry of a section. */
public abstract class Spec {
    public boolean absent;

    /** True if an entry that a run works on shall go: it says so, or it is not listed. */
    public static boolean goes(Spec spec) {
        return spec == null || spec.absent;
    }
}
