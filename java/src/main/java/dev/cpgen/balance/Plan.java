package dev.cpgen.balance;

import dev.cpgen.placement.Move;
import dev.cpgen.placement.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Moves in waves. A wave may need the room that the one before it frees. */
public final class Plan {
    public final Snapshot before;
    public final List<List<Move>> waves;
    public final Snapshot after;
    /** What stays unbalanced, and why. */
    final List<String> imbalances;

    Plan(Snapshot before, List<List<Move>> waves, Snapshot after, List<String> imbalances) {
        this.before = before;
        this.waves = waves;
        this.after = after;
        this.imbalances = imbalances;
    }

    public List<Move> moves() {
        List<Move> all = new ArrayList<>();
        waves.forEach(all::addAll);
        return all;
    }

    public long bytes() {
        return moves().stream().mapToLong(Move::bytes).sum();
    }

    /** Returns how long the busiest broker needs to send or to receive, at `throttle` bytes per second. */
    public long seconds(long throttle) {
        Map<Integer, Long> sent = new HashMap<>(Map.of(-1, 0L));
        Map<Integer, Long> received = new HashMap<>(sent);
        for (Move move : moves()) {
            for (int slot : move.copies()) {
                sent.merge(move.from.replicas[0], move.from.bytes, Long::sum);
                received.merge(move.to.replicas[slot], move.from.bytes, Long::sum);
            }
        }
        return Math.max(Collections.max(sent.values()), Collections.max(received.values())) / throttle;
    }
}
