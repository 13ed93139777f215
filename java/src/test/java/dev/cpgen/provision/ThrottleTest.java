package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.run.Mode;
import java.util.Map;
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
        assertEquals(2, kafka.brokers.get("1").size());
        assertEquals(2, kafka.topics.get("a").size());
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
        leavesRates(2);
    }

    @Test
    void itStaysForAMoveThatBeginsInTheSameRound() throws Exception {
        values.topics.get("b").replicas = 2;
        assertFalse(round());
        leavesRates(2);
    }
}
