package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.junit.jupiter.api.Test;

/** Random histories of applies, reverts, renames, merges, splits, sweeps, foreign topics, kills and overlapping runs. */
final class HistoryTest {
    private static final List<String> TOPICS = List.of("audit", "orders", "shop.a", "shop.b", "pay.a");
    private static final List<String> USERS = List.of("User:ops", "User:shop.app", "User:CN=pay.app");
    private static final List<Map<String, String>> CONFIGS = Arrays.asList(
            null,
            Map.of(),
            Map.of("retention.ms", "-1"),
            Map.of("retention.ms", "5"),
            Map.of("cleanup.policy", "compact"));
    private static final AclBinding DENY = FakeKafka.acl("User:shop.app", "payroll", AclPermissionType.DENY);

    @Test
    void nothingUnnamedIsDestroyedAndTheLastValuesWin() {
        int kills = 0;
        int deletions = 0;
        for (int seed = 0; seed < Integer.getInteger("histories", 2000); seed++) {
            World world = new World(seed);
            try {
                world.run();
            } catch (Exception | AssertionError error) {
                throw new AssertionError("seed " + seed + ":\n" + String.join("\n", world.trace), error);
            }
            kills += world.kills;
            deletions += world.kafka.deleted.size();
        }
        assertTrue(kills > 1000 && deletions > 300, kills + " kills, " + deletions + " deletions");
    }

    private static final class World {
        final FakeKafka kafka = new FakeKafka();
        final List<String> trace = new ArrayList<>();
        int kills;
        private final Random random;
        private final List<Values> history = new ArrayList<>();
        /** Each running pod with the number of its values in the history. */
        private final Map<Pod, Integer> pods = new LinkedHashMap<>();

        private final Set<String> jobs = new HashSet<>();
        private final Set<String> foreign = new HashSet<>();
        /** True once a team has run with a connector that writes `shop.db.*`. */
        private boolean hasWriter;

        private long time;
        /** The latest values with which a round has ended. */
        private int reached;

        World(int seed) {
            random = new Random(seed);
        }

        void run() throws Exception {
            kafka.acls.add(DENY);
            Values first = new Values()
                    .owner("pay.", "till")
                    .user("User:CN=pay.app", "x")
                    .topic("shop.a", Map.of())
                    .topic("audit", Map.of())
                    .user("User:shop.app", "x");
            first.repair = random.nextBoolean();
            first.deleteUnlisted = random.nextBoolean();
            apply(first);
            for (int steps = 0; steps < 30; steps++) step();
            // The last watcher ends its work. All older pods come after it.
            for (Snapshot snapshot : last().mounted(++time)) {
                Pod watcher = new Pod(kafka, kafka.log(), snapshot, Mode.WATCH);
                assertTrue(watcher.finish(), watcher.lines::toString);
            }
            reached = history.size() - 1;
            while (!pods.isEmpty()) round(false);
            check();
        }

        private void step() throws Exception {
            int choice = random.nextInt(22);
            if (choice < 4) apply(last().topic(any(TOPICS), any(CONFIGS)));
            else if (choice < 5) apply(last().user(any(USERS), any(List.of("x", "y", "z"))));
            else if (choice < 6)
                apply(last().without(any(List.of("shop.a", "pay.a", "User:shop.app", "User:CN=pay.app"))));
            else if (choice < 8) revert();
            else if (choice < 10) movePrefix();
            else if (choice < 11) createForeign();
            else if (choice < 12) apply(last().written.isEmpty() ? last().writing("shop.db*") : last().writing());
            else if (!pods.isEmpty()) round(choice < 15);
            if (random.nextInt(3) == 0) kafka.compact();
        }

        private void revert() {
            Values earlier = any(history).copy();
            // The platform lets go of a topic that it does not list. Listing it again is an adoption, which may be
            // refused.
            last().topics.forEach((name, topic) -> {
                if (earlier.team(name).isEmpty()) earlier.topics.putIfAbsent(name, topic);
            });
            apply(earlier);
        }

        /** That renames, merges or splits teams. */
        private void movePrefix() {
            apply(last().owner(any(List.of("shop.", "pay.")), any(List.of("shop", "store", "till"))));
        }

        private void createForeign() {
            String name = any(List.of("shop.dlq", "shop.app-changelog", hasWriter ? "shop.db.a" : "other"));
            if (foreign.add(name)) kafka.create(name, Map.of("retention.ms", "-1"));
        }

        /** Kubernetes starts a Job only if it has none with that name, and a new watcher always. */
        private void apply(Values values) {
            history.add(values);
            trace.add("apply " + (history.size() - 1) + " " + values.owners + values.written + Json.text(values.topics)
                    + values.users.keySet());
            for (Snapshot snapshot : values.mounted(++time)) {
                Mode mode = jobs.add(snapshot.state.state) ? Mode.APPLY : Mode.WATCH;
                pods.put(new Pod(kafka, kafka.log(), snapshot, mode), history.size() - 1);
            }
        }

        private void round(boolean mayDie) throws Exception {
            List<Pod> all = new ArrayList<>(pods.keySet());
            Pod pod = any(random.nextBoolean() ? all : all.subList(Math.max(0, all.size() - 2), all.size()));
            int number = pods.get(pod);
            int deleted = kafka.deleted.size();
            kafka.writesLeft = mayDie ? random.nextInt(20) : -1;
            try {
                if (pod.round()) pods.remove(pod);
                reached = Math.max(reached, number);
                hasWriter |= !pod.isOutdated && pod.snapshot.state.settings.keeps("topics", "shop.db.a");
            } catch (FakeKafka.Killed killed) {
                kills++;
                pod.lines.add("killed");
                pods.remove(pod);
            }
            kafka.writesLeft = -1;
            trace.add("round " + number + " " + pod.snapshot.state.settings.team + pod.lines);
            for (String name : kafka.deleted.subList(deleted, kafka.deleted.size())) {
                if (name.equals("shop.dlq") && last().deleteUnlisted && foreign.remove(name)) continue;
                Predicate<Values> deletes = values -> values.topics.containsKey(name)
                        ? values.topics.get(name).absent
                        : !values.team(name).isEmpty();
                assertTrue(
                        history.stream().anyMatch(values -> values.topics.containsKey(name)),
                        name + " was never named");
                assertTrue(
                        history.subList(reached, history.size()).stream().anyMatch(deletes),
                        "older values deleted " + name);
            }
        }

        private void check() {
            Map<String, Map<String, String>> topics = new TreeMap<>();
            for (String name : foreign) topics.put(name, Map.of("retention.ms", "-1"));
            last().topics.forEach((name, topic) -> {
                if (!topic.absent) topics.put(name, topic.config);
            });
            assertEquals(topics, kafka.topics);
            Set<AclBinding> acls = new HashSet<>(Set.of(DENY));
            last().users
                    .forEach((name, user) ->
                            acls.add(FakeKafka.acl(name, user.acls.get(0).name, AclPermissionType.ALLOW)));
            if (!last().users.containsKey("User:ops"))
                kafka.acls.removeIf(acl -> acl.entry().principal().equals("User:ops"));
            assertEquals(acls, kafka.acls);
        }

        private Values last() {
            return history.get(history.size() - 1);
        }

        private <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
