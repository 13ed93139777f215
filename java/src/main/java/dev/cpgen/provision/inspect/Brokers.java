package dev.cpgen.provision.inspect;

import dev.cpgen.reassignment.Configs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/** Finds dynamic properties of brokers, and transactions that hold consumers up. */
public final class Brokers {
    /** From the table in src/observe/limits.rs. A test compares them. */
    private static final long TRANSACTION_SECONDS = 60;
    /** Moves set these, and `cpgen status` knows whether one runs. */
    private static final Set<String> OF_MOVES = Set.of(
            "leader.replication.throttled.rate",
            "follower.replication.throttled.rate",
            "replica.alter.log.dirs.io.max.bytes.per.second",
            "cordoned.log.dirs");

    private static final Set<ConfigSource> DYNAMIC =
            Set.of(ConfigSource.DYNAMIC_BROKER_CONFIG, ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

    private Brokers() {}

    public static void settings(Admin admin, Findings findings) throws Exception {
        List<String> ids = admin.describeCluster().nodes().get().stream()
                .map(Node::idString)
                .collect(Collectors.toList());
        judgeSettings(new Configs(admin, ConfigResource.Type.BROKER).read(ids, true), findings);
    }

    static void judgeSettings(Map<String, Config> brokers, Findings findings) {
        Set<List<String>> ofMoves = new LinkedHashSet<>();
        Set<List<String>> others = new LinkedHashSet<>();
        brokers.forEach((id, config) -> {
            for (ConfigEntry entry : config.entries()) {
                // Confluent Server keeps settings of its own here.
                if (!DYNAMIC.contains(entry.source()) || entry.name().startsWith("confluent.")) continue;
                String broker = entry.source() == ConfigSource.DYNAMIC_BROKER_CONFIG ? id : "";
                String ofFile = entry.synonyms().stream()
                        .filter(synonym -> !DYNAMIC.contains(synonym.source()))
                        .findFirst()
                        .map(ConfigEntry.ConfigSynonym::value)
                        .orElse(null);
                String value = Objects.requireNonNullElse(entry.value(), "(hidden)");
                if (OF_MOVES.contains(entry.name())) {
                    if (!value.isEmpty()) ofMoves.add(List.of(broker, entry.name(), value));
                } else if (!value.equals(ofFile)) {
                    others.add(List.of(broker, entry.name() + "=" + value + (ofFile == null ? "" : ", not " + ofFile)));
                }
            }
        });
        findings.settings = new ArrayList<>(ofMoves);
        for (List<String> one : others)
            findings.add("broker-setting", "broker", one.get(0).isEmpty() ? "*" : one.get(0), one.get(1));
    }

    public static void transactions(Admin admin, Findings findings) throws Exception {
        ListTransactionsOptions open = new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING));
        List<String> ids = admin.listTransactions(open).all().get().stream()
                .map(TransactionListing::transactionalId)
                .collect(Collectors.toList());
        if (ids.isEmpty()) return;
        judgeTransactions(admin.describeTransactions(ids).all().get(), System.currentTimeMillis(), findings);
    }

    static void judgeTransactions(Map<String, TransactionDescription> all, long now, Findings findings) {
        all.forEach((id, transaction) -> {
            Duration age =
                    Duration.ofMillis(now - transaction.transactionStartTimeMs().orElse(now));
            if (transaction.state() != TransactionState.ONGOING || age.toSeconds() < TRANSACTION_SECONDS) return;
            String partitions = transaction.topicPartitions().stream()
                    .map(Object::toString)
                    .sorted()
                    .limit(3)
                    .collect(Collectors.joining(", "));
            findings.add(
                    "open-transaction",
                    "transaction",
                    id,
                    "open for " + age.toMinutes() + " min on " + partitions + "; Kafka aborts it after "
                            + transaction.transactionTimeoutMs() / 1000 + " s");
        });
    }
}
