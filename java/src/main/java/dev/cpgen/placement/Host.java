package dev.cpgen.placement;

import java.util.BitSet;

/** A broker while a plan is made. */
public final class Host {
    /** No disk is filled beyond this share. */
    public static final double FULL = 0.8;

    public final Snapshot.Broker broker;
    /** Its position in the layout. */
    public final int index;
    /** The number of its rack. Brokers without a rack share one. */
    public final int rack;

    public final boolean isLeaving;
    /** True if it may get replicas. */
    public final boolean isOpen;
    /** The size of the disks that stay. 0 if it is unknown. */
    public final long capacity;
    /** The partitions that it holds, by their position in the layout. */
    public final BitSet held = new BitSet();

    public long bytes;
    public int count;

    private final boolean[] leaves;
    /** What each disk holds at most while this plan runs: replicas that go free their room only afterwards. */
    private final long[] peak;

    Host(Snapshot.Broker broker, int index, int rack, Goal goal) {
        this.broker = broker;
        this.index = index;
        this.rack = rack;
        isLeaving = goal.leaving.contains(broker.id);
        leaves = new boolean[broker.disks.size()];
        peak = new long[leaves.length];
        boolean hasOpenDisk = leaves.length == 0;
        long total = 0;
        for (int at = 0; at < leaves.length; at++) {
            Snapshot.Disk disk = broker.disks.get(at);
            leaves[at] = goal.leaves(broker.id, disk.path);
            peak[at] = disk.usedBytes;
            hasOpenDisk |= isOpen(at);
            if (isOpen(at)) total += disk.totalBytes;
        }
        int failed = broker.failedDisk();
        // Kafka does not say which of several failed disks had a replica. `Survey` names the first.
        for (int at = 0; at < leaves.length; at++) if (broker.disks.get(at).failed) leaves[failed] |= leaves[at];
        // While a disk is offline, Kafka refuses to copy a replica between the other disks of its broker.
        isOpen = hasOpenDisk && !isLeaving && !broker.down && failed < 0;
        capacity = total;
    }

    private boolean isOpen(int disk) {
        return !leaves[disk] && !broker.disks.get(disk).closed;
    }

    /** True if a replica on this disk must go. */
    public boolean leaves(int disk) {
        return isLeaving || (disk >= 0 && leaves[disk]);
    }

    public boolean hasRoom(long size) {
        return isOpen && (peak.length == 0 || emptiest(size) >= 0);
    }

    /** Returns the open disk that is least full with `size` more bytes. -1 if none has room. */
    int emptiest(long size) {
        int best = -1;
        double least = Double.MAX_VALUE;
        for (int at = 0; at < peak.length; at++) {
            long total = broker.disks.get(at).totalBytes;
            double fill = (double) (peak[at] + size) / Math.max(1, total);
            if (isOpen(at) && (total == 0 || fill <= FULL) && fill < least) {
                best = at;
                least = fill;
            }
        }
        return best;
    }

    void reserve(int disk, long size) {
        if (disk >= 0) peak[disk] += size;
    }

    /** Returns the bytes that its open disks can still take. */
    public long room() {
        long room = 0;
        for (int at = 0; at < peak.length; at++) {
            if (isOpen(at)) room += Math.max(0, (long) (broker.disks.get(at).totalBytes * FULL) - peak[at]);
        }
        return room;
    }
}
