package dev.cpgen.provision.inspect;

import dev.cpgen.reassignment.Configs;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.config.ConfigResource;

/** Reads the properties that topics have set themselves, some topics in each inspection, and finds those that do harm. */
public final class TopicSettings {
    private static final int TOPICS_AT_ONCE = 500;
    private static final String POLICY = "cleanup.policy";
    /** Kafka creates these when they are first needed. */
    private static final Set<String> OF_KAFKA = Set.of("__consumer_offsets", "__transaction_state");
    /** Below these, a topic refuses ordinary records, or deletes them before a consumer has restarted. */
    private static final Map<String, Long> USABLE =
            Map.of("max.message.bytes", 1024L, "retention.ms", 60_000L, "retention.bytes", 1024L * 1024);

    /** The component that keeps its state in each of these topics. */
    private final Map<String, String> stores;

    private final Rotation rotation = new Rotation(TOPICS_AT_ONCE);
    private final Map<String, Map<String, String>> known = new TreeMap<>();
    /** The topics with a finding. They are read each time, so that it ends with its cause. */
    private final Set<String> suspects = new HashSet<>();

    public TopicSettings(Map<String, String> stores) {
        this.stores = stores;
    }

    /** Returns the properties of the topics that have been read so far. */
    public Map<String, Map<String, String>> known() {
        return known;
    }

    public void inspect(Admin admin, Scopes scopes, Findings findings) throws Exception {
        Set<String> names = new HashSet<>(admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get());
        stores.forEach((topic, component) -> {
            if (!names.contains(topic)) findings.add("state-missing", component, topic, "");
        });
        names.removeIf(name -> !scopes.answersFor(name));
        known.keySet().retainAll(names);
        Set<String> due = rotation.next(names);
        for (String name : names) if (holdsState(name) || suspects.contains(name)) due.add(name);
        Map<String, Config> configs = new Configs(admin, ConfigResource.Type.TOPIC).read(due);
        suspects.clear();
        configs.forEach((name, config) -> {
            Map<String, String> own = new HashMap<>();
            for (ConfigEntry entry : config.entries())
                if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    own.put(entry.name().intern(), String.valueOf(entry.value()));
            known.put(name, Map.copyOf(own));
            int before = findings.found.size();
            if (holdsState(name) && Configs.list(config, POLICY).contains("delete"))
                findings.add(
                        "state-expires",
                        "topic",
                        name,
                        POLICY + "=" + config.get(POLICY).value());
            // Any such property of a declared topic is either wanted, or a difference.
            if (scopes.find(state -> state.topics, name) == null) judge(name, own, findings);
            if (findings.found.size() > before) suspects.add(name);
        });
    }

    private boolean holdsState(String topic) {
        return OF_KAFKA.contains(topic) || stores.containsKey(topic);
    }

    private static void judge(String topic, Map<String, String> own, Findings findings) {
        new TreeMap<>(own).forEach((property, value) -> {
            // -1 means no limit.
            boolean isTiny = value.matches("\\d{1,9}") && Long.parseLong(value) < USABLE.getOrDefault(property, 0L);
            if (isTiny || (property.equals("unclean.leader.election.enable") && value.equals("true")))
                findings.add("topic-setting", "topic", topic, property + "=" + value);
        });
    }
}
