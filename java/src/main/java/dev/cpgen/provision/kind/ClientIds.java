package dev.cpgen.provision.kind;

import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Kind;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.ClientId;
import dev.cpgen.provision.state.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** Quotas of client ids, whatever their user. */
final class ClientIds implements Kind {
    private final Admin admin;
    private final Map<String, ClientId> wanted;
    private final Writer writer;

    ClientIds(Admin admin, Map<String, ClientId> wanted, Writer writer) {
        this.admin = admin;
        this.wanted = wanted;
        this.writer = writer;
    }

    @Override
    public String checksum(String name) {
        return Json.checksum(wanted.get(name));
    }

    @Override
    public void reconcile(Set<String> names) throws Exception {
        Map<ClientQuotaEntity, Map<String, Double>> now = Quotas.read(admin, ClientQuotaEntity.CLIENT_ID);
        Map<String, Change<List<ClientQuotaAlteration>>> changes = new TreeMap<>();
        for (String name : names) {
            ClientQuotaEntity entity = Quotas.entity(ClientQuotaEntity.CLIENT_ID, name);
            StringJoiner text = new StringJoiner(", ");
            ClientQuotaAlteration part =
                    Quotas.alteration(entity, now.getOrDefault(entity, Map.of()), wanted.get(name).quotas, text);
            if (!part.ops().isEmpty()) changes.put(name, Change.update("quotas: " + text, List.of(part)));
        }
        Quotas.alter(admin, writer, changes);
    }
}
