package dev.cpgen.provision.kind;

import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Spec;
import dev.cpgen.provision.state.User;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/** Quotas of users. */
final class Quotas {
    private final Admin admin;
    private final Map<String, User> wanted;
    /** Returns the principal of an entry. */
    private final UnaryOperator<String> principalOf;

    private final Writer writer;

    Quotas(Admin admin, Map<String, User> wanted, UnaryOperator<String> principalOf, Writer writer) {
        this.principalOf = principalOf;
        this.admin = admin;
        this.wanted = wanted;
        this.writer = writer;
    }

    /** Returns the quotas of each principal. Some may be for one client id of the user only. */
    Map<String, Map<ClientQuotaEntity, Map<String, Double>>> existing() throws Exception {
        Map<String, Map<ClientQuotaEntity, Map<String, Double>>> users = new HashMap<>();
        read(admin, ClientQuotaEntity.USER).forEach((entity, quotas) -> {
            String name = entity.entries().get(ClientQuotaEntity.USER);
            users.computeIfAbsent("User:" + (name == null ? "*" : name), none -> new HashMap<>())
                    .put(entity, quotas);
        });
        return users;
    }

    void reconcile(Set<String> names) throws Exception {
        Map<String, Map<ClientQuotaEntity, Map<String, Double>>> existing = null;
        Map<String, Change<List<ClientQuotaAlteration>>> changes = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            boolean isAbsent = Spec.goes(wanted.get(name));
            Map<String, Double> quotas = isAbsent ? Map.of() : wanted.get(name).quotas;
            String principal = principalOf.apply(name);
            // Several of the platform's clients may be one user. If the values list that user, its own quotas count.
            User listed = name.equals(principal) ? null : wanted.get(principal);
            if (quotas == null || (listed != null && listed.quotas != null) || !seen.add(principal)) continue;
            if (existing == null) existing = existing();
            Map<ClientQuotaEntity, Map<String, Double>> now = existing.getOrDefault(principal, Map.of());
            List<ClientQuotaAlteration> parts = new ArrayList<>();
            StringJoiner text = new StringJoiner(", ");
            if (isAbsent) {
                now.forEach((entity, old) -> parts.add(alteration(entity, old, quotas, text)));
            } else {
                ClientQuotaEntity entity =
                        entity(ClientQuotaEntity.USER, principal.substring(principal.indexOf(':') + 1));
                ClientQuotaAlteration part = alteration(entity, now.getOrDefault(entity, Map.of()), quotas, text);
                if (!part.ops().isEmpty()) parts.add(part);
            }
            if (parts.isEmpty()) continue;
            Outcome outcome = isAbsent ? Outcome.DELETED : Outcome.CHANGED;
            changes.put(name, new Change<>(outcome, "quotas: " + text, "change quotas: " + text, parts));
        }
        alter(admin, writer, changes);
    }

    /** Returns the quotas of all entities that name a user, or a client id. */
    static Map<ClientQuotaEntity, Map<String, Double>> read(Admin admin, String type) throws Exception {
        ClientQuotaFilter filter = ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType(type)));
        return admin.describeClientQuotas(filter).entities().get();
    }

    /** `*` is Kafka's default entity, whose quotas hold for all that have none of their own. */
    static ClientQuotaEntity entity(String type, String name) {
        return new ClientQuotaEntity(Collections.singletonMap(type, name.equals("*") ? null : name));
    }

    static void alter(Admin admin, Writer writer, Map<String, Change<List<ClientQuotaAlteration>>> changes)
            throws Exception {
        writer.change(changes, List::size, parts -> {
            Map<ClientQuotaEntity, KafkaFuture<Void>> answers =
                    admin.alterClientQuotas(Writer.flatten(parts)).values();
            return Writer.join(parts, part -> answers.get(part.entity()));
        });
    }

    static ClientQuotaAlteration alteration(
            ClientQuotaEntity entity, Map<String, Double> old, Map<String, Double> quotas, StringJoiner text) {
        List<ClientQuotaAlteration.Op> operations = new ArrayList<>();
        quotas.forEach((name, value) -> {
            Double now = old.get(name);
            if (value.equals(now)) return;
            operations.add(new ClientQuotaAlteration.Op(name, value));
            text.add(name + " " + (now == null ? "none" : plain(now)) + " to " + plain(value));
        });
        old.forEach((name, now) -> {
            if (quotas.containsKey(name)) return;
            operations.add(new ClientQuotaAlteration.Op(name, null));
            text.add(name + " " + plain(now) + " to none");
        });
        return new ClientQuotaAlteration(entity, operations);
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
