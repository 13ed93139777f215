package dev.cpgen.reassignment;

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
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads and changes the dynamic properties of topics or brokers. The broker with the name "" is the cluster's default. */
public final class Configs {
    private final Admin admin;
    private final ConfigResource.Type type;

    public Configs(Admin admin, ConfigResource.Type type) {
        this.admin = admin;
        this.type = type;
    }

    /** Asks for the properties of resources. Synonyms say what each would inherit, and make answers much larger. */
    public Map<String, KafkaFuture<Config>> describe(Collection<String> names, boolean withSynonyms) {
        List<ConfigResource> resources = new ArrayList<>();
        for (String name : names) resources.add(new ConfigResource(type, name));
        return byName(admin.describeConfigs(resources, new DescribeConfigsOptions().includeSynonyms(withSynonyms))
                .values());
    }

    /** Returns the properties of resources. A topic that was deleted meanwhile is left out. */
    public Map<String, Config> read(Collection<String> names) throws ExecutionException, InterruptedException {
        return read(names, false);
    }

    public Map<String, Config> read(Collection<String> names, boolean withSynonyms)
            throws ExecutionException, InterruptedException {
        Map<String, Config> configs = new TreeMap<>();
        for (Map.Entry<String, KafkaFuture<Config>> answer :
                describe(names, withSynonyms).entrySet())
            if (exists(answer.getValue()))
                configs.put(answer.getKey(), answer.getValue().get());
        return configs;
    }

    /** Sends changes of properties, by the name of their resource. Null resets a property. */
    public Map<String, KafkaFuture<Void>> alter(Map<String, Map<String, String>> changes) {
        Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
        changes.forEach((name, properties) -> properties.forEach((property, value) -> request.computeIfAbsent(
                        new ConfigResource(type, name), none -> new ArrayList<>())
                .add(new AlterConfigOp(
                        new ConfigEntry(property, value == null ? "" : value),
                        value == null ? OpType.DELETE : OpType.SET))));
        return byName(admin.incrementalAlterConfigs(request).values());
    }

    /** Makes such changes, and waits for them. A topic that was deleted meanwhile is left out. */
    public void write(Map<String, Map<String, String>> changes) throws ExecutionException, InterruptedException {
        for (KafkaFuture<Void> answer : alter(changes).values()) exists(answer);
    }

    private static <T> Map<String, T> byName(Map<ConfigResource, T> answers) {
        Map<String, T> named = new TreeMap<>();
        answers.forEach((resource, answer) -> named.put(resource.name(), answer));
        return named;
    }

    /** Waits for an answer. Returns false if it says that there is no such topic. */
    static boolean exists(KafkaFuture<?> answer) throws ExecutionException, InterruptedException {
        try {
            answer.get();
            return true;
        } catch (ExecutionException error) {
            if (error.getCause() instanceof UnknownTopicOrPartitionException) return false;
            throw error;
        }
    }

    /** Returns the items of a property that is a list. */
    public static Set<String> list(Config config, String property) {
        Set<String> items = new TreeSet<>();
        ConfigEntry entry = config.get(property);
        if (entry != null && entry.value() != null)
            items.addAll(List.of(entry.value().split("\\s*,\\s*", -1)));
        items.remove("");
        return items;
    }

    /** Returns the value for a property that is a list: null, which resets it, if there are no items. */
    public static String joined(Collection<String> items) {
        return items.isEmpty() ? null : String.join(",", items);
    }
}
