package dev.cpgen.provision.inspect;

import dev.cpgen.provision.state.User;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;

/** Finds Deny ACLs and quotas that the values do not declare. */
public final class Access {
    /** With a quota below these, an ordinary client times out. */
    private static final Map<String, Double> USABLE = Map.of(
            "producer_byte_rate", 10_240.0,
            "consumer_byte_rate", 10_240.0,
            "request_percentage", 1.0,
            "controller_mutation_rate", 0.1,
            "connection_creation_rate", 1.0);

    private Access() {}

    public static void denials(Admin admin, Scopes scopes, Findings findings) throws Exception {
        AccessControlEntryFilter denies =
                new AccessControlEntryFilter(null, null, AclOperation.ANY, AclPermissionType.DENY);
        try {
            AclBindingFilter filter = new AclBindingFilter(ResourcePatternFilter.ANY, denies);
            judgeDenials(admin.describeAcls(filter).values().get(), scopes, findings);
        } catch (ExecutionException error) {
            // Brokers without an authorizer have no ACLs.
            if (!(error.getCause() instanceof SecurityDisabledException)) throw error;
        }
    }

    static void judgeDenials(Collection<AclBinding> acls, Scopes scopes, Findings findings) {
        for (AclBinding acl : acls) {
            String principal = acl.entry().principal();
            User user = scopes.find(state -> state.users, principal);
            boolean isDeclared =
                    user != null && user.acls != null && user.acls.stream().anyMatch(own -> declares(own, acl));
            if (isDeclared || !scopes.answersFor(principal)) continue;
            ResourcePattern on = acl.pattern();
            String resource = word(on.resourceType()) + " " + on.name();
            findings.add(
                    "deny-acl",
                    "principal",
                    principal,
                    "deny " + word(acl.entry().operation()) + " on " + resource
                            + (on.patternType() == PatternType.PREFIXED ? "*" : ""));
        }
    }

    private static boolean declares(User.Acl own, AclBinding acl) {
        ResourcePattern on = acl.pattern();
        return names(own.permission, AclPermissionType.DENY)
                && own.name.equals(on.name())
                && names(own.resource, on.resourceType())
                && names(own.pattern, on.patternType())
                && own.operations.stream()
                        .anyMatch(one -> names(one, acl.entry().operation()));
    }

    private static boolean names(String word, Enum<?> constant) {
        return word.replace("_", "").equalsIgnoreCase(constant.name().replace("_", ""));
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    public static void quotas(Admin admin, Scopes scopes, Findings findings) throws Exception {
        judgeQuotas(
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get(), scopes, findings);
    }

    /** A default quota limits everybody. That of one user or client is ordinary, unless it is too small to work with. */
    static void judgeQuotas(Map<ClientQuotaEntity, Map<String, Double>> all, Scopes scopes, Findings findings) {
        all.forEach((entity, quotas) -> {
            Map<String, String> names = new TreeMap<>();
            entity.entries().forEach((type, name) -> names.put(type, name == null ? "*" : name));
            String principal = "User:" + names.getOrDefault(ClientQuotaEntity.USER, "*");
            if (isDeclared(names, scopes) || !scopes.answersFor(principal)) return;
            boolean isDefault = names.values().stream().allMatch("*"::equals);
            StringJoiner text = new StringJoiner(", ");
            new TreeMap<>(quotas).forEach((name, value) -> {
                if (isDefault || value < USABLE.getOrDefault(name, 0.0))
                    text.add(name + "="
                            + BigDecimal.valueOf(value).stripTrailingZeros().toPlainString());
            });
            boolean isOfUser = !isDefault && names.keySet().equals(Set.of(ClientQuotaEntity.USER));
            if (text.length() == 0 || (isOfUser && scopes.areOfPlatform(quotas))) return;
            findings.add(
                    "client-quota",
                    String.join("+", names.keySet()),
                    String.join("+", names.values()),
                    text.toString());
        });
    }

    private static boolean isDeclared(Map<String, String> entity, Scopes scopes) {
        if (entity.size() != 1 || entity.containsKey(ClientQuotaEntity.IP)) return false;
        String client = entity.get(ClientQuotaEntity.CLIENT_ID);
        if (client != null) return scopes.find(state -> state.clients, client) != null;
        User user = scopes.find(state -> state.users, "User:" + entity.get(ClientQuotaEntity.USER));
        return user != null && user.quotas != null;
    }
}
