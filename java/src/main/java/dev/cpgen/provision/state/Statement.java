package dev.cpgen.provision.state;

import java.util.Map;

/** A statement of ksqlDB. */
public final class Statement extends Spec {
    /** A key of {@link State#ksql}. */
    public String server;

    public int number;
    public String statement;
    public Map<String, String> properties = Map.of();
    public String checksum;
}
