package dev.cpgen.operations;

import dev.cpgen.balance.Amounts;
import dev.cpgen.balance.Chart;
import dev.cpgen.balance.Plan;
import dev.cpgen.balance.Planner;
import dev.cpgen.common.Refusal;
import dev.cpgen.placement.Goal;
import dev.cpgen.placement.Move;
import dev.cpgen.placement.Snapshot;
import dev.cpgen.placement.Survey;
import dev.cpgen.provision.Shutdown;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.reassignment.Configs;
import dev.cpgen.reassignment.Copies;
import dev.cpgen.reassignment.Marks;
import dev.cpgen.reassignment.Rates;
import dev.cpgen.reassignment.ThrottledReplicas;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Carries out plans in throttled batches. Each round begins with the live state, so that it continues after any
 * interruption. The caller holds the lock.
 */
final class Mover implements Check {
    /** Partitions grow while others move. After this many finished plans, only what has to leave is still moved. */
    private static final int BALANCING_PLANS = 2;

    private final Admin admin;
    private final Operation operation;
    private final Goal goal;
    private final LongSupplier throttle;
    private final Transfers transfers;
    private final Rates rates;
    private final ThrottledReplicas throttledReplicas;
    private final Cordons cordons;
    private final Set<Integer> staying = new TreeSet<>();
    private final boolean resizesOnly;
    private boolean isCordoned;
    private boolean hasDrawn;
    private int plans;

    Mover(Admin admin, Journal journal, Operation operation, LongSupplier throttle) {
        this.admin = admin;
        this.operation = operation;
        this.throttle = throttle;
        goal = operation.goal;
        resizesOnly = goal.onlyResizes();
        transfers = new Transfers(admin, journal);
        rates = new Rates(admin, new Marks(journal, "rates"), /* movesBetweenDisks= */ true);
        throttledReplicas = new ThrottledReplicas(admin, new Marks(journal, "lists"));
        cordons = new Cordons(admin, journal);
    }

    /** Refuses to work against Confluent's Self-Balancing. */
    static void checkAlone(Admin admin) throws ExecutionException, InterruptedException {
        String broker = Integer.toString(Health.serving(admin).iterator().next());
        Config config = new Configs(admin, ConfigResource.Type.BROKER)
                .read(Set.of(broker))
                .get(broker);
        if (Configs.list(config, "confluent.balancer.enable").contains("true"))
            throw new Refusal(
                    "Self-Balancing moves the partitions of this cluster. Leave it to that, or set `confluent.balancer.enable: false` in kafka.config");
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        while (true) {
            List<String> absent = Health.absent(admin, operation.brokers);
            if (!absent.isEmpty()) return absent;
            // Self-Balancing changes no replication factor.
            if (!resizesOnly) checkAlone(admin);
            Transfers.Traffic traffic = transfers.traffic(List.of());
            if (!traffic.moving.isEmpty()) {
                if (Collections.disjoint(traffic.moving, transfers.ours()))
                    return List.of("somebody else moves " + traffic.moving.size() + " partitions");
                if (traffic.isStranded) return cancelStranded();
                followThrottle(traffic.copies, false);
                // A reason that changes counts as progress. Steps of 256 MiB keep the log short.
                return List.of(traffic.moving.size()
                        + " partitions of an earlier batch still move, and their new replicas have "
                        + (traffic.copied >> 28 << 8) + " MiB");
            }
            endBatch();
            List<TopicDescription> topics = Survey.topics(admin);
            Snapshot snapshot = Survey.read(admin, topics);
            List<String> obstacles = obstacles(snapshot, topics);
            if (!obstacles.isEmpty()) return obstacles;
            goal.balance &= plans < BALANCING_PLANS;
            // Kafka deletes the old copy of a moved replica later, so a relieved disk still looks full.
            goal.relievesDisks &= plans == 0;
            // What cannot work is refused here, before anything changes.
            Plan plan = Planner.plan(snapshot, goal);
            if (!isCordoned && !resizesOnly) {
                cordons.follow(goal);
                isCordoned = true;
                // Partitions may have been created before the cordon, and a broker may have lost an old one.
                continue;
            }
            if (!hasDrawn) System.out.println(Chart.of(plan, throttle.getAsLong()));
            hasDrawn = true;
            if (plan.waves.isEmpty()) return finish(topics);
            List<String> paused = execute(plan);
            if (!paused.isEmpty()) return paused;
            plans++;
        }
    }

    private List<String> obstacles(Snapshot snapshot, List<TopicDescription> topics) {
        List<String> reasons = new ArrayList<>();
        staying.clear();
        for (Snapshot.Broker broker : snapshot.brokers) {
            if (goal.leaving.contains(broker.id)) continue;
            staying.add(broker.id);
            if (broker.down) reasons.add("broker " + broker.id + " has replicas, and is down");
        }
        Set<String> offline = Transfers.offline(topics);
        for (String partition : offline)
            reasons.add(partition + " has no leader. Start its broker; if the plan has stopped it, roll back");
        for (Snapshot.Partition partition : snapshot.partitions) {
            if (offline.contains(partition.toString()) && snapshot.hasOnlyFailedDisks(partition))
                throw new Refusal("Every replica of " + partition + " is on a disk that has failed, so there is nothing"
                        + " to copy. Repair the disk and restart its broker, or delete the topic");
            for (int slot = 0; slot < partition.replicas.length; slot++) {
                if (partition.disk(slot) < 0 && goal.leavingDisks.containsKey(partition.replicas[slot]))
                    reasons.add(
                            "broker " + partition.replicas[slot] + " does not say on which disk " + partition + " is");
            }
        }
        return reasons;
    }

    /** Returns why it has paused, or nothing at the end of the plan. */
    private List<String> execute(Plan plan) throws ExecutionException, InterruptedException {
        Progress progress = new Progress(plan.bytes());
        for (List<Move> wave : plan.waves) {
            Deque<Move> open = new ArrayDeque<>(wave);
            while (!open.isEmpty()) {
                List<String> absent = Health.absent(admin, staying);
                if (!absent.isEmpty()) return absent;
                List<Move> batch = Batches.take(open);
                if (transfers.current(batch).size() < batch.size())
                    return List.of("partitions have changed, and are read again");
                Copies copies = new Copies().add(batch);
                // Another program may have removed the rates since the last batch.
                rates.set(copies, throttle.getAsLong());
                throttledReplicas.follow(copies);
                transfers.start(batch, plan.before);
                if (!await(batch, progress)) return cancelStranded();
                endBatch();
                Set<String> moved = batch.stream().map(move -> move.from.topic).collect(Collectors.toSet());
                transfers.elect(Survey.topics(admin, moved));
            }
        }
        System.out.println("Moved " + Amounts.bytes(plan.bytes()) + ".");
        return List.of();
    }

    /** Returns false if the batch can never end. */
    private boolean await(List<Move> batch, Progress progress) throws ExecutionException, InterruptedException {
        List<String> said = List.of();
        boolean isSlow = false;
        Patience patience = new Patience(Patience.USUAL, System::nanoTime);
        for (long pause = 500; ; pause = Math.min(2 * pause, 4000)) {
            Shutdown.sleep(pause);
            Transfers.Traffic traffic = transfers.traffic(batch);
            if (Collections.disjoint(traffic.moving, transfers.ours())) break;
            if (traffic.isStranded) return false;
            List<String> absent = Health.absent(admin, staying);
            if (absent.isEmpty()) progress.update(traffic.arrived);
            else if (!absent.equals(said)) System.out.println("Paused: " + String.join(", ", absent));
            said = absent;
            patience.note(
                    absent.isEmpty() ? List.of("the new replicas stay at " + traffic.arrived + " bytes") : absent);
            isSlow |= absent.isEmpty() && progress.isStalled();
            followThrottle(traffic.copies, isSlow);
        }
        progress.finish(batch.stream().mapToLong(Move::bytes).sum());
        return true;
    }

    private List<String> cancelStranded() throws ExecutionException, InterruptedException {
        transfers.cancel();
        return List.of("the disk of a new replica has failed, so its batch is cancelled and planned again");
    }

    /**
     * Throttles only what is still copied, because the writes to a listed partition use up its leader's rate too. If they
     * leave too little of a shared rate for the copies to catch up, each leader gets the whole throttle.
     */
    private void followThrottle(Copies copies, boolean isSlow) throws ExecutionException, InterruptedException {
        rates.follow(isSlow ? new Copies() : copies, throttle.getAsLong());
        throttledReplicas.follow(copies);
    }

    private void endBatch() throws ExecutionException, InterruptedException {
        throttledReplicas.clear();
        transfers.forget();
    }

    private List<String> finish(List<TopicDescription> topics) throws ExecutionException, InterruptedException {
        topics.removeIf(topic -> goal.excludes(topic.name()));
        transfers.elect(topics);
        return unthrottle();
    }

    private List<String> unthrottle() throws ExecutionException, InterruptedException {
        throttledReplicas.clear();
        return rates.remove().stream()
                .filter(broker -> operation.brokers.contains(Integer.valueOf(broker)))
                .map(broker -> "broker " + broker + " is down, and still has a throttle")
                .collect(Collectors.toList());
    }

    /** Cancels the moves of runs, and removes their throttles. Returns what is left to do. */
    List<String> cancel() throws ExecutionException, InterruptedException {
        transfers.cancel();
        return unthrottle();
    }
}
