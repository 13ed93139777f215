package dev.cpgen.provision.state;

import java.util.Map;

/** A topic. A number that is null stays as it is. */
public final class Topic extends Spec {
    public Integer partitions;
    public Short replicas;
    public Map<String, String> config = Map.of();
    /** True for the copy of a mirror, which sets its retention. */
    public Boolean copy;
}
