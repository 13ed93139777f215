package dev.cpgen.provision.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.User;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

class ByHandTest {
    private final Findings findings = new Findings();

    private List<String> found() {
        return findings.found.stream().map(Object::toString).sorted().toList();
    }

    private static ClientQuotaEntity entity(String type, String name) {
        return new ClientQuotaEntity(Collections.singletonMap(type, name));
    }

    @Test
    void defaultQuotasAndUnusableOnesAreFoundUnlessDeclared() {
        State state = new State();
        state.users.computeIfAbsent("User:*", name -> new User()).quotas = Map.of("producer_byte_rate", 10.0);
        Map<String, Double> tiny = Map.of("producer_byte_rate", 10.0, "request_percentage", 50.0);
        Map<String, Double> ample = Map.of("consumer_byte_rate", 1e7);
        Access.judgeQuotas(
                Map.of(
                        entity("user", null),
                        tiny,
                        entity("client-id", null),
                        ample,
                        entity("user", "ann"),
                        ample,
                        new ClientQuotaEntity(Map.of("user", "bob", "client-id", "web")),
                        tiny),
                new Scopes(List.of(new Snapshot(state, null, 0, true)), true),
                findings);
        assertEquals(
                List.of(
                        "client-quota: client-id *: consumer_byte_rate=10000000",
                        "client-quota: client-id+user web+bob: producer_byte_rate=10"),
                found());
    }

    @Test
    void theQuotasOfThePlatformsOwnClientsAreDeclared() {
        State state = new State();
        User own = state.users.computeIfAbsent("in Secret logins, key connect", name -> new User());
        own.principalFrom = new User.Identity();
        own.quotas = Map.of("producer_byte_rate", 10.0);
        Access.judgeQuotas(
                Map.of(entity("user", "connect"), own.quotas, entity("user", "ann"), Map.of("producer_byte_rate", 9.0)),
                new Scopes(List.of(new Snapshot(state, null, 0, true)), true),
                findings);
        assertEquals(List.of("client-quota: user ann: producer_byte_rate=9"), found());
    }

    private static ConfigEntry dynamic(String name, String value, String ofFile, ConfigSource source) throws Exception {
        var synonym = ConfigSynonym.class.getDeclaredConstructor(String.class, String.class, ConfigSource.class);
        synonym.setAccessible(true);
        List<ConfigSynonym> synonyms = List.of(
                synonym.newInstance(name, value, source),
                synonym.newInstance(name, ofFile, ConfigSource.STATIC_BROKER_CONFIG));
        return new ConfigEntry(name, value, source, false, false, synonyms, ConfigEntry.ConfigType.STRING, "");
    }

    @Test
    void aDynamicPropertyCountsOnceAndOnlyIfItDiffersFromTheFile() throws Exception {
        Config config = new Config(List.of(
                dynamic("message.max.bytes", "100", "1048588", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG),
                dynamic("min.insync.replicas", "2", "2", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)));
        Config throttled = new Config(
                List.of(dynamic("leader.replication.throttled.rate", "5", null, ConfigSource.DYNAMIC_BROKER_CONFIG)));
        Brokers.judgeSettings(Map.of("0", config, "1", config, "2", throttled), findings);
        assertEquals(List.of("broker-setting: broker *: message.max.bytes=100, not 1048588"), found());
        assertEquals(List.of(List.of("2", "leader.replication.throttled.rate", "5")), findings.settings);
    }

    private static TransactionDescription begun(long time) {
        Set<TopicPartition> partitions = Set.of(new TopicPartition("orders", 0));
        return new TransactionDescription(
                0, TransactionState.ONGOING, 1, 0, 900_000, OptionalLong.of(time), partitions);
    }

    @Test
    void onlyAnOldTransactionIsFound() {
        Brokers.judgeTransactions(Map.of("old", begun(0), "new", begun(100_000)), 130_000, findings);
        assertEquals(
                List.of("open-transaction: transaction old: open for 2 min on orders-0; Kafka aborts it after 900 s"),
                found());
    }
}
