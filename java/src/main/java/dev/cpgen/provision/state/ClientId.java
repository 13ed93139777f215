package dev.cpgen.provision.state;

import java.util.Map;

/** The quotas of the clients with one `client.id`. */
public final class ClientId extends Spec {
    public Map<String, Double> quotas = Map.of();
}
