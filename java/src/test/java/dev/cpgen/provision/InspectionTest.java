package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.inspect.Access;
import dev.cpgen.provision.inspect.Declared;
import dev.cpgen.provision.inspect.Findings;
import dev.cpgen.provision.inspect.Scopes;
import dev.cpgen.provision.inspect.TopicSettings;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.kind.Kinds;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclPermissionType;
import org.junit.jupiter.api.Test;

/** What the watcher finds after somebody has changed Kafka by hand. */
class InspectionTest {
    private final FakeKafka kafka = new FakeKafka();
    private final TopicSettings topics = new TopicSettings(Map.of());
    private List<Snapshot> mounted = List.of();

    private void apply(Values values) throws Exception {
        mounted = values.mounted(1);
        for (Snapshot snapshot : mounted) assertTrue(new Pod(kafka, kafka.log(), snapshot, Mode.APPLY).finish());
    }

    /** Any write would end the test. */
    private List<String> inspect(List<Snapshot> own, boolean isFirst, TopicSettings settings) throws Exception {
        kafka.writesLeft = 0;
        Findings findings = new Findings();
        for (Snapshot snapshot : own) {
            Journal journal = new Journal(kafka.log());
            journal.refresh();
            Run run = new Run(snapshot.state, journal, Mode.INSPECT, () -> {}, new Declared().into(findings));
            Kinds.addAll(run, snapshot.state, kafka.admin(), new Properties());
            run.round(snapshot, true);
        }
        Access.denials(kafka.admin(), new Scopes(own, isFirst), findings);
        settings.inspect(kafka.admin(), new Scopes(own, isFirst), findings);
        assertEquals(Map.of(), findings.unchecked);
        return findings.found.stream().map(Object::toString).sorted().toList();
    }

    @Test
    void whatIsDeclaredAndMissingIsToldFromWhatDiffers() throws Exception {
        Values values = new Values()
                .topic("gone", Map.of())
                .topic("shop.kept", Map.of("retention.ms", "1000"))
                .user("User:shop.app", "shop.kept")
                .denied("User:guest", "gone");
        values.deleteUnlisted = true;
        apply(values);
        for (int number = 0; number < 20; number++) kafka.create("shop.unlisted" + number, Map.of());
        assertEquals(List.of(), inspect(mounted, true, topics));

        kafka.topics.remove("gone");
        kafka.topics.get("shop.kept").put("retention.ms", "5");
        kafka.acls.remove(FakeKafka.acl("User:shop.app", "shop.kept", AclPermissionType.ALLOW));
        assertEquals(
                List.of(
                        "declared-differs: topic shop.kept: it would change retention.ms 5 to 1000",
                        "declared-missing: topic gone: it would be created",
                        "declared-missing: user shop.app: it would add ACLs: allow read on topic shop.kept"),
                inspect(mounted, true, topics));
    }

    @Test
    void eachWatcherReportsWhatWasSetByHandInItsScopes() throws Exception {
        apply(new Values().denied("User:shop.guest", "shop.a"));
        kafka.acls.add(FakeKafka.acl("User:*", "orders", AclPermissionType.DENY));
        kafka.create("shop.small", Map.of("max.message.bytes", "100", "retention.ms", "-1"));
        kafka.create("_schemas", Map.of("cleanup.policy", "compact,delete"));
        TopicSettings first = new TopicSettings(Map.of("_schemas", "schema-registry", "lost", "connect"));
        assertEquals(
                List.of(
                        "deny-acl: principal User:*: deny read on topic orders",
                        "state-expires: topic _schemas: cleanup.policy=compact,delete",
                        "state-missing: connect lost: "),
                inspect(mounted.subList(0, 1), true, first));
        assertEquals(
                List.of("topic-setting: topic shop.small: max.message.bytes=100"),
                inspect(mounted.subList(1, 2), false, topics));
    }

    @Test
    void manyTopicsAreReadInTurnsAndAFindingLastsAsLongAsItsCause() throws Exception {
        apply(new Values());
        for (int number = 1000; number < 2200; number++) kafka.create("t" + number, Map.of());
        kafka.topics.get("t1700").put("unclean.leader.election.enable", "true");
        for (int expected : List.of(0, 1, 1))
            assertEquals(expected, inspect(mounted, true, topics).size());
        assertEquals(1200, topics.known().size());
        kafka.topics.get("t1700").clear();
        assertEquals(List.of(), inspect(mounted, true, topics));
    }

    @Test
    void anEntryThatDiffersStaysInTheSample() {
        Set<String> names = new TreeSet<>();
        for (int number = 10; number < 40; number++) names.add("u" + number);
        Declared declared = new Declared();
        assertEquals(10, declared.into(new Findings()).sample("user", names).size());
        declared.differs("user", "u11", true, "");
        Set<String> second = declared.into(new Findings()).sample("user", names);
        assertTrue(second.size() == 11 && second.containsAll(List.of("u11", "u20", "u29")), second::toString);
        assertEquals(10, declared.into(new Findings()).sample("user", names).size());
    }
}
