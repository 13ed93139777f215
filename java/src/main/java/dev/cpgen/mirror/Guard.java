package dev.cpgen.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps the provisioning Job from letting a mirror write into topics that have records of others.
 *
 * <p>It looks whenever a connector is about to run with a selection of topics: at its start, and after a change. Topics that the
 * selection of its last run had are the mirror's own. Any other one must have no record behind its last offset sync.
 */
public final class Guard {
    private static final String MARK = "cpgen.mirror";
    private static final List<String> SELECTION = List.of("topics", "topics.exclude");
    private static final String AGAIN =
            " To make this platform a copy, apply the mirror with `state: stopped`, and run `cpgen plan failover --back`.";

    /** The selection of a connector that has never run. */
    public static final Set<String> NOTHING = Set.of("topics=");

    private Guard() {}

    /** Returns `PROPERTY=VALUE` for what selects the topics of a mirror. It is empty for other connectors. */
    public static Set<String> selection(UnaryOperator<String> config) {
        Set<String> selection = new TreeSet<>();
        if (config.apply(MARK) != null) SELECTION.forEach(name -> selection.add(name + "=" + config.apply(name)));
        return selection;
    }

    /**
     * Returns why the connector with this configuration must not run. Others than those of `mirrors` always may.
     *
     * @param last the {@link #selection} with which it has run last
     */
    public static Optional<String> objection(Map<String, String> config, Set<String> last, Properties client) {
        String mirror = config.get(MARK);
        if (mirror == null) return Optional.empty();
        try (Records records = new Records(client)) {
            Map<String, Integer> topics = records.topics();
            if (topics.containsKey(Names.fenceTopic(mirror)))
                return Optional.of(
                        "a failover has ended this mirror, and it would write old records behind new ones." + AGAIN);
            boolean hasRun = topics.containsKey(Names.syncsTopic(mirror));
            // The other connectors write to no copy, and start while the source connector fills them.
            if (hasRun && !config.get("connector.class").endsWith("SourceConnector")) return Optional.empty();
            Names wanted = names(selection(config::get));
            Names own = names(hasRun ? last : NOTHING);
            topics.keySet()
                    .removeIf(topic -> !wanted.has(topic) || own.has(topic) || Names.isHeartbeatsOf(mirror, topic));
            Map<TopicPartition, Syncs.Sync> syncs = topics.isEmpty() ? Map.of() : new Syncs(mirror).read(records);
            Map<TopicPartition, Long> from = new HashMap<>();
            for (TopicPartition partition : Records.partitions(topics))
                from.put(partition, syncs.containsKey(partition) ? syncs.get(partition).copy + 1 : 0);
            Set<String> filled = new TreeSet<>();
            for (TopicPartition partition : records.first(from).keySet()) filled.add(partition.topic());
            if (filled.isEmpty()) return Optional.empty();
            List<String> shown = new ArrayList<>(filled).subList(0, Math.min(filled.size(), 5));
            return Optional.of("the mirror could write to topics that have records already, such as "
                    + String.join(", ", shown) + ". Leave them out with `excludedTopics` or `schemas: false`." + AGAIN);
        }
    }

    private static Names names(Set<String> selection) {
        Names names = new Names();
        for (String property : selection) {
            String[] parts = property.split("=", 2);
            List<String> expressions = List.of(parts[1].split(",", -1));
            if (parts[0].equals(SELECTION.get(0))) names.included = expressions;
            else names.excluded = expressions;
        }
        return names;
    }
}
