package dev.cpgen.balance;

import dev.cpgen.common.Refusal;
import dev.cpgen.placement.Goal;
import dev.cpgen.placement.Layout;
import dev.cpgen.placement.Move;
import dev.cpgen.placement.Resize;
import dev.cpgen.placement.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** A pure function from a snapshot to moves. */
public final class Planner {
    /** Only nearly full disks need more than two waves. */
    private static final int MOST_WAVES = 30;

    private Planner() {}

    /** Throws a `Refusal` if the hard rules cannot be met. */
    public static Plan plan(Snapshot before, Goal goal) {
        boolean drains = !goal.leaving.isEmpty() || !goal.leavingDisks.isEmpty();
        List<String> full = Chart.fullBrokers(before);
        if (goal.balance && !drains && !full.isEmpty() && full.size() == before.brokers.size())
            throw new Refusal("No broker has room: " + String.join(", ", full)
                    + ", and no disk is filled beyond 80 %. Grow the disks, add brokers, or lower the retention");
        List<List<Move>> waves = new ArrayList<>();
        Snapshot now = before;
        while (waves.size() < MOST_WAVES) {
            List<Move> moves = waves.isEmpty() ? resize(now, goal) : List.of();
            if (moves.isEmpty()) moves = wave(now, goal);
            // Last, because the moves between brokers may relieve a disk too.
            if (moves.isEmpty() && goal.balance && goal.relievesDisks) moves = Relief.moves(now, goal);
            if (moves.isEmpty()) break;
            waves.add(moves);
            now = after(now, moves);
        }
        Loads result = new Loads(new Layout(now, goal), goal);
        if (drains) new Evacuation(result).checkEmpty();
        return new Plan(before, waves, now, goal.balance ? Imbalance.explain(result) : List.of());
    }

    private static List<Move> resize(Snapshot snapshot, Goal goal) {
        if (goal.replicas.isEmpty()) return List.of();
        Resize resize = new Resize(snapshot, goal);
        if (resize.unplaced.isEmpty()) return resize.moves;
        String topic = resize.unplaced.iterator().next();
        throw new Refusal("Topic " + topic + " needs " + goal.replicas.get(topic)
                + " brokers that are not cordoned, have no failed disk, and stay below 80 % of their disks."
                + " Add brokers, or grow the disks");
    }

    /** Returns moves that fit on the disks all at once. */
    private static List<Move> wave(Snapshot snapshot, Goal goal) {
        Loads loads = new Loads(new Layout(snapshot, goal), goal);
        Evacuation evacuation = new Evacuation(loads);
        evacuation.checkFeasible();
        evacuation.drain();
        if (goal.balance) {
            evacuation.repairRacks();
            new Balancer(loads).run();
            new Leaders(loads).run();
        }
        return loads.layout.moves();
    }

    /** Returns the snapshot that the moves lead to. */
    static Snapshot after(Snapshot before, List<Move> moves) {
        Snapshot after = new Snapshot();
        Map<Integer, Snapshot.Broker> brokers = new HashMap<>();
        for (Snapshot.Broker broker : before.brokers) {
            after.brokers.add(copy(broker));
            brokers.put(broker.id, after.brokers.get(after.brokers.size() - 1));
        }
        IdentityHashMap<Snapshot.Partition, Snapshot.Partition> moved = new IdentityHashMap<>();
        for (Move move : moves) {
            moved.put(move.from, move.to);
            use(brokers, move.from, -1);
            use(brokers, move.to, 1);
        }
        for (Snapshot.Partition partition : before.partitions)
            after.partitions.add(moved.getOrDefault(partition, partition));
        return after;
    }

    private static void use(Map<Integer, Snapshot.Broker> brokers, Snapshot.Partition partition, int sign) {
        for (int slot = 0; slot < partition.replicas.length; slot++) {
            int disk = partition.disk(slot);
            if (disk >= 0) brokers.get(partition.replicas[slot]).disks.get(disk).usedBytes += sign * partition.bytes;
        }
    }

    private static Snapshot.Broker copy(Snapshot.Broker broker) {
        Snapshot.Broker copy = new Snapshot.Broker();
        copy.id = broker.id;
        copy.rack = broker.rack;
        copy.down = broker.down;
        for (Snapshot.Disk disk : broker.disks) {
            Snapshot.Disk same = new Snapshot.Disk();
            same.path = disk.path;
            same.totalBytes = disk.totalBytes;
            same.usedBytes = disk.usedBytes;
            same.closed = disk.closed;
            same.failed = disk.failed;
            copy.disks.add(same);
        }
        return copy;
    }
}
