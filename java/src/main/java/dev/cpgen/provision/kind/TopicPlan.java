package dev.cpgen.provision.kind;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Decides how the properties of an existing topic change. A pure function. */
final class TopicPlan {
    private static final String POLICY = "cleanup.policy";
    private static final String TIERED = "remote.storage.enable";
    /** Kafka deletes records sooner if one of these gets smaller. -1 means no limit. */
    private static final Set<String> LIMITS =
            Set.of("retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms");

    /** A property that the topic has set itself. */
    static final class Property {
        final String value;
        /** What it gets from the brokers after a reset. Null if unknown. */
        final String inherited;
        /** The name of a {@link ConfigDef.Type}. */
        final String type;

        Property(String value, String inherited, String type) {
            this.value = value;
            this.inherited = inherited;
            this.type = type;
        }

        /** Compares as Kafka reads values: `0.50` is equal to `0.5`. */
        boolean is(String other) {
            try {
                ConfigDef.Type parsed = ConfigDef.Type.valueOf(type);
                return Objects.equals(ConfigDef.parseType("", other, parsed), ConfigDef.parseType("", value, parsed));
            } catch (ConfigException | IllegalArgumentException notReadable) {
                return Objects.equals(value, other);
            }
        }
    }

    /** The new values. Null resets a property. */
    final Map<String, String> changes = new LinkedHashMap<>();

    private final Map<String, Property> own;
    private final List<String> unsafe = new ArrayList<>();

    /** Plans for a topic. `managed` are the properties that earlier values have named, and so may take back. */
    TopicPlan(Map<String, String> wanted, Map<String, Property> own, Set<String> managed) {
        this.own = own;
        wanted.forEach((name, value) -> {
            if (!own.containsKey(name) || !own.get(name).is(value)) changes.put(name, value);
        });
        own.forEach((name, now) -> {
            if (wanted.containsKey(name) || isManagedByOthers(name)) return;
            if (!managed.contains(name) && losesRecords(name, now)) unsafe.add(name + ": " + now.value);
            else changes.put(name, null);
        });
    }

    /** Returns the properties of a topic's values whose reset can delete records. */
    static Set<String> guarded(Map<String, String> wanted) {
        return wanted.keySet().stream().filter(TopicPlan::isGuarded).collect(Collectors.toSet());
    }

    private static boolean isGuarded(String name) {
        return LIMITS.contains(name) || name.equals(POLICY) || name.equals(TIERED);
    }

    private static boolean losesRecords(String name, Property now) {
        if (name.equals(TIERED)) return now.is("true");
        if (!isGuarded(name) || now.is(now.inherited)) return false;
        return name.equals(POLICY) || now.inherited == null || limit(now.inherited) < limit(now.value);
    }

    private static long limit(String text) {
        long number = Long.parseLong(text.strip());
        return number < 0 ? Long.MAX_VALUE : number;
    }

    /** Moves of replicas set throttles, and Confluent Server keeps settings of its own here. */
    private static boolean isManagedByOthers(String name) {
        return name.endsWith(".replication.throttled.replicas") || name.startsWith("confluent.");
    }

    /** Returns why the topic must stay as it is, if it must. */
    Optional<String> refusal() {
        if (unsafe.isEmpty()) return Optional.empty();
        return Optional.of(
                "it has `" + String.join("` and `", unsafe) + "`, and the brokers' default would delete records."
                        + " The topic stays as it is. Add this to its config, or the value that you want.");
    }

    String text() {
        StringJoiner text = new StringJoiner(", ");
        changes.forEach((name, value) -> text.add(name + " " + (own.containsKey(name) ? own.get(name).value : "default")
                + " to " + (value == null ? "default" : value)));
        return text.toString();
    }
}
