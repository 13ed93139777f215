package dev.cpgen.provision;

import static dev.cpgen.reassignment.ThrottledReplicas.FOLLOWERS;
import static dev.cpgen.reassignment.ThrottledReplicas.LEADERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.state.Json;
import dev.cpgen.reassignment.Copies;
import dev.cpgen.reassignment.Marks;
import dev.cpgen.reassignment.Rates;
import dev.cpgen.reassignment.Reassignments;
import dev.cpgen.reassignment.ThrottledReplicas;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A run continues the move of an earlier release, which has throttled followers too, from its record. */
final class EarlierThrottlesTest {
    private static final String LEADER_RATE = "leader.replication.throttled.rate";
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String DISK_RATE = "replica.alter.log.dirs.io.max.bytes.per.second";

    private final FakeKafka kafka = new FakeKafka();

    private void recorded(String key, String... marks) {
        kafka.records.add(new String[] {key, Json.text(Map.of("format", 1, "value", Map.of("managed", List.of(marks))))
        });
    }

    @Test
    void ofProvisioning() throws Exception {
        kafka.create("a", Map.of(LEADERS, "2147483647:0,0:1", FOLLOWERS, "0:2"));
        kafka.moving.add(new TopicPartition("a", 0));
        kafka.brokers.get("1").putAll(Map.of(LEADER_RATE, "7", FOLLOWER_RATE, "7", DISK_RATE, "7"));
        kafka.brokers.get("2").put(LEADER_RATE, "9");
        recorded("throttles/1", "7");
        Values values = new Values().topic("a", Map.of());
        Pod pod = new Pod(kafka, kafka.log(), values.mounted(1).get(0), Mode.APPLY);
        assertFalse(pod.round());
        assertEquals(Set.of(LEADERS), kafka.topics.get("a").keySet());
        assertEquals(Set.of(LEADER_RATE, DISK_RATE), kafka.brokers.get("1").keySet());

        kafka.moving.clear();
        assertTrue(pod.finish());
        assertEquals(Map.of(), kafka.topics.get("a"));
        assertEquals(Map.of("1", Map.of(DISK_RATE, "7"), "2", Map.of(LEADER_RATE, "9")), kafka.brokers);
    }

    @Test
    void ofOperations() throws Exception {
        kafka.create("a", Map.of(LEADERS, "0:1,5:1", FOLLOWERS, "0:2,5:2"));
        kafka.moving.add(new TopicPartition("a", 0));
        kafka.brokers.get("1").putAll(Map.of(LEADER_RATE, "7", FOLLOWER_RATE, "7", DISK_RATE, "9"));
        recorded("rates/1", LEADER_RATE + "=7", FOLLOWER_RATE + "=7", DISK_RATE + "=7");
        recorded("lists/a", LEADERS + "=0:1", FOLLOWERS + "=0:2");
        Journal journal = new Journal(kafka.log());
        assertTrue(journal.tryLock());
        Rates rates = new Rates(kafka.admin(), new Marks(journal, "rates"), /* movesBetweenDisks= */ true);
        ThrottledReplicas lists = new ThrottledReplicas(kafka.admin(), new Marks(journal, "lists"));
        Copies copies = Copies.read(kafka.admin(), new Reassignments(kafka.admin()).running());
        rates.follow(copies, 8);
        lists.follow(copies);
        assertEquals(Map.of(LEADERS, "0:1,0:2,5:1", FOLLOWERS, "5:2"), kafka.topics.get("a"));
        assertEquals(Map.of(LEADER_RATE, "8", DISK_RATE, "9"), kafka.brokers.get("1"));

        lists.clear();
        assertEquals(Set.of(), rates.remove());
        assertEquals(Map.of(LEADERS, "5:1", FOLLOWERS, "5:2"), kafka.topics.get("a"));
        assertEquals(Map.of("1", Map.of(DISK_RATE, "9"), "2", Map.of()), kafka.brokers);
    }
}
