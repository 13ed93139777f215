package dev.cpgen.balance;

import dev.cpgen.placement.Goal;
import dev.cpgen.placement.Host;
import dev.cpgen.placement.Layout;
import dev.cpgen.placement.Move;
import dev.cpgen.placement.Snapshot;
import java.util.List;

/** Moves replicas off each disk that is beyond the limit, to other disks of its broker. Those stay within the limit. */
final class Relief {
    /** A relieved disk ends near this fill, so that it is not full again at once. */
    private static final double RELIEVED = 0.7;
    /** Once a disk is within the limit, a replica below this share of it is not worth a move. */
    private static final double TINY = 0.001;

    private Relief() {}

    static List<Move> moves(Snapshot snapshot, Goal goal) {
        Layout layout = new Layout(snapshot, goal);
        for (Host host : layout.hosts)
            for (int disk = 0; disk < host.broker.disks.size(); disk++)
                if (host.broker.disks.get(disk).fill() > Host.FULL) relieve(layout, goal, host, disk);
        return layout.moves();
    }

    /** Takes the largest replicas that do not overshoot. If those are too few, it takes the smallest that does. */
    private static void relieve(Layout layout, Goal goal, Host host, int disk) {
        long total = host.broker.disks.get(disk).totalBytes;
        long used = host.broker.disks.get(disk).usedBytes;
        int overshooting = -1;
        for (int at = host.held.length() - 1; at >= 0; at = host.held.previousSetBit(at - 1)) {
            long bytes = layout.bytes(at);
            if (bytes == 0 || (used <= total * Host.FULL && bytes < total * TINY)) break;
            int slot = layout.slot(at, host);
            if (layout.disk(at, slot) != disk || goal.excludes(layout.partition(at).topic) || !host.hasRoom(bytes))
                continue;
            if (used - bytes < total * RELIEVED) {
                overshooting = at;
            } else {
                layout.changeDisk(at, slot);
                used -= bytes;
            }
        }
        if (used > total * Host.FULL && overshooting >= 0 && host.hasRoom(layout.bytes(overshooting)))
            layout.changeDisk(overshooting, layout.slot(overshooting, host));
    }
}
