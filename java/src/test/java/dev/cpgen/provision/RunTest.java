package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.journal.Log;
import dev.cpgen.provision.journal.MemoryLog;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.User;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What runs do with things that others have made. */
final class RunTest {
    private static final Map<String, String> FOREVER = Map.of("retention.ms", "-1");

    private final FakeKafka kafka = new FakeKafka();
    private final Values none = new Values();
    private final List<String> lines = new ArrayList<>();
    private Supplier<Log> logs = kafka::log;
    private long time;

    private boolean run(Values values, Mode mode) throws Exception {
        lines.clear();
        boolean isSuccess = true;
        for (Snapshot snapshot : values.mounted(++time)) {
            Pod pod = new Pod(kafka, logs.get(), snapshot, mode);
            isSuccess &= pod.finish();
            lines.addAll(pod.lines);
        }
        return isSuccess;
    }

    private void apply(Values values) throws Exception {
        assertTrue(run(values, Mode.APPLY), lines::toString);
    }

    private void says(String start) {
        assertTrue(lines.stream().anyMatch(line -> line.startsWith(start)), lines::toString);
    }

    @Test
    void aRefusedAdoptionAndItsRevertChangeNothing() throws Exception {
        Map<String, String> config = Map.of("cleanup.policy", "compact", "retention.ms", "-1");
        kafka.create("shop.ledger", config);
        for (Map<String, String> named :
                List.of(Map.<String, String>of(), FOREVER, Map.of("cleanup.policy", "compact")))
            assertFalse(run(none.topic("shop.ledger", named), Mode.APPLY));
        says("topic shop.ledger FAILED: it has `retention.ms: -1`");
        apply(none);
        assertEquals(config, kafka.topics.get("shop.ledger"));
    }

    @Test
    void anAdoptionMayLengthenRetention() throws Exception {
        kafka.create("a", Map.of("retention.ms", "5", "cleanup.policy", "delete"));
        apply(none.topic("a", Map.of()));
        assertEquals(Map.of(), kafka.topics.get("a"));
    }

    @Test
    void driftStaysWithoutRepair() throws Exception {
        Values values = none.topic("a", Map.of("retention.ms", "5")).topic("audit", null);
        apply(values);
        kafka.topics.get("a").putAll(FOREVER);
        kafka.create("audit", Map.of());
        apply(values);
        apply(values.topic("b", Map.of()));
        says("topic a: drift, would change retention.ms -1 to 5");
        assertFalse(run(values, Mode.REPORT));
        says("topic audit: would be deleted");
        assertEquals(Map.of("a", FOREVER, "audit", Map.of(), "b", Map.of()), kafka.topics);
        values.repair = true;
        apply(values);
        assertEquals(Map.of("a", Map.of("retention.ms", "5"), "b", Map.of()), kafka.topics);
    }

    @Test
    void aTopicThatSomebodyCreatedAgainIsNotTheListedOne() throws Exception {
        apply(none.topic("shop.a", Map.of()));
        kafka.create("shop.a", Map.of());
        apply(none);
        says("topic shop.a: not listed, and stays");
        assertEquals(List.of(), kafka.deleted);
    }

    @Test
    void unlistedTopicsGoOnlyOnRequestAndNeverInTheFirstRun() throws Exception {
        for (String name : List.of("shop.old", "shop.app-changelog", "other")) kafka.create(name, Map.of());
        none.deleteUnlisted = true;
        apply(none);
        apply(none);
        assertEquals(List.of(), kafka.deleted);
        Values changed = none.topic("shop.a", Map.of());
        apply(changed);
        kafka.create("shop.later", Map.of());
        apply(changed);
        assertEquals(List.of("shop.old"), kafka.deleted);
    }

    @Test
    void repairSweepsAfterTheFirstRun() throws Exception {
        kafka.create("shop.old", Map.of());
        none.deleteUnlisted = true;
        none.repair = true;
        apply(none);
        assertEquals(List.of(), kafka.deleted);
        apply(none);
        assertEquals(List.of("shop.old"), kafka.deleted);
    }

    @Test
    void theTopicsOfARemovedConnectorAreNeverSwept() throws Exception {
        apply(none.writing("shop.db*"));
        for (String name : List.of("shop.db.orders", "shop.old")) kafka.create(name, Map.of());
        Values later = none.owner("shop.", "store");
        later.deleteUnlisted = true;
        apply(later);
        apply(later.topic("shop.a", Map.of()));
        says("topic shop.db.orders: not listed, and stays: an earlier connector");
        assertEquals(List.of("shop.old"), kafka.deleted);
        apply(later.topic("shop.db.orders", null));
        assertEquals(Map.of(), kafka.topics);
    }

    @Test
    void afterAWriterWithUnknownTopicsOnlyNewNamesAreSwept() throws Exception {
        none.deleteUnlisted = true;
        apply(none.writing("*"));
        kafka.create("shop.routed", Map.of());
        apply(none);
        kafka.create("shop.later", Map.of());
        apply(none.topic("shop.a", Map.of()));
        assertEquals(List.of("shop.later"), kafka.deleted);
    }

    @Test
    void entriesFollowTheirPrefixThroughMergesAndSplits() throws Exception {
        Values merged = none.owner("pay.", "shop");
        Values split = none.owner("pay.", "pay");
        for (List<Values> step : List.of(List.of(split, merged), List.of(merged, split))) {
            apply(step.get(0)
                    .topic("pay.a", Map.of())
                    .user("User:CN=pay.old", "a")
                    .user("User:pay.app", "a"));
            apply(step.get(1).user("User:pay.app"));
            assertEquals(Set.of(), kafka.acls);
            assertEquals(Map.of(), kafka.topics);
        }
    }

    @Test
    void aTeamDeletesNothingThatItGetsFromThePlatformOrFromNobody() throws Exception {
        Values retired = none.owner("shop.", null);
        apply(retired.topic("shop.a", Map.of()));
        apply(none.topic("shop.b", Map.of()));
        // The run that records the team's removal dies before it has released the entries.
        kafka.writesLeft = 4;
        assertThrows(FakeKafka.Killed.class, () -> apply(retired));
        assertEquals("index/", kafka.records.get(kafka.records.size() - 1)[0]);
        apply(none);
        assertEquals(List.of(), kafka.deleted);
    }

    @Test
    void aPodWithoutAnIndexKeepsTheEntriesOfItsTeam() throws Exception {
        apply(none.topic("shop.a", Map.of()));
        Snapshot old = new Snapshot(none.mounted(++time).get(1).state, null, time, true);
        assertTrue(new Pod(kafka, kafka.log(), old, Mode.APPLY).finish());
        assertEquals(List.of("shop.a"), kafka.deleted);
    }

    @Test
    void aTeamRemovesOnlyTheDeniesThatItHasCreated() throws Exception {
        AclBinding ofAdmin = FakeKafka.acl("User:shop.app", "payroll", AclPermissionType.DENY);
        kafka.acls.add(ofAdmin);
        apply(none.denied("User:shop.app", "payroll"));
        apply(none.denied("User:shop.app", "audit"));
        assertEquals(2, kafka.acls.size());
        apply(none);
        assertEquals(Set.of(ofAdmin), kafka.acls);
    }

    @Test
    void aclsAreRememberedWhileATeamLeavesItsUsersAlone() throws Exception {
        Values withoutKey = none.copy();
        withoutKey.hasUsers = false;
        for (Values pause : List.of(withoutKey, none.owner("shop.", null))) {
            apply(none.user("User:shop.app", "shop.a"));
            apply(pause);
            apply(none);
            assertEquals(1, kafka.acls.size());
            apply(none.user("User:shop.app"));
            assertEquals(Set.of(), kafka.acls);
        }
    }

    @Test
    void withoutARecordOnlyAbsentDeletes() throws Exception {
        logs = MemoryLog::new;
        none.deleteUnlisted = true;
        apply(none.topic("shop.a", Map.of()).topic("shop.b", Map.of()));
        apply(none.topic("shop.b", null));
        assertEquals(List.of("shop.b"), kafka.deleted);
    }

    @Test
    void aclsAreRevokedWhereTheProviderHidesPrincipals() throws Exception {
        kafka.hidesPrincipals = true;
        apply(none.user("User:sa-1", "a"));
        apply(none.user("User:sa-1"));
        assertEquals(Set.of(), kafka.acls);
    }

    @Test
    void aRevocationWithoutEffectFails() throws Exception {
        apply(none.user("User:a", "a"));
        kafka.ignoresAclDeletion = true;
        assertFalse(run(none.user("User:a"), Mode.APPLY));
        says("user a FAILED: the server has accepted a change, and does not show it");
    }

    @Test
    void aTeamLeavesTheAclsOfOthers(@TempDir Path folder) throws Exception {
        Path jaas = Files.writeString(folder.resolve("jaas"), "a.Module required username=platform;");
        Values values =
                none.user("in Secret s", "*").user("User:platform", "payroll").user("User:shop.app", "shop.a");
        values.users.get("in Secret s").principalFrom = new User.Identity();
        values.users.get("in Secret s").principalFrom.jaasFile = jaas.toString();
        values.repair = true;
        apply(values);
        AclBinding granted = FakeKafka.acl("User:shop.app", "audit", AclPermissionType.ALLOW);
        kafka.acls.add(granted);
        apply(values.user("User:shop.app"));
        Function<String, AclBinding> ofPlatform =
                topic -> FakeKafka.acl("User:platform", topic, AclPermissionType.ALLOW);
        assertEquals(Set.of(granted, ofPlatform.apply("*"), ofPlatform.apply("payroll")), kafka.acls);
        Files.writeString(jaas, "a.Module required username=other;");
        apply(values);
        says("user platform: keeps the ACLs of the components");
    }
}
