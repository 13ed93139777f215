package dev.cpgen.placement;

import dev.cpgen.common.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * A snapshot in which replicas can be moved. It keeps the hard rules about racks and room. A partition is known by its
 * position, and positions are ordered by size.
 */
public final class Layout {
    public final List<Host> hosts = new ArrayList<>();
    /** The number of racks. */
    public final int racks;

    private final Map<Integer, Host> byId = new HashMap<>();
    private final Snapshot.Partition[] partitions;
    /** The positions of the hosts of each partition. */
    private final int[][] replicas;

    private final int[][] disks;

    public Layout(Snapshot snapshot, Goal goal) {
        Map<String, Integer> numbers = new HashMap<>();
        List<Snapshot.Broker> brokers = new ArrayList<>(snapshot.brokers);
        brokers.sort(Comparator.comparingInt(broker -> broker.id));
        for (Snapshot.Broker broker : brokers) {
            numbers.putIfAbsent(broker.rack, numbers.size());
            hosts.add(new Host(broker, hosts.size(), numbers.get(broker.rack), goal));
            byId.put(broker.id, hosts.get(hosts.size() - 1));
        }
        racks = numbers.size();
        partitions = snapshot.partitions.toArray(new Snapshot.Partition[0]);
        Arrays.sort(
                partitions,
                Comparator.<Snapshot.Partition>comparingLong(one -> one.bytes)
                        .thenComparing(one -> one.topic)
                        .thenComparingInt(one -> one.partition));
        replicas = new int[partitions.length][];
        disks = new int[partitions.length][];
        for (int at = 0; at < partitions.length; at++) {
            Snapshot.Partition partition = partitions[at];
            replicas[at] = new int[partition.replicas.length];
            disks[at] = new int[partition.replicas.length];
            for (int slot = 0; slot < replicas[at].length; slot++) {
                Host host = byId.get(partition.replicas[slot]);
                if (host == null) throw new Refusal("The snapshot lacks broker " + partition.replicas[slot]);
                replicas[at][slot] = host.index;
                disks[at][slot] = partition.disk(slot);
                count(at, host, 1);
            }
        }
    }

    static int indexOf(int[] numbers, int wanted) {
        for (int at = 0; at < numbers.length; at++) if (numbers[at] == wanted) return at;
        return -1;
    }

    /** Returns the number of partitions. */
    public int size() {
        return partitions.length;
    }

    /** Returns a partition as it was before all moves. */
    public Snapshot.Partition partition(int at) {
        return partitions[at];
    }

    public long bytes(int at) {
        return partitions[at].bytes;
    }

    public int replicas(int at) {
        return replicas[at].length;
    }

    public Host host(int at, int slot) {
        return hosts.get(replicas[at][slot]);
    }

    public int slot(int at, Host host) {
        return indexOf(replicas[at], host.index);
    }

    /** True if this replica is on a broker or disk that must end empty. */
    public boolean leaves(int at, int slot) {
        return host(at, slot).leaves(disks[at][slot]);
    }

    /** Returns how many replicas of a partition stay in a rack, without the one in slot `except`. */
    public int inRack(int at, int rack, int except) {
        int count = 0;
        for (int slot = 0; slot < replicas[at].length; slot++) {
            Host host = host(at, slot);
            if (slot != except && host.rack == rack && !host.isLeaving) count++;
        }
        return count;
    }

    /** True if a replica fits on another broker, and the spread over racks gets no worse by it. */
    public boolean allows(int at, int slot, Host to) {
        return !to.held.get(at)
                && inRack(at, to.rack, slot) <= inRack(at, host(at, slot).rack, slot)
                && to.hasRoom(bytes(at));
    }

    /**
     * Returns the best broker for a replica that replaces the one in `slot`, or for another one if `slot` is -1: in a rack
     * with the fewest replicas of the partition, and there the one with the least cost. Null if none has room.
     */
    public Host destination(int at, int slot, ToDoubleFunction<Host> cost) {
        Host best = null;
        int fewest = Integer.MAX_VALUE;
        double least = 0;
        for (Host host : hosts) {
            if (host.held.get(at) || !host.hasRoom(bytes(at))) continue;
            int neighbours = inRack(at, host.rack, slot);
            if (neighbours > fewest) continue;
            double own = cost.applyAsDouble(host);
            if (neighbours < fewest || own < least) {
                best = host;
                fewest = neighbours;
                least = own;
            }
        }
        return best;
    }

    /** Moves a replica to a broker that has room. That may be its own, for another disk. */
    public void move(int at, int slot, Host to) {
        vacate(at, slot);
        occupy(at, slot, to);
    }

    /** Returns the position of a replica's disk in its broker, or -1. */
    public int disk(int at, int slot) {
        return disks[at][slot];
    }

    /** Moves a replica that has not moved yet to the emptiest disk of its broker, which has room. */
    public void changeDisk(int at, int slot) {
        Host host = host(at, slot);
        disks[at][slot] = host.emptiest(bytes(at));
        host.reserve(disks[at][slot], bytes(at));
    }

    /** Adds a replica on a broker that has room. */
    void add(int at, Host to) {
        int slot = replicas[at].length;
        replicas[at] = Arrays.copyOf(replicas[at], slot + 1);
        disks[at] = Arrays.copyOf(disks[at], slot + 1);
        occupy(at, slot, to);
    }

    /** Removes a replica. The last one takes its place. */
    void remove(int at, int slot) {
        vacate(at, slot);
        int last = replicas[at].length - 1;
        swap(at, slot, last);
        replicas[at] = Arrays.copyOf(replicas[at], last);
        disks[at] = Arrays.copyOf(disks[at], last);
    }

    /** Lets two replicas change places in the list. */
    public void swap(int at, int one, int other) {
        for (int[] list : List.of(replicas[at], disks[at])) {
            int kept = list[one];
            list[one] = list[other];
            list[other] = kept;
        }
    }

    private void vacate(int at, int slot) {
        Host from = host(at, slot);
        int origin = partitions[at].indexOf(from.broker.id);
        if (origin < 0 || partitions[at].disk(origin) != disks[at][slot]) from.reserve(disks[at][slot], -bytes(at));
        count(at, from, -1);
    }

    private void occupy(int at, int slot, Host to) {
        int origin = partitions[at].indexOf(to.broker.id);
        boolean returns = origin >= 0 && !to.leaves(partitions[at].disk(origin));
        replicas[at][slot] = to.index;
        disks[at][slot] = returns ? partitions[at].disk(origin) : to.emptiest(bytes(at));
        if (!returns) to.reserve(disks[at][slot], bytes(at));
        count(at, to, 1);
    }

    private void count(int at, Host host, int change) {
        host.held.set(at, change > 0);
        host.count += change;
        host.bytes += change * bytes(at);
    }

    /** Returns the partitions that differ from the snapshot, the largest first. */
    public List<Move> moves() {
        List<Move> moves = new ArrayList<>();
        for (int at = partitions.length - 1; at >= 0; at--) {
            Snapshot.Partition from = partitions[at];
            boolean isSame = from.replicas.length == replicas[at].length;
            for (int slot = 0; isSame && slot < replicas[at].length; slot++)
                isSame = from.replicas[slot] == host(at, slot).broker.id && from.disk(slot) == disks[at][slot];
            if (isSame) continue;
            Snapshot.Partition to = new Snapshot.Partition();
            to.topic = from.topic;
            to.partition = from.partition;
            to.bytes = from.bytes;
            to.disks = disks[at].clone();
            to.replicas = new int[to.disks.length];
            for (int slot = 0; slot < to.disks.length; slot++) to.replicas[slot] = host(at, slot).broker.id;
            moves.add(new Move(from, to));
        }
        return moves;
    }
}
