package dev.cpgen.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class RefillTest {
    @Test
    void theRateDoublesOnlyWhileARunningCopyDoesNotGain() {
        AtomicLong clock = new AtomicLong();
        Boost boost = new Boost(() -> clock.addAndGet(Duration.ofSeconds(30).toNanos()));
        for (long missing = 95; missing <= 100; missing++) assertEquals(1, boost.factor(missing, false));
        long[][] rounds = {{90, 1}, {80, 1}, {85, 1}, {90, 2}, {92, 2}, {94, 4}, {93, 4}, {92, 4}, {91, 4}};
        for (long[] round : rounds) assertEquals(round[1], boost.factor(round[0], true));
    }

    @Test
    void aPartitionInDangerIsNotThrottled() {
        List<Node> all = List.of(new Node(0, "a", 1), new Node(1, "b", 1), new Node(2, "c", 1));
        assertTrue(Refill.canWait(new TopicPartitionInfo(0, all.get(0), all, all.subList(0, 2)), 2));
        assertFalse(Refill.canWait(new TopicPartitionInfo(0, all.get(0), all, all.subList(0, 2)), 3));
        assertFalse(Refill.canWait(new TopicPartitionInfo(0, all.get(0), all, all.subList(0, 1)), 1));
        assertFalse(Refill.canWait(new TopicPartitionInfo(0, null, all, all.subList(0, 2)), 2));
    }

    @Test
    void theRecordGetsThreeReplicasInAsManyRacksAsPossible() {
        Node first = new Node(0, "h", 1, "a");
        Node beside = new Node(1, "h", 1, "a");
        Node second = new Node(2, "h", 1, "b");
        Node third = new Node(3, "h", 1, "c");

        assertEquals(
                List.of(first, second, third),
                RecordReplicas.grown(List.of(first), List.of(first, beside, second, third)));
        assertEquals(List.of(beside, first), RecordReplicas.grown(List.of(beside), List.of(first, beside)));
    }
}
