package dev.cpgen.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.placement.Goal;
import dev.cpgen.placement.Move;
import dev.cpgen.placement.Resize;
import dev.cpgen.placement.Snapshot;
import dev.cpgen.provision.state.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final long GIB = 1L << 30;

    /** Any placement, with racks of different sizes, several disks, and little room. */
    private static Snapshot untidy(Random random, Goal goal) {
        Snapshot snapshot = new Snapshot();
        int brokers = 2 + random.nextInt(9);
        int racks = random.nextInt(5);
        List<Integer> used = new ArrayList<>();
        for (int id = 0; id < brokers; id++) {
            long[] sizes =
                    random.longs(1 + random.nextInt(3), 30 * GIB, 300 * GIB).toArray();
            snapshot.brokers.add(Clusters.broker(id, racks == 0 ? null : "r" + random.nextInt(racks), sizes));
            if (id == 0 || random.nextInt(4) > 0) used.add(id);
            if (random.nextInt(6) == 0) goal.leaving.add(id);
            else if (sizes.length > 1 && random.nextInt(5) == 0) goal.leavingDisks.put(id, Set.of("/disk1"));
            else if (random.nextInt(12) == 0) snapshot.brokers.get(id).disks.get(0).closed = true;
        }
        for (int topic = random.nextInt(12); topic >= 0; topic--) {
            int factor = 1 + random.nextInt(Math.min(4, used.size()));
            for (int number = random.nextInt(16); number >= 0; number--) {
                Collections.shuffle(used, random);
                long bytes = random.nextInt(5) == 0 ? 0 : (long) (GIB * Math.exp(1.3 * random.nextGaussian()));
                Clusters.add(
                        snapshot,
                        "t" + topic,
                        number,
                        bytes,
                        used.stream().limit(factor).mapToInt(id -> id).toArray());
            }
        }
        if (random.nextInt(4) == 0) goal.excludedTopics.add("t1*");
        return snapshot;
    }

    private static long racks(Snapshot snapshot, Snapshot.Partition partition) {
        return Arrays.stream(partition.replicas)
                .mapToObj(id -> "" + snapshot.brokers.get(id).rack)
                .distinct()
                .count();
    }

    private static boolean leaves(Snapshot snapshot, Snapshot.Partition partition, Goal goal) {
        for (int slot = 0; slot < partition.replicas.length; slot++) {
            int broker = partition.replicas[slot];
            if (goal.leaves(broker, snapshot.brokers.get(broker).disks.get(partition.disks[slot]).path)) return true;
        }
        return false;
    }

    @Test
    void hardRulesHoldOnAnyCluster() throws Exception {
        int planned = 0;
        for (int seed = 0; seed < 1500; seed++) {
            Goal goal = new Goal();
            Snapshot snapshot = untidy(new Random(seed), goal);
            Plan plan;
            try {
                plan = Planner.plan(snapshot, goal);
            } catch (Refusal refusal) {
                boolean drains = !goal.leaving.isEmpty() || !goal.leavingDisks.isEmpty();
                assertTrue(drains || refusal.getMessage().startsWith("No broker has room"), refusal.getMessage());
                continue;
            }
            planned++;
            String name = "seed " + seed;
            Snapshot now = snapshot;
            for (List<Move> wave : plan.waves) {
                checkWave(now, wave, goal, name);
                now = Planner.after(now, wave);
            }
            for (var partition : plan.after.partitions) assertFalse(leaves(plan.after, partition, goal), name);
            assertEquals(List.of(), Planner.plan(plan.after, goal).waves, name);
            // The same snapshot from a file, in another order.
            Snapshot saved = Json.MAPPER.readValue(Json.text(snapshot), Snapshot.class);
            SnapshotCheck.of(saved);
            Collections.reverse(saved.partitions);
            Collections.reverse(saved.brokers);
            assertEquals(targets(plan), targets(Planner.plan(saved, goal)), name);
        }
        assertTrue(planned > 900, planned + " plans");
    }

    private static String targets(Plan plan) {
        return Json.text(plan.moves().stream().map(move -> move.to).toList());
    }

    private static void checkWave(Snapshot snapshot, List<Move> wave, Goal goal, String name) {
        Map<Snapshot.Disk, Long> peaks = new HashMap<>();
        for (Move move : wave) {
            assertEquals(
                    move.from.replicas.length,
                    Arrays.stream(move.to.replicas).distinct().count(),
                    name);
            assertTrue(racks(snapshot, move.to) >= racks(snapshot, move.from), name);
            assertTrue(!goal.excludes(move.from.topic) || leaves(snapshot, move.from, goal), name);
            for (int slot : move.copies()) {
                var disk = snapshot.brokers.get(move.to.replicas[slot]).disks.get(move.to.disks[slot]);
                assertFalse(disk.closed || goal.leaves(move.to.replicas[slot], disk.path), name);
                assertTrue(
                        disk.usedBytes + peaks.merge(disk, move.from.bytes, Long::sum) <= 0.8 * disk.totalBytes, name);
            }
        }
    }

    @Test
    void scalingMovesLittleMoreThanItMust() {
        for (int[] one : Arrays.copyOf(PlannerBenchmark.CASES, 5)) {
            for (int seed = 0; seed < 10 && one[0] != one[1]; seed++) {
                Goal goal = PlannerBenchmark.goal(one[0], one[1]);
                Snapshot snapshot = Clusters.skewed(seed, Math.max(one[0], one[1]), one[0], one[2], one[3]);
                Plan plan = Planner.plan(snapshot, goal);
                String name = Arrays.toString(one) + ", seed " + seed + "\n" + Chart.of(plan, GIB);
                assertTrue(plan.bytes() <= 1.1 * PlannerBenchmark.lowerBound(snapshot, goal), name);
                for (int kind = 0; kind < 3; kind++)
                    assertTrue(PlannerBenchmark.skew(plan.after, goal, kind) < 0.1001, name);
            }
        }
    }

    private static Snapshot of(String... racks) {
        Snapshot snapshot = new Snapshot();
        for (String rack : racks) snapshot.brokers.add(Clusters.broker(snapshot.brokers.size(), rack, 100 * GIB));
        return snapshot;
    }

    @Test
    void racksAreRepairedAndBrokersOfOneRackShareItsLoad() {
        Snapshot snapshot = of("a", "a", "b", "c");
        for (int number = 0; number < 40; number++) Clusters.add(snapshot, "t", number, GIB, 0, 1, 2);
        Snapshot after = Planner.plan(snapshot, new Goal()).after;
        for (var partition : after.partitions) assertEquals(3, racks(after, partition));
        Chart.loads(after).forEach((id, loads) -> {
            assertEquals(id < 2 ? 20 : 40, (double) loads[1], 2);
            assertEquals(10, (double) loads[2], 1);
        });
    }

    @Test
    void largerDisksGetMoreAndEachLargeTopicIsSpread() {
        Snapshot snapshot = of(null, null);
        snapshot.brokers.add(Clusters.broker(2, null, 200 * GIB));
        for (int number = 0; number < 40; number++) {
            Clusters.add(snapshot, "left", number, GIB, 0);
            Clusters.add(snapshot, "right", number, GIB, 1);
        }
        Snapshot after = Planner.plan(snapshot, new Goal()).after;
        for (int id = 0; id < 3; id++) {
            int broker = id;
            long left = after.partitions.stream()
                    .filter(one -> one.topic.equals("left") && one.replicas[0] == broker)
                    .count();
            assertEquals(id == 2 ? 20 : 10, (double) left, 2);
            assertEquals(id == 2 ? 40 : 20, (double) Chart.loads(after).get(id)[1], id == 2 ? 4 : 2);
        }
    }

    @Test
    void whatCannotWorkIsRefusedWithItsFigures() {
        Goal goal = PlannerBenchmark.goal(4, 3);
        Snapshot wide = of(null, null, null, null);
        Clusters.add(wide, "wide", 0, 1, 0, 1, 2, 3);
        Snapshot spread = of("a", "a", "b", "c");
        Clusters.add(spread, "spread", 0, 1, 0, 2, 3);
        Snapshot full = of(null, null, null, null);
        for (int id = 0; id < 4; id++) Clusters.add(full, "full", id, 50 * GIB, id);
        Map.of(
                        wide, "Topic wide has 4 replicas, and 3 brokers would stay",
                        spread, "Topic spread has replicas in 3 racks, and brokers in 2 would stay",
                        full, "There is no room for 50.0 GiB of replicas, the largest of them full-3")
                .forEach((snapshot, words) -> {
                    String said = assertThrows(Refusal.class, () -> Planner.plan(snapshot, goal))
                            .getMessage();
                    assertTrue(said.startsWith(words), said);
                });
    }

    @Test
    void fullDisksAreNamed() {
        Snapshot snapshot = of(null, null);
        Clusters.add(snapshot, "t", 0, 85 * GIB, 0);
        String chart = Chart.of(Planner.plan(snapshot, new Goal()), 1);
        assertTrue(chart.contains("Warning: broker 0 is 85 % full, and gets no replicas."), chart);
        Clusters.add(snapshot, "t", 1, 90 * GIB, 1);
        String said = assertThrows(Refusal.class, () -> Planner.plan(snapshot, new Goal()))
                .getMessage();
        assertTrue(said.startsWith("No broker has room: broker 0 is 85 % full, broker 1 is 90 % full"), said);
    }

    private static void warns(Snapshot snapshot, Goal goal, String words) {
        String chart = Chart.of(Planner.plan(snapshot, goal), GIB);
        assertTrue(chart.contains(words), chart);
    }

    @Test
    void aBalanceThatCannotBeReachedIsExplained() {
        Snapshot huge = of(null, null);
        Clusters.add(huge, "huge", 0, 30 * GIB, 0);
        Clusters.add(huge, "small", 0, 10 * GIB, 1);
        warns(
                huge,
                new Goal(),
                "Warning: the bytes cannot be balanced within 10 %: broker 0 ends with 150 % of its share, and broker 1"
                        + " with 50 %. Partition huge-0 has 30.0 GiB, more than the share of a broker.");

        Snapshot three = of(null, null);
        for (int number = 0; number < 3; number++) Clusters.add(three, "t", number, 10 * GIB, 0);
        warns(three, new Goal(), "The partitions are too few or too unequal");
        Goal excluding = new Goal();
        excluding.excludedTopics.add("t");
        warns(three, excluding, "excludedTopics may not leave broker 0");
        three.brokers.get(1).disks.get(0).usedBytes = 75 * GIB;
        warns(three, new Goal(), "would fill the disks of broker 1 beyond 80 %");

        Snapshot racks = of("a", "a", "b");
        for (int number = 0; number < 8; number++) Clusters.add(racks, "t", number, GIB, number % 2, 2);
        warns(racks, new Goal(), "the brokers of a smaller rack end fuller");
    }

    @Test
    void aGoalChangesReplicationFactorsAndDropsWhatLeaves() {
        Snapshot snapshot = of(null, null, null, null);
        Clusters.add(snapshot, "few", 0, GIB, 1);
        Clusters.add(snapshot, "many", 0, GIB, 0, 1, 2, 3);
        Goal goal = new Goal();
        goal.balance = false;
        goal.leaving.add(0);
        goal.replicas.putAll(Map.of("few", 3, "many", 3, "missing", 3));
        Plan plan = Planner.plan(snapshot, goal);
        for (Move move : plan.moves()) assertEquals(Set.of(1, 2, 3), Set.copyOf(move.replicas()));
        assertEquals(2 * GIB, plan.bytes());
        assertEquals(List.of(), Planner.plan(plan.after, goal).waves);
        goal.replicas.put("few", 5);
        String said =
                assertThrows(Refusal.class, () -> Planner.plan(snapshot, goal)).getMessage();
        assertTrue(said.startsWith("Topic few needs 5 brokers"), said);
    }

    @Test
    void aNewReplicationFactorKeepsToTheSameRules() {
        Snapshot snapshot = of("a", "a", "b", "b", "c");
        snapshot.brokers.get(2).disks.get(0).closed = true;
        Clusters.add(snapshot, "more", 0, GIB, 0);
        Clusters.add(snapshot, "fewer", 0, GIB, 0, 1, 3, 4);
        Clusters.add(snapshot, "huge", 0, 90 * GIB, 2);
        Resize resize =
                new Resize(snapshot, Map.of("more", 3, "fewer", 2, "huge", 2), (partition, broker) -> broker != 4);
        Map<String, Set<Integer>> targets = new HashMap<>();
        resize.moves.forEach(move -> targets.put(move.from.topic, Set.copyOf(move.replicas())));
        assertEquals(Map.of("more", Set.of(0, 3, 4), "fewer", Set.of(0, 3)), targets);
        assertEquals(Set.of("huge"), resize.unplaced);
    }

    @Test
    void theChartShowsEachBrokerBeforeAndAfter() {
        Snapshot snapshot = of(null, null);
        for (int number = 0; number < 4; number++) Clusters.add(snapshot, "t", number, 10 * GIB, 0);
        List<String> lines =
                Chart.of(Planner.plan(snapshot, new Goal()), 50 << 20).lines().toList();
        assertEquals("  broker 1     ....................        0 B   ##########..........   20.0 GiB", lines.get(2));
        assertEquals(
                "To move: 20.0 GiB in 2 replicas, and 2 leaders. At 50.0 MiB/s for each broker, the copying takes about 7 min.",
                lines.get(9));
    }
}
