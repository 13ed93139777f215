package dev.cpgen.reassignment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.cpgen.placement.Resize;
import dev.cpgen.placement.Snapshot;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class CopiesTest {
    /** Returns the copies that give each partition a replica on each broker. */
    private static Copies toAll(int brokers, int[]... partitions) {
        Snapshot snapshot = new Snapshot();
        for (int id = 0; id < brokers; id++) {
            snapshot.brokers.add(new Snapshot.Broker());
            snapshot.brokers.get(id).id = id;
        }
        for (int[] replicas : partitions) {
            Snapshot.Partition partition = new Snapshot.Partition();
            partition.topic = "t";
            partition.partition = snapshot.partitions.size();
            partition.replicas = replicas;
            snapshot.partitions.add(partition);
        }
        return new Copies().add(new Resize(snapshot, Map.of("t", brokers), (partition, broker) -> true).moves);
    }

    @Test
    void theLeadersThatSendToOneBrokerShareTheThrottle() {
        Copies copies = toAll(4, new int[] {0, 1, 2}, new int[] {1, 2, 0}, new int[] {2, 0, 1});
        assertEquals(Map.of(0, 20L, 1, 20L, 2, 20L), copies.rates(60));
    }

    @Test
    void evenTrafficGetsTheWholeThrottle() {
        assertEquals(
                Map.of(0, 60L, 1, 60L, 2, 60L),
                toAll(3, new int[] {0}, new int[] {1}, new int[] {2}).rates(60));
    }

    @Test
    void onlyPartitionsThatAreCopiedAreListed() {
        assertEquals(
                Map.of("t", Set.of("1:0", "1:1")),
                toAll(2, new int[] {0, 1}, new int[] {0}).leaderLists());
    }
}
