package dev.cpgen.provision.kind;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Ledger;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.TriedPasswords;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Mount;
import dev.cpgen.provision.state.Spec;
import dev.cpgen.provision.state.User;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;

/** SCRAM credentials. A password follows its Secret, also when the values have not changed. */
final class Passwords {
    private final Admin admin;
    private final Logins logins;
    private final Map<String, User> wanted;
    private final Writer writer;
    private final Report report;
    private final Ledger ledger;
    /** The checksums of the passwords that this run has set or tried. */
    private final Map<String, String> confirmed = new HashMap<>();

    Passwords(Admin admin, Logins logins, Map<String, User> wanted, Writer writer, Report report, Ledger ledger) {
        this.admin = admin;
        this.logins = logins;
        this.wanted = wanted;
        this.writer = writer;
        this.report = report;
        this.ledger = ledger;
    }

    /** Returns the users that have a password, each with its mechanisms. */
    Map<String, Set<ScramMechanism>> existing() throws Exception {
        return mechanisms(admin.describeUserScramCredentials().all().get());
    }

    private static Map<String, Set<ScramMechanism>> mechanisms(Map<String, UserScramCredentialsDescription> described) {
        Map<String, Set<ScramMechanism>> users = new HashMap<>();
        described.forEach((name, user) -> {
            for (ScramCredentialInfo info : user.credentialInfos())
                users.computeIfAbsent("User:" + name, none -> new HashSet<>()).add(info.mechanism());
        });
        return users;
    }

    /** Returns the users whose Secret is not the recorded one. */
    Set<String> rotated(Set<String> names) {
        Set<String> rotated = new TreeSet<>();
        for (String name : names) {
            User.Scram scram = scram(name);
            try {
                if (scram != null
                        && !logins.checksum(scram, Principals.password(scram)).equals(ledger.get(name).checksum))
                    rotated.add(name);
            } catch (Refusal unreadable) {
                rotated.add(name);
            }
        }
        return rotated;
    }

    private User.Scram scram(String name) {
        return Spec.goes(wanted.get(name)) ? null : wanted.get(name).scram;
    }

    void reconcile(Set<String> names) throws Exception {
        Set<String> present = new TreeSet<>();
        Set<String> absent = new TreeSet<>();
        for (String name : names) {
            if (scram(name) != null) present.add(name);
            else if (Spec.goes(wanted.get(name))) absent.add(name);
        }
        if (present.isEmpty() && absent.isEmpty()) return;
        var described = admin.describeUserScramCredentials().all().get();
        Map<String, Set<ScramMechanism>> existing = mechanisms(described);
        remove(absent, existing);
        ledger.forget(absent);
        Set<String> untried = new TreeSet<>(present);
        untried.retainAll(existing.keySet());
        Set<String> sample = new HashSet<>(report.sample(untried));
        report.triedPasswords().ifPresent(tried -> sample.addAll(tried.changed(versions(untried, described))));
        untried.removeAll(sample);
        present.removeAll(untried);
        report.enforce(rotated(present), () -> set(present, existing));
        // A user keeps its old mechanism until it has the new one.
        present.removeIf(name -> report.mayChange(name) && !confirmed.containsKey(name));
        remove(present, existing);
    }

    /** Returns for each user a checksum of its Secret and of Kafka's description. It is fast, and must stay in memory. */
    private Map<String, String> versions(Set<String> names, Map<String, UserScramCredentialsDescription> described) {
        Map<String, String> versions = new TreeMap<>();
        for (String name : names) {
            User.Scram scram = scram(name);
            try {
                versions.put(
                        name, Json.checksum(Principals.password(scram), String.valueOf(described.get(scram.name))));
            } catch (Refusal unreadable) {
                versions.put(name, "");
            }
        }
        return versions;
    }

    private boolean works(String name, String password) throws IOException, InterruptedException {
        Optional<TriedPasswords> tried = report.triedPasswords();
        return tried.isPresent()
                ? logins.stillWorks(
                        name,
                        scram(name),
                        password,
                        tried.get(),
                        reason -> report.leavesOpen(reason, !reason.equals(Logins.NO_LISTENER)))
                : logins.works(
                        scram(name), password, reason -> report.leavesOpen(reason, !reason.equals(Logins.NO_LISTENER)));
    }

    private void set(Set<String> names, Map<String, Set<ScramMechanism>> existing) throws Exception {
        Map<String, Change<UserScramCredentialAlteration>> changes = new TreeMap<>();
        Map<String, String> checksums = new HashMap<>();
        Map<String, Long> times = new HashMap<>();
        for (String name : names) {
            User.Scram scram = scram(name);
            ScramMechanism mechanism = ScramMechanism.fromMechanismName(scram.mechanism);
            boolean isNew = !existing.getOrDefault(name, Set.of()).contains(mechanism);
            try {
                long seenAt = Mount.writtenAt(Path.of(scram.passwordFile));
                String password = Principals.password(scram);
                String checksum = logins.checksum(scram, password);
                Applied last = ledger.get(name);
                boolean isOlder = last.seenAt != null && seenAt < last.seenAt;
                boolean isRecorded = checksum.equals(last.checksum);
                UserScramCredentialAlteration part = new UserScramCredentialUpsertion(
                        scram.name, new ScramCredentialInfo(mechanism, Logins.ITERATIONS), password);
                // A login takes a connection of its own, so only the runs that are about drift try each password.
                boolean isTrusted = isRecorded && (report.trustsRecord(name) || checksum.equals(confirmed.get(name)));
                if (!isNew && (isTrusted || works(name, password))) {
                    confirmed.put(name, checksum);
                } else if (isOlder && !isRecorded) {
                    report.await(name, "another pod has a later version of its Secret.");
                } else {
                    confirmed.remove(name);
                    changes.put(
                            name,
                            isNew
                                    ? Change.create(", login with " + scram.mechanism, part)
                                    : Change.admit("new password", "get a new password", part));
                }
                checksums.put(name, checksum);
                if (!isOlder && (isRecorded || report.mayChange(name))) times.put(name, seenAt);
            } catch (Refusal | KafkaException error) {
                report.fail(name, error);
            }
        }
        Ledger.Edit record = (name, entry) -> {
            entry.seenAt = times.get(name);
            if (!checksums.get(name).equals(entry.checksum)) entry.checksum = confirmed.get(name);
        };
        ledger.update(times.keySet(), record);
        for (String name : writer.change(changes, part -> 1, this::alter)) confirmed.put(name, checksums.get(name));
        ledger.update(times.keySet(), record);
    }

    /** Removes the credentials that users shall not have. Kafka takes one change for each user in a request. */
    private void remove(Set<String> names, Map<String, Set<ScramMechanism>> existing) throws Exception {
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
            String label = mechanism.mechanismName();
            Map<String, Change<UserScramCredentialAlteration>> changes = new TreeMap<>();
            for (String name : names) {
                User.Scram scram = scram(name);
                if (!existing.getOrDefault(name, Set.of()).contains(mechanism)
                        || (scram != null && scram.mechanism.equals(label))) continue;
                changes.put(
                        name,
                        new Change<>(
                                scram == null ? Outcome.DELETED : Outcome.CHANGED,
                                label + " login removed",
                                "lose its " + label + " login",
                                new UserScramCredentialDeletion(name.replaceFirst("^User:", ""), mechanism)));
            }
            writer.change(changes, part -> 1, this::alter);
        }
    }

    private Map<String, KafkaFuture<Void>> alter(Map<String, UserScramCredentialAlteration> parts) {
        Map<String, KafkaFuture<Void>> answers =
                admin.alterUserScramCredentials(List.copyOf(parts.values())).values();
        Map<String, KafkaFuture<Void>> named = new HashMap<>();
        parts.forEach((name, part) -> named.put(name, answers.get(part.user())));
        return named;
    }
}
