package dev.cpgen.provision.journal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The queue of writers, as one of them sees it in the log.
 *
 * <p>A writer's ticket is the offset of its first claim, and the lowest ticket goes first. A writer always appends its
 * claim and then reads up to it, so of two that both claim the lock, the later one sees the other. A writer is dead when
 * another one has written {@link #TICKS} heartbeats without seeing one of it. That needs no common clock, and nothing
 * expires while Kafka is down.
 *
 * <p>A transactional id does not fit: the last process to start would win instead of the last values, and it would not
 * wait for the other one's request to ksqlDB or Connect.
 */
public final class Lock {
    /** Heartbeats in one lease. */
    public static final int TICKS = 10;

    /** The record of one writer. */
    public static final class Claim {
        /** Null in its first record. */
        public Long ticket;

        public boolean holding;
        private int silence;
    }

    final String id = UUID.randomUUID().toString();
    private final Map<String, Claim> others = new HashMap<>();
    /** Null outside the queue. */
    Claim own;

    void observe(long offset, String writer, Claim claim) {
        if (writer.equals(id)) {
            if (own != null && claim != null) own.ticket = claim.ticket == null ? offset : claim.ticket;
        } else if (claim == null) {
            others.remove(writer);
        } else {
            if (claim.ticket == null) claim.ticket = offset;
            if (claim.holding && own != null) own.holding = false;
            others.put(writer, claim);
        }
    }

    void age() {
        others.values().forEach(claim -> claim.silence++);
    }

    boolean isNext() {
        return others.values().stream()
                .noneMatch(other -> other.silence <= TICKS && (other.holding || other.ticket < own.ticket));
    }

    List<String> dead() {
        return others.keySet().stream()
                .filter(other -> others.get(other).silence > TICKS)
                .collect(Collectors.toList());
    }
}
