package dev.cpgen.operations;

import dev.cpgen.common.Refusal;
import dev.cpgen.operations.ReplicationGoal.Transit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Decides what has to change in a measured cluster, or refuses. It calls nothing. */
final class ReplicationChanges {
    /** The name of the cluster-wide default among the brokers. */
    static final String CLUSTER = "";

    private static final String DYNAMIC = "dynamic-config";
    private static final String FEW = "few-replicas";
    private static final String SPARE = "spare-replica";
    private static final String MORE_REPLICAS = "List them in `topics` with more `replicas` or with a lower"
            + " `min.insync.replicas` of their own, or keep the old `min.insync.replicas` in kafka.config.";
    private static final Map<String, String> ADVICE = Map.of(
            DYNAMIC,
            "These numbers are neither the old nor the new ones of the values. Somebody has set them, or an earlier change"
                    + " has not arrived. To keep one, write it into the new values.",
            FEW,
            "These topics would have fewer replicas than a write with acks=all needs. Up to Kafka 3.6 such writes fail, and"
                    + " later they get fewer copies than promised. " + MORE_REPLICAS,
            SPARE,
            "These topics would need all their replicas for a write with acks=all, so writes stop whenever a broker"
                    + " restarts. " + MORE_REPLICAS);

    /** What Kafka says now. */
    static final class Cluster {
        final List<Topic> topics = new ArrayList<>();
        /** The dynamic values of `min.insync.replicas`, by broker id or {@link #CLUSTER}. */
        final Map<String, Integer> dynamicMinIsr = new TreeMap<>();
        /** What a topic without a value of its own gets. */
        int inheritedMinIsr;
        /** The number of brokers that no later stage removes. */
        int staying;
    }

    static final class Topic {
        final String name;
        /** The lowest and the highest number of replicas among its partitions, when running moves have ended. */
        final int fewest;

        final int most;
        /** Null if it inherits the brokers' value. */
        final Integer ownMinIsr;

        Topic(String name, int fewest, int most, Integer ownMinIsr) {
            this.name = name;
            this.fewest = fewest;
            this.most = most;
            this.ownMinIsr = ownMinIsr;
        }
    }

    /** New values of `min.insync.replicas`. Null removes one. */
    static final class Minimums {
        final Map<String, Integer> ofTopics = new TreeMap<>();
        final Map<String, Integer> ofBrokers = new TreeMap<>();

        boolean isEmpty() {
            return ofTopics.isEmpty() && ofBrokers.isEmpty();
        }
    }

    final Minimums lowered = new Minimums();
    /** The new replication factors. */
    final Map<String, Integer> replicas = new TreeMap<>();

    final Minimums raised = new Minimums();
    /** True if a topic needs more replicas in sync afterwards, if only by the brokers' files. */
    boolean needsMoreInSync;

    private final ReplicationGoal goal;
    private final Cluster cluster;
    /** The findings by the name of their risk. */
    private final Map<String, List<String>> risks = new TreeMap<>();

    ReplicationChanges(ReplicationGoal goal, Cluster cluster) {
        this.goal = goal;
        this.cluster = cluster;
        int inherited = decideDefault();
        List<String> tooWide = new ArrayList<>();
        for (Topic topic : cluster.topics) {
            decideReplicas(topic);
            if (replicas.getOrDefault(topic.name, topic.most) > cluster.staying && !goal.leaving.isEmpty())
                tooWide.add(topic.name + " has " + topic.most + " replicas");
            int before = topic.ownMinIsr == null ? cluster.inheritedMinIsr : topic.ownMinIsr;
            checkSpare(topic, before, decideMinimum(topic, before, inherited));
        }
        if (!tooWide.isEmpty())
            throw new Refusal("The brokers that stay are too few for these topics:" + listed(tooWide)
                    + "\nList them in `topics` with `replicas: " + cluster.staying + "`, or keep more brokers.");
        refuseRisks();
    }

    /** Changes only what is stored, because the files follow in the next stage. Returns what topics inherit then. */
    private int decideDefault() {
        Transit transit = goal.defaultMinIsr;
        if (transit == null || transit.wanted == null || !transit.hasChanged()) return cluster.inheritedMinIsr;
        cluster.dynamicMinIsr.forEach((broker, live) -> {
            if (live.equals(transit.wanted)) return;
            boolean isCluster = broker.equals(CLUSTER);
            // Kafka stores the first value for the cluster. Only a person sets one for a single broker.
            boolean isOurs = isCluster && live.equals(transit.was);
            String owner = isCluster ? "the cluster" : "broker " + broker;
            if (isOurs || overwrites(owner + " has min.insync.replicas=" + live, transit))
                (transit.wanted < live ? lowered : raised).ofBrokers.put(broker, transit.wanted);
        });
        return transit.wanted;
    }

    private void decideReplicas(Topic topic) {
        Optional<Transit> found = ReplicationGoal.find(goal.replicas, topic.name);
        if (found.isEmpty() || found.get().wanted == null) return;
        Transit transit = found.get();
        int wanted = transit.wanted;
        boolean falls = transit.was != null && wanted < transit.was;
        if (topic.most <= wanted) {
            if (topic.fewest < wanted) replicas.put(topic.name, wanted);
        } else if (topic.most > cluster.staying && !goal.leaving.isEmpty()) {
            replicas.put(topic.name, wanted);
        } else if (falls
                && (topic.most <= transit.was
                        || overwrites(topic.name + " has " + topic.most + " replicas", transit))) {
            replicas.put(topic.name, wanted);
        } else if (topic.fewest < wanted) {
            // Somebody has raised a part of it further. No partition loses a replica.
            replicas.put(topic.name, topic.most);
        }
    }

    /** Returns the minimum that the topic ends with. */
    private int decideMinimum(Topic topic, int before, int inherited) {
        Integer own = topic.ownMinIsr;
        Transit transit = ReplicationGoal.find(goal.minIsr, topic.name)
                .filter(found -> found.hasChanged() && !Objects.equals(own, found.wanted))
                .orElse(null);
        boolean changes = transit != null
                && (own == null
                        || own.equals(transit.was)
                        || overwrites(topic.name + " has min.insync.replicas=" + own, transit));
        if (!changes) return own == null ? inherited : own;
        int after = transit.wanted == null ? inherited : transit.wanted;
        (after <= before ? lowered : raised).ofTopics.put(topic.name, transit.wanted);
        return after;
    }

    /** A topic that has no spare replica today is no reason to stop, unless this change makes it worse. */
    private void checkSpare(Topic topic, int before, int after) {
        int count = replicas.getOrDefault(topic.name, topic.fewest);
        needsMoreInSync |= after > before;
        if (after > 1 && count <= after && (after > before || count < topic.fewest))
            add(count < after ? FEW : SPARE, topic.name + ": replicas " + count + ", min.insync.replicas " + after);
    }

    /** Notes that a number is not the one of the old values. Returns true if it is to be replaced all the same. */
    private boolean overwrites(String finding, Transit transit) {
        add(DYNAMIC, finding + ", and the values change it from " + text(transit.was) + " to " + text(transit.wanted));
        return !goal.isRollback;
    }

    static String text(Integer number) {
        return number == null ? "the default" : number.toString();
    }

    private void add(String risk, String finding) {
        risks.computeIfAbsent(risk, none -> new ArrayList<>()).add(finding);
    }

    private void refuseRisks() {
        risks.keySet().removeAll(goal.accepted);
        if (risks.isEmpty() || goal.isRollback) return;
        StringBuilder message = new StringBuilder("The Job has stopped before a risk.");
        risks.forEach(
                (risk, findings) -> message.append("\nrisk[" + risk + "]: " + ADVICE.get(risk) + listed(findings)));
        List<String> names = new ArrayList<>(goal.accepted);
        names.addAll(risks.keySet());
        throw new Refusal(
                message + "\nTo go on all the same, add `--accept " + String.join(",", names)
                        + "` to `cpgen apply -f`. For a plan in a folder, add it to `cpgen plan change`, and apply the new folder.");
    }

    private static String listed(List<String> findings) {
        int hidden = findings.size() - Check.SHOWN;
        List<String> shown = findings.subList(0, Math.min(findings.size(), Check.SHOWN));
        return "\n  " + String.join("\n  ", shown) + (hidden > 0 ? "\n  and " + hidden + " more" : "");
    }
}
