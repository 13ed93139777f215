package dev.cpgen.placement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** Changes the replication factor of topics. */
public final class Resize {
    /** The moves of the topics that fit. */
    public final List<Move> moves;
    /** The topics for which too few brokers are open and have room. */
    public final Set<String> unplaced = new TreeSet<>();

    /** `isInSync` says if the replica on a broker is in the ISR. Those that are not are the first to go. */
    public Resize(Snapshot snapshot, Map<String, Integer> factors, BiPredicate<Snapshot.Partition, Integer> isInSync) {
        this(new Layout(snapshot, new Goal()), factors, isInSync);
    }

    /** Gives topics the factors of a goal. Kafka finishes a reassignment only when replicas that stay are in sync. */
    public Resize(Snapshot snapshot, Goal goal) {
        this(new Layout(snapshot, goal), goal.replicas, (partition, broker) -> true);
    }

    private Resize(Layout layout, Map<String, Integer> factors, BiPredicate<Snapshot.Partition, Integer> isInSync) {
        double bytes = 1;
        double count = 1;
        for (Host host : layout.hosts) {
            bytes += host.bytes;
            count += host.count;
        }
        double usual = bytes / count;
        for (int at = layout.size() - 1; at >= 0; at--) {
            Snapshot.Partition partition = layout.partition(at);
            int wanted = factors.getOrDefault(partition.topic, layout.replicas(at));
            while (layout.replicas(at) > wanted) layout.remove(at, surplus(layout, at, isInSync));
            // Large partitions go where few bytes are, and small ones where few replicas are.
            double weight = partition.bytes / usual / usual;
            while (layout.replicas(at) < wanted && !unplaced.contains(partition.topic)) {
                Host to = layout.destination(at, -1, host -> weight * host.bytes + host.count);
                if (to == null) unplaced.add(partition.topic);
                else layout.add(at, to);
            }
        }
        moves = layout.moves();
        moves.removeIf(move -> unplaced.contains(move.from.topic));
    }

    /** Returns the replica to drop: one that leaves; else not the preferred leader, but out of sync, in a crowded rack, on a full broker. */
    private static int surplus(Layout layout, int at, BiPredicate<Snapshot.Partition, Integer> isInSync) {
        for (int slot = layout.replicas(at) - 1; slot >= 0; slot--) if (layout.leaves(at, slot)) return slot;
        int worst = 1;
        long most = -1;
        for (int slot = 1; slot < layout.replicas(at); slot++) {
            Host host = layout.host(at, slot);
            long lags = isInSync.test(layout.partition(at), host.broker.id) ? 0 : 1;
            long rank = (lags << 48) + ((long) layout.inRack(at, host.rack, slot) << 32) + host.count;
            if (rank > most) {
                worst = slot;
                most = rank;
            }
        }
        return worst;
    }
}
