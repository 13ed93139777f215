package dev.cpgen.provision.kind;

import static dev.cpgen.reassignment.ThrottledReplicas.FOLLOWERS;
import static dev.cpgen.reassignment.ThrottledReplicas.LEADERS;

import dev.cpgen.placement.Move;
import dev.cpgen.placement.Resize;
import dev.cpgen.placement.Snapshot;
import dev.cpgen.placement.Survey;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.Topic;
import dev.cpgen.reassignment.Configs;
import dev.cpgen.reassignment.Copies;
import dev.cpgen.reassignment.Rates;
import dev.cpgen.reassignment.Reassignments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Changes how many replicas topics have.
 *
 * A throttle limits the rate at which new replicas copy their data. Kafka keeps it in settings of brokers and topics
 * until somebody removes it. A mark in the topic's setting says that this program has to, even after an interrupted
 * run.
 */
final class Replicas {
    /** A replica of a partition that no topic has. */
    private static final String MARK = Integer.MAX_VALUE + ":0";

    private final Admin admin;
    private final Map<String, Topic> wanted;
    private final long throttle;
    private final Rates rates;
    private final Writer writer;
    private final Report report;
    private final Configs configs;
    private final Reassignments reassignments;
    private final Set<String> throttled = new TreeSet<>();
    private final MoveProgress progress = new MoveProgress();

    Replicas(Admin admin, State state, Rates rates, Writer writer, Report report) {
        this.admin = admin;
        this.rates = rates;
        this.writer = writer;
        this.report = report;
        wanted = state.topics;
        throttle = state.settings.moveThrottle;
        configs = new Configs(admin, ConfigResource.Type.TOPIC);
        reassignments = new Reassignments(admin);
    }

    void reconcile(Map<String, TopicDescription> topics, Map<String, Map<String, TopicPlan.Property>> own)
            throws Exception {
        Set<String> different = new TreeSet<>();
        throttled.retainAll(topics.keySet());
        topics.forEach((name, topic) -> {
            TopicPlan.Property list = own.get(name).get(LEADERS);
            if (list != null && list.value != null && list.value.contains(MARK)) throttled.add(name);
            Short count = wanted.get(name).replicas;
            if (count != null
                    && topic.partitions().stream()
                            .anyMatch(partition -> partition.replicas().size() != count)) different.add(name);
        });
        if (different.isEmpty() && throttled.isEmpty()) return;

        Map<TopicPartition, PartitionReassignment> running = new HashMap<>(reassignments.running());
        boolean isQuiet = running.isEmpty();
        Set<String> moving = new TreeSet<>();
        for (TopicPartition partition : running.keySet()) {
            if (different.contains(partition.topic()) || throttled.contains(partition.topic()))
                moving.add(partition.topic());
        }
        if (!moving.isEmpty()) progress.print(admin, running);
        running.keySet().removeIf(partition -> !throttled.contains(partition.topic()));
        Copies copies = Copies.read(admin, running);
        follow(moving, copies, own);
        different.removeAll(moving);
        if (!different.isEmpty()) {
            for (String name : move(different, topics, copies)) {
                // Fewer replicas are there at once.
                if (throttled.contains(name)) moving.add(name);
                else report.revisit(name);
            }
        }
        moving.forEach(report::awaitMove);
        Set<String> arrived = new TreeSet<>(throttled);
        arrived.removeAll(moving);
        release(arrived, isQuiet && moving.isEmpty());
    }

    /** Throttles only what is still copied. An earlier run may have started it with another rate, or throttled followers. */
    private void follow(Set<String> moving, Copies copies, Map<String, Map<String, TopicPlan.Property>> own)
            throws Exception {
        Map<String, Map<String, String>> changes = new TreeMap<>();
        boolean hasThrottled = false;
        for (String name : moving) {
            if (!throttled.contains(name) || !report.mayChange(name)) continue;
            hasThrottled = true;
            Map<String, String> lists = lists(copies, name);
            TopicPlan.Property leaders = own.get(name).get(LEADERS);
            boolean isCurrent = leaders != null && lists.get(LEADERS).equals(leaders.value);
            if (!isCurrent || own.get(name).containsKey(FOLLOWERS)) changes.put(name, lists);
        }
        if (hasThrottled) rates.follow(copies, throttle);
        if (!changes.isEmpty()) configs.write(changes);
    }

    /** Starts to move replicas, and returns the topics that move. */
    private Set<String> move(Set<String> names, Map<String, TopicDescription> topics, Copies copies) throws Exception {
        Map<String, Integer> factors = new TreeMap<>();
        for (String name : names) factors.put(name, (int) wanted.get(name).replicas);
        Snapshot snapshot = Survey.read(admin, Survey.topics(admin));
        Resize resize = new Resize(snapshot, factors, (partition, broker) -> isInSync(topics, partition, broker));
        long brokers = snapshot.brokers.stream().filter(broker -> !broker.down).count();
        for (String name : resize.unplaced) {
            int count = factors.get(name);
            String lack = count > brokers
                    ? ", and " + brokers + " are there. Start more"
                    : " that are not cordoned, have no failed disk, and stay below 80 % of their disks. Grow the disks";
            report.await(name, "it needs " + count + " brokers" + lack + ", or write fewer replicas.");
        }
        Map<String, List<Move>> moves = new TreeMap<>();
        for (Move move : resize.moves)
            moves.computeIfAbsent(move.from.topic, none -> new ArrayList<>()).add(move);
        Map<String, Change<List<Move>>> changes = new TreeMap<>();
        moves.forEach((name, own) -> {
            int now = own.get(0).from.replicas.length;
            changes.put(name, Change.update(now + " to " + factors.get(name) + " replicas", own));
        });
        return writer.change(changes, List::size, parts -> {
            List<Move> starting = Writer.flatten(parts);
            throttle(copies.add(starting), parts.keySet());
            Map<TopicPartition, KafkaFuture<Void>> answers = reassignments.start(starting, snapshot);
            return Writer.join(parts, move -> answers.get(move.name()));
        });
    }

    private static boolean isInSync(Map<String, TopicDescription> topics, Snapshot.Partition partition, int broker) {
        List<TopicPartitionInfo> all = topics.get(partition.topic).partitions();
        return partition.partition >= all.size()
                || all.get(partition.partition).isr().stream().anyMatch(node -> node.id() == broker);
    }

    /** Names the replicas of these topics that are throttled, and limits the rate of all brokers. */
    private void throttle(Copies copies, Set<String> names) throws Exception {
        Map<String, Map<String, String>> growing = new TreeMap<>();
        for (String name : names) if (copies.leaderLists().containsKey(name)) growing.put(name, lists(copies, name));
        if (growing.isEmpty()) return;
        throttled.addAll(growing.keySet());
        configs.write(growing);
        rates.set(copies, throttle);
    }

    /**
     * Removes the throttle of topics, and the brokers' rate if nothing moves any more. The mark goes last, so that another
     * run continues if this one is interrupted.
     */
    private void release(Set<String> names, boolean isLast) throws Exception {
        Map<String, Change<Map<String, String>>> changes = new TreeMap<>();
        for (String name : names) {
            changes.put(
                    name,
                    new Change<>(
                            Outcome.CHANGED,
                            "replicas are in place, throttle removed",
                            "remove its throttle",
                            lists(null)));
        }
        throttled.removeAll(writer.change(changes, Map::size, parts -> {
            if (isLast) rates.remove();
            return configs.alter(parts);
        }));
    }

    private static Map<String, String> lists(Copies copies, String topic) {
        StringJoiner leaders = new StringJoiner(",").add(MARK);
        copies.leaderLists().getOrDefault(topic, Set.of()).forEach(leaders::add);
        return lists(leaders.toString());
    }

    private static Map<String, String> lists(String leaders) {
        Map<String, String> lists = new HashMap<>();
        lists.put(LEADERS, leaders);
        lists.put(FOLLOWERS, null);
        return lists;
    }
}
