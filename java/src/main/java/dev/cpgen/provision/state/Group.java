package dev.cpgen.provision.state;

import java.util.Map;

/** The configuration of a consumer, share or Streams group. */
public final class Group extends Spec {
    public Map<String, String> config = Map.of();
}
