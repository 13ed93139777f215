package dev.cpgen.mirror;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/** The properties of a topic that refuse or change records, and that a copy therefore has relaxed. Pure. {@link Notes} stores it. */
public final class Limits {
    static final String TYPE = "message.timestamp.type";
    static final String BEFORE = "message.timestamp.before.max.ms";
    static final String AFTER = "message.timestamp.after.max.ms";
    static final String DIFFERENCE = "message.timestamp.difference.max.ms";

    public int format;
    /** The effective values of those that its brokers know. */
    public Map<String, String> values = new TreeMap<>();
    /** Those that the topic has set itself. */
    public Set<String> own = new TreeSet<>();

    static Limits of(Config config) {
        Limits limits = new Limits();
        for (ConfigEntry entry : config.entries()) {
            if (!TopicRules.RELAXED.containsKey(entry.name()) || entry.value() == null) continue;
            limits.values.put(entry.name(), entry.value());
            if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) limits.own.add(entry.name());
        }
        return limits;
    }

    /** Returns the value that counts, or null. Kafka 3 takes the limit for both directions where the one for each is unlimited. */
    String get(String property) {
        String value = values.get(property);
        boolean isOpen = value == null || TopicRules.isRelaxed(property, value);
        return isOpen && (property.equals(BEFORE) || property.equals(AFTER))
                ? values.getOrDefault(DIFFERENCE, value)
                : value;
    }

    /** True if the topic itself asks for the timestamps of its brokers. */
    boolean stampsByItself() {
        return own.contains(TYPE) && !TopicRules.isRelaxed(TYPE, values.get(TYPE));
    }

    /** Returns the changes with which this topic takes any record. A property that the values name stays. */
    Map<String, String> relaxing(Predicate<String> isListed) {
        Map<String, String> changes = new TreeMap<>();
        values.forEach((property, value) -> {
            if (!TopicRules.isRelaxed(property, value) && !isListed.test(property))
                changes.put(property, TopicRules.RELAXED.get(property));
        });
        return changes;
    }

    /**
     * Returns the changes with which this copy gets the limits of its source. Null resets a property.
     *
     * @param former what this topic had before it became a copy, or null. Its type counts if the source has not set one
     */
    Map<String, String> restoring(Limits source, Limits former, Predicate<String> isListed) {
        Map<String, String> changes = new TreeMap<>();
        values.forEach((property, value) -> {
            if (!TopicRules.isRelaxed(property, value) || isListed.test(property)) return;
            String wanted = source.get(property);
            if (property.equals(TYPE) && former != null && !source.own.contains(TYPE)) wanted = former.get(TYPE);
            // Kafka 4 does not know it, and the other two have its value.
            if (property.equals(DIFFERENCE) && values.containsKey(BEFORE)) wanted = null;
            if (wanted == null ? own.contains(property) : !wanted.equals(value)) changes.put(property, wanted);
        });
        return changes;
    }
}
