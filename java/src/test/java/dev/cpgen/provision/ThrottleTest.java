package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.run.Mode;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The brokers' rate when the replicas of topic `a` have just arrived. */
final class ThrottleTest {
    private final FakeKafka kafka = new FakeKafka();
    private final Values values = new Values().topic("a", Map.of()).topic("b", Map.of());
    private long time;

    private boolean round() throws Exception {
        return new Pod(kafka, kafka.log(), values.mounted(++time).get(0), Mode.APPLY).round();
    }

    @BeforeEach
    void move() throws Exception {
        for (String name : values.topics.keySet()) kafka.create(name, Map.of());
        values.topics.get("a").replicas = 2;
        assertFalse(round());
        assertEquals(
                Set.of("leader.replication.throttled.rate"),
                kafka.brokers.get("1").keySet());
        assertEquals(Map.of("leader.replication.throttled.replicas", "2147483647:0,0:1,0:2"), kafka.topics.get("a"));
        kafka.moving.clear();
        // The fake shows no new replicas.
        values.topics.get("a").replicas = null;
    }

    private void leavesRates(int count) {
        assertEquals(Map.of(), kafka.topics.get("a"));
        for (Map<String, String> rates : kafka.brokers.values()) assertEquals(count, rates.size());
    }

    @Test
    void itGoesWithTheLastMove() throws Exception {
        assertTrue(round());
        leavesRates(0);
    }

    @Test
    void itStaysWhileReplicasOfOthersMove() throws Exception {
        kafka.moving.add(new TopicPartition("other", 0));
        assertTrue(round());
        leavesRates(1);
    }

    @Test
    void itStaysForAMoveThatBeginsInTheSameRound() throws Exception {
        values.topics.get("b").replicas = 2;
        assertFalse(round());
        leavesRates(1);
    }
}
