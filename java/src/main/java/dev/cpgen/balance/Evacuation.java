package dev.cpgen.balance;

import dev.cpgen.common.Refusal;
import dev.cpgen.placement.Host;
import dev.cpgen.placement.Layout;
import java.util.stream.IntStream;

/** The moves that hard rules demand: off what leaves, and out of crowded racks. */
final class Evacuation {
    private final Loads loads;
    private final Layout layout;

    Evacuation(Loads loads) {
        this.loads = loads;
        layout = loads.layout;
    }

    /** Refuses a goal for which there are too few brokers or racks. */
    void checkFeasible() {
        long brokers = layout.hosts.stream().filter(host -> !host.isLeaving).count();
        long racks = layout.hosts.stream()
                .filter(host -> !host.isLeaving)
                .map(host -> host.rack)
                .distinct()
                .count();
        for (int at = 0; at < layout.size() && brokers < layout.hosts.size(); at++) {
            String topic = layout.partition(at).topic;
            if (layout.replicas(at) > brokers) {
                throw new Refusal("Topic " + topic + " has " + layout.replicas(at) + " replicas, and " + brokers
                        + " brokers would stay. Keep more brokers, or lower its replication factor first");
            }
            if (racks < layout.replicas(at) && spread(at) > racks) {
                throw new Refusal("Topic " + topic + " has replicas in " + spread(at) + " racks, and brokers in "
                        + racks + " would stay. Keep a broker in each rack");
            }
        }
    }

    /** Returns the number of racks that a partition is in. A broker that is down does not say where it is. */
    private long spread(int at) {
        return IntStream.range(0, layout.replicas(at))
                .mapToObj(slot -> layout.host(at, slot))
                .filter(host -> !host.broker.down)
                .map(host -> host.rack)
                .distinct()
                .count();
    }

    /** Moves what has to leave, the largest first. A replica for which no broker has room stays. */
    void drain() {
        for (int at = layout.size() - 1; at >= 0; at--) {
            for (int slot = 0; slot < layout.replicas(at); slot++) {
                if (!layout.leaves(at, slot)) continue;
                Host own = layout.host(at, slot);
                Host to = own.hasRoom(layout.bytes(at)) ? own : destination(at, slot);
                if (to != null && keepsSpread(at, slot, to)) loads.move(at, slot, to);
            }
        }
    }

    private boolean keepsSpread(int at, int slot, Host to) {
        Host from = layout.host(at, slot);
        boolean isAlone = IntStream.range(0, layout.replicas(at))
                .noneMatch(other -> other != slot && layout.host(at, other).rack == from.rack);
        return !isAlone || from.broker.down || layout.inRack(at, to.rack, slot) == 0;
    }

    /** Moves replicas that share a rack to racks that have fewer. Of those that could go, the fullest broker's does. */
    void repairRacks() {
        for (int at = layout.size() - 1; at >= 0 && layout.racks > 1; at--) {
            for (int tries = 1; tries < layout.replicas(at) && !loads.pinned.get(at); tries++) {
                int slot = mostCrowded(at);
                int neighbours = layout.inRack(at, layout.host(at, slot).rack, slot);
                Host to = neighbours == 0 ? null : destination(at, slot);
                if (to == null || layout.inRack(at, to.rack, slot) >= neighbours) break;
                loads.move(at, slot, to);
            }
        }
    }

    private int mostCrowded(int at) {
        int worst = 0;
        double most = -1;
        for (int slot = 0; slot < layout.replicas(at); slot++) {
            Host host = layout.host(at, slot);
            double load = loads.bytes.ratio(host) + loads.count.ratio(host);
            double rank = layout.inRack(at, host.rack, slot) + load / (1 + load);
            if (rank > most) {
                worst = slot;
                most = rank;
            }
        }
        return worst;
    }

    private Host destination(int at, int slot) {
        return layout.destination(at, slot, host -> loads.cost(at, host));
    }

    /** Refuses a layout in which something is left that has to go. */
    void checkEmpty() {
        long bytes = 0;
        int largest = -1;
        for (int at = 0; at < layout.size(); at++) {
            for (int slot = 0; slot < layout.replicas(at); slot++) {
                if (!layout.leaves(at, slot)) continue;
                checkNoFailedDisk(at, layout.host(at, slot));
                bytes += layout.bytes(at);
                largest = at;
            }
        }
        if (largest < 0) return;
        long room = layout.hosts.stream()
                .filter(host -> host.isOpen)
                .mapToLong(Host::room)
                .sum();
        throw new Refusal("There is no room for " + Amounts.bytes(bytes) + " of replicas, the largest of them "
                + layout.partition(largest) + " with " + Amounts.bytes(layout.bytes(largest))
                + ". Up to 80 % of their disks, the brokers that stay and are not cordoned could take another "
                + Amounts.bytes(room) + ", but a replica needs a broker and a rack of its own."
                + " Grow the disks, keep more brokers, or lower the retention");
    }

    private void checkNoFailedDisk(int at, Host host) {
        int failed = host.broker.failedDisk();
        if (failed < 0 || host.isLeaving) return;
        throw new Refusal("Disk " + host.broker.disks.get(failed).path + " of broker " + host.broker.id
                + " has failed, so Kafka copies nothing to the broker's other disks, and no other broker can take "
                + layout.partition(at) + ". Add a broker in its rack first. Or repair or replace the disk and restart"
                + " the broker, which then copies the replicas back");
    }
}
