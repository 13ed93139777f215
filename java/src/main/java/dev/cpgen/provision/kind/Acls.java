package dev.cpgen.provision.kind;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Ledger;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Settings;
import dev.cpgen.provision.state.Spec;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.User;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** ACLs of users. */
final class Acls {
    private final Admin admin;
    private final Map<String, User> wanted;
    private final Settings settings;
    private final UnaryOperator<String> principalOf;
    private final Writer writer;
    private final Report report;
    private final Ledger ledger;

    Acls(Admin admin, State state, UnaryOperator<String> principalOf, Writer writer, Report report, Ledger ledger) {
        this.admin = admin;
        this.principalOf = principalOf;
        this.writer = writer;
        this.report = report;
        this.ledger = ledger;
        wanted = state.users;
        settings = state.settings;
    }

    /** Returns the ACLs of each principal, at least of these entries. */
    Map<String, Set<AclBinding>> existing(Set<String> names) throws Exception {
        Map<String, Set<AclBinding>> acls = new HashMap<>();
        for (AclBinding acl : describe(AclBindingFilter.ANY))
            acls.computeIfAbsent(acl.entry().principal(), none -> new LinkedHashSet<>())
                    .add(acl);
        if (!settings.managedLogins) return acls;
        // Confluent Cloud lists accounts by numeric ids, unless the filter names them.
        for (String name : names) {
            String principal = principalOf.apply(name);
            AccessControlEntryFilter own =
                    new AccessControlEntryFilter(principal, null, AclOperation.ANY, AclPermissionType.ANY);
            for (AclBinding acl : describe(new AclBindingFilter(ResourcePatternFilter.ANY, own))) {
                AccessControlEntry entry = acl.entry();
                entry = new AccessControlEntry(principal, entry.host(), entry.operation(), entry.permissionType());
                acls.computeIfAbsent(principal, none -> new LinkedHashSet<>())
                        .add(new AclBinding(acl.pattern(), entry));
            }
        }
        return acls;
    }

    private Collection<AclBinding> describe(AclBindingFilter filter) throws Exception {
        try {
            return admin.describeAcls(filter).values().get();
        } catch (ExecutionException error) {
            // Brokers without an authorizer have no ACLs.
            if (error.getCause() instanceof SecurityDisabledException) return List.of();
            throw error;
        }
    }

    void reconcile(Set<String> names) throws Exception {
        Set<String> own = new TreeSet<>(names);
        own.removeIf(name -> !Spec.goes(wanted.get(name)) && wanted.get(name).acls == null);
        if (own.isEmpty()) return;
        Map<String, Set<AclBinding>> listed = listed();
        Map<String, Set<AclBinding>> existing = existing(own);
        Map<String, Change<Set<AclBinding>>> additions = new TreeMap<>();
        Map<String, Change<Set<AclBinding>>> removals = new TreeMap<>();
        Map<String, Set<String>> managed = new HashMap<>();
        for (String name : own) {
            String principal = principalOf.apply(name);
            boolean goes = Spec.goes(wanted.get(name));
            AclPlan plan = new AclPlan(
                    listed.getOrDefault(principal, Set.of()),
                    existing.getOrDefault(principal, Set.of()),
                    settings.isTeam() ? ledger.get(name) : null,
                    goes);
            if (report.mayChange(name)) managed.put(name, plan.managed);
            String added = text(plan.add);
            String removed = text(plan.remove);
            if (!added.isEmpty())
                additions.put(name, Change.admit("ACLs added: " + added, "add ACLs: " + added, plan.add));
            Outcome outcome = goes ? Outcome.DELETED : Outcome.CHANGED;
            if (!removed.isEmpty())
                removals.put(
                        name,
                        new Change<>(outcome, "ACLs removed: " + removed, "remove ACLs: " + removed, plan.remove));
            if (!plan.foreign.isEmpty())
                report.note(name, "keeps ACLs that the record does not show as the team's: " + text(plan.foreign));
        }
        ledger.intend(managed);
        writer.change(
                additions,
                Set::size,
                parts -> Writer.join(
                        parts, admin.createAcls(Writer.flatten(parts)).values()::get));
        writer.change(removals, Set::size, parts -> {
            List<AclBindingFilter> request =
                    Writer.flatten(parts).stream().map(AclBinding::toFilter).collect(Collectors.toList());
            Map<AclBindingFilter, ? extends KafkaFuture<?>> answers =
                    admin.deleteAcls(request).values();
            return Writer.join(parts, acl -> answers.get(acl.toFilter()));
        });
    }

    /** Returns the wanted ACLs by principal. Two entries with the same one have the ACLs of both. */
    private Map<String, Set<AclBinding>> listed() {
        Map<String, Set<AclBinding>> all = new HashMap<>();
        wanted.forEach((name, user) -> {
            if (user.acls == null) return;
            String principal = principalOf.apply(name);
            for (User.Acl acl : user.acls)
                all.computeIfAbsent(principal, none -> new LinkedHashSet<>()).addAll(bindings(principal, acl));
        });
        return all;
    }

    private static List<AclBinding> bindings(String principal, User.Acl acl) {
        ResourceType type = ResourceType.fromString(constant(acl.resource));
        PatternType pattern = PatternType.fromString(constant(acl.pattern));
        AclPermissionType permission = AclPermissionType.fromString(constant(acl.permission));
        List<AclBinding> bindings = new ArrayList<>();
        for (String name : acl.operations) {
            AclOperation operation = AclOperation.fromString(constant(name));
            if (type.isUnknown() || pattern.isUnknown() || permission.isUnknown() || operation.isUnknown()) {
                throw new Refusal(
                        "Kafka does not know this ACL: " + Json.text(acl) + ". Correct its resource or operations.");
            }
            bindings.add(new AclBinding(
                    new ResourcePattern(type, acl.name, pattern),
                    new AccessControlEntry(principal, acl.host, operation, permission)));
        }
        return bindings;
    }

    /** Returns a word such as `transactionalId` as a constant of Kafka. */
    private static String constant(String word) {
        return word.replaceAll("([a-z])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String text(Set<AclBinding> acls) {
        Set<String> texts = new TreeSet<>();
        for (AclBinding acl : acls) {
            ResourcePattern resource = acl.pattern();
            texts.add(word(acl.entry().permissionType()) + " "
                    + word(acl.entry().operation()) + " on " + word(resource.resourceType())
                    + " " + resource.name() + (resource.patternType() == PatternType.PREFIXED ? "*" : "")
                    + (acl.entry().host().equals("*")
                            ? ""
                            : " from " + acl.entry().host()));
        }
        return String.join("; ", texts);
    }
}
