package dev.cpgen.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/** What a topic keeps: its effective properties, whether it has set them or inherits them from its brokers. Pure. */
final class Retention {
    static final String POLICY = "cleanup.policy";
    static final String TIME = "retention.ms";
    static final String BYTES = "retention.bytes";
    static final String RECORD_SIZE = "max.message.bytes";
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final String TOMBSTONE_TIME = "delete.retention.ms";
    private static final String MIN_LAG = "min.compaction.lag.ms";
    /** Kafka refuses one below the minimum, so it has to follow. */
    private static final String MAX_LAG = "max.compaction.lag.ms";

    /** Servers that only speak Kafka's protocol may show just some of the properties. */
    final Map<String, String> values = new TreeMap<>();

    Retention(Map<String, String> values) {
        this.values.putAll(values);
    }

    Retention(Config config) {
        for (ConfigEntry entry : config.entries())
            if (TopicRules.KEPT.contains(entry.name()) && entry.value() != null)
                values.put(entry.name(), entry.value());
    }

    boolean isKnown() {
        return values.containsKey(POLICY) && values.containsKey(TIME);
    }

    boolean compacts() {
        return values.get(POLICY).contains("compact");
    }

    private boolean deletes() {
        return values.get(POLICY).contains("delete");
    }

    boolean hasPolicyOf(Retention other) {
        return compacts() == other.compacts() && deletes() == other.deletes();
    }

    /** Returns a property as a number. Time and bytes limit nothing unless the policy deletes. */
    long limit(String property) {
        if (isOfDeletion(property) && !deletes()) return UNLIMITED;
        long number = Long.parseLong(values.getOrDefault(property, "-1").strip());
        return number < 0 ? UNLIMITED : number;
    }

    /** Returns each property by which this topic deletes records that the other one keeps, with both values. */
    List<String> shortfalls(Retention other) {
        List<String> shortfalls = new ArrayList<>();
        if (compacts() && !other.compacts()) shortfalls.add(difference(POLICY, other));
        List<String> limits = new ArrayList<>(List.of(TIME, BYTES));
        if (compacts() && other.compacts()) limits.addAll(List.of(TOMBSTONE_TIME, MIN_LAG));
        for (String property : limits) {
            if (!other.values.containsKey(property) || limit(property) >= other.limit(property)) continue;
            String difference = difference(other.deletes() || !isOfDeletion(property) ? property : POLICY, other);
            if (!shortfalls.contains(difference)) shortfalls.add(difference);
        }
        return shortfalls;
    }

    private static boolean isOfDeletion(String property) {
        return property.equals(TIME) || property.equals(BYTES);
    }

    String difference(String property, Retention other) {
        return property + "=" + values.get(property) + " instead of " + other.values.get(property);
    }

    /** Returns the properties of this source for a copy that may lose records. It still takes the records that it took. */
    Map<String, String> exactFor(Retention copy) {
        Map<String, String> wanted = new TreeMap<>(values);
        raise(wanted, RECORD_SIZE, copy);
        return wanted;
    }

    /** Returns the properties with which a copy keeps what this source keeps, and loses none of its own records. */
    Map<String, String> safeFor(Retention copy) {
        Map<String, String> wanted = exactFor(copy);
        if (compacts() && !(copy.compacts() && copy.deletes())) wanted.put(POLICY, copy.values.get(POLICY));
        for (String property : List.of(TIME, BYTES, TOMBSTONE_TIME, MIN_LAG, MAX_LAG)) raise(wanted, property, copy);
        // Limits that count on neither side stay as they are.
        if (!deletes() && !copy.deletes())
            wanted.replaceAll((name, value) -> isOfDeletion(name) ? copy.values.getOrDefault(name, value) : value);
        return wanted;
    }

    private void raise(Map<String, String> wanted, String property, Retention copy) {
        if (!values.containsKey(property) || !copy.values.containsKey(property)) return;
        long limit = Math.max(limit(property), copy.limit(property));
        wanted.put(property, limit == UNLIMITED && isOfDeletion(property) ? "-1" : Long.toString(limit));
    }
}
