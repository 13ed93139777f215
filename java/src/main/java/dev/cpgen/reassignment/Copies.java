package dev.cpgen.reassignment;

import dev.cpgen.placement.Move;
import dev.cpgen.placement.Survey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * The replicas that are copied from one broker to another, and the throttle that they need.
 *
 * <p>Only leaders are throttled. A leader never throttles a replica in the ISR, so no write waits for a throttle, even if
 * nobody is left to remove it. A follower does not know the ISR: it throttles a listed replica until a fetch has shown no
 * lag, and forgets that with each leader epoch, such as the one that ends a reassignment. While other replicas use up its
 * quota, it then fetches nothing, and each write with acks=all waits until the replica drops out of the ISR.
 *
 * <p>To limit what a broker receives all the same, the leaders that send to it share one throttle.
 */
public final class Copies {
    /** Shares are rounded to this step, so that rates seldom change. */
    private static final double STEP = 0.25;

    private final Map<String, Set<String>> leaderLists = new TreeMap<>();
    /** For each leader, the receiver of each replica that it sends. */
    private final Map<Integer, List<Integer>> receivers = new TreeMap<>();

    /** Adds moves that are about to start. Until they run, their preferred leaders count as the senders. */
    public Copies add(Collection<Move> moves) {
        for (Move move : moves) {
            List<Integer> replicas = new ArrayList<>();
            for (int broker : move.from.replicas) replicas.add(broker);
            List<Integer> adding = move.replicas();
            adding.removeAll(replicas);
            if (adding.isEmpty()) continue;
            replicas.addAll(adding);
            add(new TopicPartition(move.from.topic, move.from.partition), replicas, replicas.get(0), adding);
        }
        return this;
    }

    /** Returns the copies of reassignments that run. */
    public static Copies read(Admin admin, Map<TopicPartition, PartitionReassignment> running)
            throws ExecutionException, InterruptedException {
        Set<String> topics = new TreeSet<>();
        for (TopicPartition partition : running.keySet()) topics.add(partition.topic());
        Copies copies = new Copies();
        for (TopicDescription topic : Survey.topics(admin, topics)) {
            for (TopicPartitionInfo info : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), info.partition());
                PartitionReassignment reassignment = running.get(partition);
                if (reassignment == null || reassignment.addingReplicas().isEmpty()) continue;
                List<Integer> lagging = new ArrayList<>(reassignment.addingReplicas());
                for (Node node : info.isr()) lagging.remove(Integer.valueOf(node.id()));
                if (info.leader() == null) lagging.clear();
                int leader = info.leader() == null ? -1 : info.leader().id();
                copies.add(partition, reassignment.replicas(), leader, lagging);
            }
        }
        return copies;
    }

    /** Adds a partition whose `lagging` replicas copy from its leader. */
    public void add(TopicPartition partition, List<Integer> replicas, int leader, List<Integer> lagging) {
        // Any replica may become the leader.
        for (int broker : replicas)
            leaderLists
                    .computeIfAbsent(partition.topic(), none -> new TreeSet<>())
                    .add(partition.partition() + ":" + broker);
        if (!lagging.isEmpty())
            receivers.computeIfAbsent(leader, none -> new ArrayList<>()).addAll(lagging);
    }

    /** Returns the items `PARTITION:BROKER` that each topic needs in its list of throttled leaders. */
    public Map<String, Set<String>> leaderLists() {
        return leaderLists;
    }

    /**
     * Returns the rate of each leader, so that no broker sends or receives much more than `throttle`. A leader divides its
     * rate about evenly among the replicas that it sends.
     */
    Map<Integer, Long> rates(long throttle) {
        // What each broker would receive if all leaders had the whole throttle, in units of it.
        Map<Integer, Double> inflow = new HashMap<>();
        for (List<Integer> targets : receivers.values())
            for (int broker : targets) inflow.merge(broker, 1.0 / targets.size(), Double::sum);
        Map<Integer, Long> rates = new TreeMap<>();
        receivers.forEach((leader, targets) -> {
            double most = 1;
            for (int broker : targets) most = Math.max(most, STEP * Math.rint(inflow.get(broker) / STEP));
            rates.put(leader, Math.max(1, (long) (throttle / most)));
        });
        return rates;
    }
}
