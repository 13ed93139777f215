package dev.cpgen.placement;

import java.util.ArrayList;
import java.util.List;

/** Where the replicas of a cluster are, and how large. `java/README.md` describes it as JSON. */
public final class Snapshot {
    public static final int FORMAT = 1;

    public int format = FORMAT;
    public List<Broker> brokers = new ArrayList<>();
    public List<Partition> partitions = new ArrayList<>();

    /** True if each replica of a partition is on a disk that has failed. */
    public boolean hasOnlyFailedDisks(Partition partition) {
        int failed = 0;
        for (Broker broker : brokers) {
            int slot = partition.indexOf(broker.id);
            if (slot >= 0 && partition.disk(slot) >= 0 && broker.disks.get(partition.disk(slot)).failed) failed++;
        }
        return failed == partition.replicas.length;
    }

    /** A broker that is registered, or that a partition names. */
    public static final class Broker {
        public int id;
        /** Null if it has none. */
        public String rack;

        public boolean down;
        public List<Disk> disks = new ArrayList<>();

        /** Returns the position of its first disk that has failed, or -1. */
        public int failedDisk() {
            for (int at = 0; at < disks.size(); at++) if (disks.get(at).failed) return at;
            return -1;
        }
    }

    /** A log directory. */
    public static final class Disk {
        public String path;
        /** The size of its volume. 0 if the broker does not say. */
        public long totalBytes;

        public long usedBytes;
        /** True if it takes no new replica, because it is cordoned or has failed. */
        public boolean closed;
        /** True if the broker has taken it offline. Its replicas cannot be read. */
        public boolean failed;

        /** Returns the share of it that is used. 0 if its size is unknown. */
        public double fill() {
            return totalBytes == 0 ? 0 : (double) usedBytes / totalBytes;
        }
    }

    /** A partition. Its first replica is the preferred leader. */
    public static final class Partition {
        public String topic;
        public int partition;
        /** The size of its largest replica. */
        public long bytes;
        /** The ids of its brokers. */
        public int[] replicas;
        /** For each replica, the position in the disks of its broker, or -1. Null if none is known. */
        public int[] disks;

        public int disk(int replica) {
            return disks == null ? -1 : disks[replica];
        }

        /** Returns the position of a broker among the replicas, or -1. */
        public int indexOf(int broker) {
            return Layout.indexOf(replicas, broker);
        }

        @Override
        public String toString() {
            return topic + "-" + partition;
        }
    }
}
