package dev.cpgen.provision.kind;

import dev.cpgen.provision.run.Writer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/** Reads and changes the dynamic properties of topics or brokers. */
final class Configs {
    private final Admin admin;
    private final ConfigResource.Type type;
    /** The properties of one broker, once they are needed. */
    private Config broker;

    Configs(Admin admin, ConfigResource.Type type) {
        this.admin = admin;
        this.type = type;
    }

    /** Returns the properties that each resource has set itself. What they would inherit makes answers much larger. */
    Map<String, Map<String, TopicPlan.Property>> own(Collection<String> names, boolean withInherited) throws Exception {
        ConfigSource source = type == ConfigResource.Type.TOPIC
                ? ConfigSource.DYNAMIC_TOPIC_CONFIG
                : ConfigSource.DYNAMIC_BROKER_CONFIG;
        DescribeConfigsOptions options = new DescribeConfigsOptions().includeSynonyms(withInherited);
        Map<String, Map<String, TopicPlan.Property>> all = new TreeMap<>();
        for (List<String> some : Writer.divide(names, name -> 4)) {
            List<ConfigResource> resources = new ArrayList<>();
            for (String name : some) resources.add(new ConfigResource(type, name));
            for (Map.Entry<ConfigResource, Config> one :
                    admin.describeConfigs(resources, options).all().get().entrySet()) {
                Map<String, TopicPlan.Property> own = new TreeMap<>();
                for (ConfigEntry entry : one.getValue().entries()) {
                    if (entry.source() != source) continue;
                    String inherited = entry.synonyms().stream()
                            .filter(synonym -> synonym.source() != source)
                            .findFirst()
                            .map(ConfigSynonym::value)
                            .orElse(null);
                    if (withInherited && inherited == null && entry.name().equals("retention.ms"))
                        inherited = brokersRetention().orElse(null);
                    own.put(
                            entry.name(),
                            new TopicPlan.Property(entry.value(), inherited, String.valueOf(entry.type())));
                }
                all.put(one.getKey().name(), own);
            }
        }
        return all;
    }

    /** Returns the brokers' retention in milliseconds. A topic shows it only if they have it in that unit. */
    private Optional<String> brokersRetention() throws Exception {
        if (broker == null) {
            Node any = admin.describeCluster().nodes().get().iterator().next();
            ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, any.idString());
            try {
                broker = admin.describeConfigs(Set.of(resource)).all().get().get(resource);
            } catch (ExecutionException error) {
                if (!(error.getCause() instanceof AuthorizationException)) throw error;
                broker = new Config(List.of());
            }
        }
        for (TimeUnit unit : List.of(TimeUnit.MINUTES, TimeUnit.HOURS)) {
            ConfigEntry entry = broker.get("log.retention." + unit.name().toLowerCase(Locale.ROOT));
            if (entry != null && entry.value() != null)
                return Optional.of(Long.toString(unit.toMillis(Long.parseLong(entry.value()))));
        }
        return Optional.empty();
    }

    /** Sets properties by the name of their resource. Null resets one. */
    Map<String, KafkaFuture<Void>> alter(Map<String, Map<String, String>> changes) {
        Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
        changes.forEach((name, properties) -> properties.forEach((property, value) -> request.computeIfAbsent(
                        new ConfigResource(type, name), none -> new ArrayList<>())
                .add(new AlterConfigOp(
                        new ConfigEntry(property, value == null ? "" : value),
                        value == null ? OpType.DELETE : OpType.SET))));
        Map<String, KafkaFuture<Void>> answers = new HashMap<>();
        admin.incrementalAlterConfigs(request)
                .values()
                .forEach((resource, answer) -> answers.put(resource.name(), answer));
        return answers;
    }

    void alterAndWait(Map<String, Map<String, String>> changes) throws Exception {
        for (KafkaFuture<Void> answer : alter(changes).values()) answer.get();
    }
}
