package dev.cpgen.provision.kind;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.run.Kind;
import dev.cpgen.provision.run.Ledger;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Settings;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.User;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;

/** Users with their passwords, ACLs and quotas. A team knows the users of the platform's components, and never changes them. */
final class Users implements Kind {
    private final Map<String, User> wanted;
    private final Settings settings;
    private final Report report;
    private final Ledger ledger;
    /** The principal of each entry of a component. Other entries are named after theirs. */
    private final Map<String, String> components = new TreeMap<>();
    /** Set if the principal of a component cannot be read. It could then be any user. */
    private Refusal unreadable;

    private final Passwords passwords;
    private final Acls acls;
    private final Quotas quotas;

    Users(Admin admin, Properties client, State state, Writer writer, Report report, Ledger ledger) {
        wanted = state.users;
        settings = state.settings;
        this.report = report;
        this.ledger = ledger;
        wanted.forEach((name, user) -> {
            try {
                if (user.principalFrom != null) components.put(name, Principals.of(user.principalFrom));
            } catch (Refusal error) {
                unreadable = error;
                report.fail(name, error);
            }
        });
        passwords = new Passwords(
                admin, new Logins(client, settings.logins), wanted, writer, report, ledger.shared("passwords"));
        acls = new Acls(admin, state, this::id, writer, report, ledger);
        quotas = new Quotas(admin, wanted, this::id, writer);
    }

    /** Returns the entries that a scope applies. Those of the components are the platform's. */
    static Map<String, User> listed(State state) {
        Map<String, User> listed = new TreeMap<>(state.users);
        listed.values().removeIf(user -> user.principalFrom != null && state.settings.isTeam());
        return listed;
    }

    @Override
    public Set<String> existing() throws Exception {
        if (unreadable != null) throw unreadable;
        Set<String> known = new HashSet<>(ledger.all().keySet());
        known.addAll(wanted.keySet());
        Set<String> existing = new HashSet<>(acls.existing(known).keySet());
        if (!settings.managedLogins) {
            existing.addAll(passwords.existing().keySet());
            existing.addAll(quotas.existing().keySet());
        }
        existing.removeIf(name -> components.containsValue(name) && !wanted.containsKey(name));
        existing.addAll(components.keySet());
        return existing;
    }

    @Override
    public String checksum(String name) {
        return Json.checksum(wanted.get(name), id(name));
    }

    @Override
    public String id(String name) {
        return components.getOrDefault(name, name);
    }

    @Override
    public Set<String> rotated() {
        return passwords.rotated(wanted.keySet());
    }

    @Override
    public boolean revokes() {
        return true;
    }

    @Override
    public void reconcile(Set<String> names) throws Exception {
        if (unreadable != null) throw unreadable;
        Set<String> own = new TreeSet<>(names);
        components.forEach((name, principal) -> {
            String before = ledger.get(name).id;
            if (settings.isTeam()) {

                if (own.remove(principal))
                    report.fail(principal, "the platform's components are this user. Remove it from the team.");
            } else if (before != null && !before.equals(principal)) {
                report.note(
                        before,
                        "keeps the ACLs of the components. List it with `state: absent` once they have restarted.");
            }
        });
        if (!settings.managedLogins) passwords.reconcile(own);
        acls.reconcile(own);
        if (!settings.managedLogins) quotas.reconcile(own);
    }
}
