package dev.cpgen.placement;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** The new place of one partition. */
public final class Move {
    public final Snapshot.Partition from;
    public final Snapshot.Partition to;

    Move(Snapshot.Partition from, Snapshot.Partition to) {
        this.from = from;
        this.to = to;
    }

    /** Returns the positions in `to.replicas` that need a copy of the data: on a new broker, or on another disk. */
    public List<Integer> copies() {
        List<Integer> copies = new ArrayList<>();
        for (int at = 0; at < to.replicas.length; at++) {
            int before = from.indexOf(to.replicas[at]);
            if (before < 0 || from.disk(before) != to.disk(at)) copies.add(at);
        }
        return copies;
    }

    public TopicPartition name() {
        return new TopicPartition(from.topic, from.partition);
    }

    public long bytes() {
        return from.bytes * copies().size();
    }

    public List<Integer> replicas() {
        List<Integer> ids = new ArrayList<>();
        for (int id : to.replicas) ids.add(id);
        return ids;
    }
}
