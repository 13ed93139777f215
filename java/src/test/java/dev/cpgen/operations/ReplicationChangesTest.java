package dev.cpgen.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.operations.ReplicationChanges.Cluster;
import dev.cpgen.operations.ReplicationChanges.Topic;
import dev.cpgen.operations.ReplicationGoal.Transit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicationChangesTest {
    private static final String OFFSETS = "__consumer_offsets";
    private static final String TRANSACTIONS = "__transaction_state";

    private static Transit transit(Integer was, Integer wanted, String... names) {
        Transit transit = new Transit();
        transit.names = List.of(names);
        transit.was = was;
        transit.wanted = wanted;
        return transit;
    }

    /** Returns the goal of a change between two numbers of brokers. */
    private static ReplicationGoal goal(int before, int after) {
        ReplicationGoal goal = new ReplicationGoal();
        goal.replicas.add(transit(before, after, "__*"));
        goal.minIsr.add(transit(Math.max(1, before - 1), Math.max(1, after - 1), TRANSACTIONS));
        goal.defaultMinIsr = transit(Math.max(1, before - 1), Math.max(1, after - 1));
        return goal;
    }

    private static Cluster cluster(int storedMinimum, Topic... topics) {
        Cluster cluster = new Cluster();
        cluster.staying = 3;
        cluster.inheritedMinIsr = storedMinimum;
        cluster.dynamicMinIsr.put("", storedMinimum);
        cluster.topics.addAll(List.of(topics));
        return cluster;
    }

    private static Topic topic(String name, int replicas, Integer minimum) {
        return new Topic(name, replicas, replicas, minimum);
    }

    private static String refusal(ReplicationGoal goal, Cluster cluster) {
        return assertThrows(Refusal.class, () -> new ReplicationChanges(goal, cluster))
                .getMessage();
    }

    @Test
    void growsInternalTopicsAndLeavesOthers() {
        Topic halfDone = new Topic(OFFSETS, 1, 3, null);
        Cluster cluster =
                cluster(1, halfDone, topic(TRANSACTIONS, 1, 1), topic("logs", 1, 1), topic("__wide", 5, null));
        ReplicationChanges changes = new ReplicationChanges(goal(1, 3), cluster);
        assertEquals(Map.of(OFFSETS, 3, TRANSACTIONS, 3), changes.replicas);
        assertEquals(Map.of(TRANSACTIONS, 2), changes.raised.ofTopics);
        assertEquals(Map.of("", 2), changes.raised.ofBrokers);
        assertTrue(changes.lowered.isEmpty() && changes.needsMoreInSync);
    }

    @Test
    void aSecondRunFindsNothing() {
        Cluster cluster = cluster(2, topic(OFFSETS, 3, null), topic(TRANSACTIONS, 3, 2), topic("accepted", 1, null));
        ReplicationChanges changes = new ReplicationChanges(goal(1, 3), cluster);
        assertTrue(changes.replicas.isEmpty() && changes.raised.isEmpty() && changes.lowered.isEmpty());
    }

    @Test
    void checksTopicsAlsoIfOnlyTheFilesHaveTheMinimum() {
        Cluster cluster = cluster(1, topic("one", 1, null), topic("two", 2, null), topic("three", 3, null));
        cluster.dynamicMinIsr.clear();
        ReplicationGoal goal = goal(1, 3);
        String message = refusal(goal, cluster);
        assertTrue(message.matches("(?s).*few-replicas].*one: replicas 1.*spare-replica].*two: replicas 2.*"), message);
        assertFalse(message.contains("three:"), message);
        goal.accepted.add("spare-replica");
        assertTrue(refusal(goal, cluster).contains("--accept spare-replica,few-replicas`"));
        goal.accepted.add("few-replicas");
        assertTrue(new ReplicationChanges(goal, cluster).raised.isEmpty(), "a stored value would hide later files");
    }

    @Test
    void overwritesWhatSomebodyHasSetOnlyIfAccepted() {
        Cluster cluster = cluster(3, topic(TRANSACTIONS, 5, 4));
        cluster.staying = 5;
        cluster.dynamicMinIsr.put("7", 2);
        ReplicationGoal goal = goal(3, 2);
        String message = refusal(goal, cluster);
        for (String part :
                List.of("the cluster has", "broker 7 has", "has 5 replicas", "replicas=4", "dynamic-config`"))
            assertTrue(message.contains(part), message);
        goal.isRollback = true;
        ReplicationChanges back = new ReplicationChanges(goal, cluster);
        assertTrue(back.lowered.isEmpty() && back.replicas.isEmpty());
        goal.isRollback = false;
        goal.accepted.add("dynamic-config");
        ReplicationChanges changes = new ReplicationChanges(goal, cluster);
        assertEquals(Map.of("", 1, "7", 1), changes.lowered.ofBrokers);
        assertEquals(Map.of(TRANSACTIONS, 2), changes.replicas);
    }

    @Test
    void leavesAStoredValueIfTheValuesDoNotChangeIt() {
        ReplicationChanges changes = new ReplicationChanges(goal(1, 2), cluster(2, topic(TRANSACTIONS, 1, 2)));
        assertTrue(changes.lowered.isEmpty() && changes.raised.isEmpty());
    }

    @Test
    void dropsNoReplicaIfTheDrainCannotWork() {
        ReplicationGoal goal = goal(3, 1);
        goal.leaving = Set.of(1, 2);
        Cluster cluster = cluster(1, topic(OFFSETS, 3, null), topic("orders", 3, null));
        cluster.staying = 1;
        assertTrue(refusal(goal, cluster).contains("orders has 3 replicas\nList them in `topics` with `replicas: 1`"));
        cluster.topics.remove(1);
        assertEquals(Map.of(OFFSETS, 1), new ReplicationChanges(goal, cluster).replicas);
    }

    @Test
    void dropsNoReplicaThatAWriteNeeds() {
        assertTrue(refusal(goal(3, 2), cluster(1, topic(OFFSETS, 3, 2))).contains("risk[spare-replica]"));
    }
}
