package dev.cpgen.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.placement.Goal;
import dev.cpgen.placement.Move;
import dev.cpgen.placement.Snapshot;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Brokers whose first disk is 90 % full, and whose second one is empty. */
final class DisksTest {
    private static final long GIB = 1L << 30;

    private final Goal goal = new Goal();

    private static Snapshot cluster(int brokers, int partitions) {
        Snapshot snapshot = new Snapshot();
        for (int id = 0; id < brokers; id++) snapshot.brokers.add(Clusters.broker(id, null, 100 * GIB));
        for (int number = 0; number < partitions; number++)
            Clusters.add(snapshot, "t", number, 90 * GIB / partitions, number % 3, (number + 1) % 3, (number + 2) % 3);
        for (Snapshot.Broker broker : snapshot.brokers)
            broker.disks.add(Clusters.broker(0, null, 0, 100 * GIB).disks.get(1));
        return snapshot;
    }

    @Test
    void theEmptyDiskRelievesTheFullOne() {
        Plan plan = Planner.plan(cluster(3, 18), goal);
        assertEquals(3 * 20 * GIB, plan.bytes());
        for (Snapshot.Broker broker : plan.after.brokers) assertEquals(70 * GIB, broker.disks.get(0).usedBytes);
        assertFalse(Chart.of(plan, GIB).contains("Warning"));
        assertEquals(List.of(), Planner.plan(plan.after, goal).waves);
    }

    @Test
    void aLargeReplicaMovesIfNoSmallOneWouldDo() {
        for (Snapshot.Broker broker : Planner.plan(cluster(3, 3), goal).after.brokers)
            assertEquals(60 * GIB, broker.disks.get(0).usedBytes);
    }

    @Test
    void aDiskThatCannotBeRelievedIsNamed() {
        String warning = "Warning: disk /disk0 of broker 2 stays 90 % full";
        assertTrue(Chart.of(Planner.plan(cluster(3, 1), goal), GIB).contains(warning));
        goal.excludedTopics.add("t");
        assertTrue(Chart.of(Planner.plan(cluster(3, 18), goal), GIB).contains(warning));
    }

    private Plan drainFailed(int brokers) {
        Snapshot snapshot = cluster(brokers, 3);
        Snapshot.Disk disk = snapshot.brokers.get(0).disks.get(0);
        disk.failed = true;
        disk.closed = true;
        goal.leavingDisks.put(0, Set.of(disk.path));
        goal.balance = false;
        return Planner.plan(snapshot, goal);
    }

    @Test
    void theReplicasOfAFailedDiskGoToOtherBrokers() {
        List<Move> moves = drainFailed(4).moves();
        assertEquals(3, moves.size());
        for (Move move : moves) assertEquals(Set.of(1, 2, 3), Set.copyOf(move.replicas()));
        String said = assertThrows(Refusal.class, () -> drainFailed(3)).getMessage();
        assertTrue(said.startsWith("Disk /disk0 of broker 0 has failed"), said);
    }
}
