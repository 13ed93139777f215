package dev.cpgen.common;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/** Chooses brokers for replicas: other racks first, then the brokers with the fewest replicas. */
public final class Placement {
    private final Map<Integer, String> racks = new HashMap<>();
    private final Map<Integer, Integer> loads = new HashMap<>();

    public Placement(Collection<Node> brokers, Collection<TopicDescription> topics) {
        for (Node broker : brokers) {
            racks.put(broker.id(), broker.rack());
            loads.put(broker.id(), 0);
        }
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                for (int broker : ids(partition.replicas())) loads.merge(broker, 1, Integer::sum);
            }
        }
    }

    public static List<Integer> ids(Collection<Node> brokers) {
        List<Integer> ids = new ArrayList<>();
        for (Node broker : brokers) ids.add(broker.id());
        return ids;
    }

    /** Returns the brokers of a partition that shall have `count` replicas. There must be as many brokers. */
    public List<Integer> of(TopicPartitionInfo partition, int count) {
        List<Integer> chosen = ids(partition.replicas());
        List<Integer> inSync = ids(partition.isr());
        Comparator<Integer> byLoad = Comparator.comparing(loads::get);
        while (chosen.size() > count) {
            // The first replica is the preferred leader.
            int least = chosen.stream()
                    .skip(1)
                    .max(Comparator.<Integer, Boolean>comparing(broker -> !inSync.contains(broker))
                            .thenComparing(broker -> sharesRack(broker, chosen))
                            .thenComparing(byLoad))
                    .orElseThrow();
            chosen.remove((Integer) least);
            loads.merge(least, -1, Integer::sum);
        }
        while (chosen.size() < count) {
            int best = racks.keySet().stream()
                    .filter(broker -> !chosen.contains(broker))
                    .min(Comparator.<Integer, Boolean>comparing(broker -> sharesRack(broker, chosen))
                            .thenComparing(byLoad))
                    .orElseThrow();
            chosen.add(best);
            loads.merge(best, 1, Integer::sum);
        }
        return chosen;
    }

    private boolean sharesRack(int broker, List<Integer> others) {
        String rack = racks.get(broker);
        return rack != null
                && others.stream().anyMatch(other -> other != broker && Objects.equals(racks.get(other), rack));
    }
}
