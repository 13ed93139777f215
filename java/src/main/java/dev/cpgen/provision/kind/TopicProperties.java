package dev.cpgen.provision.kind;

import dev.cpgen.provision.run.Writer;
import dev.cpgen.reassignment.Configs;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/** Reads the properties that topics have set themselves. */
final class TopicProperties {
    private final Admin admin;
    private final Configs topics;
    /** The properties of one broker, once they are needed. */
    private Config broker;

    TopicProperties(Admin admin) {
        this.admin = admin;
        topics = new Configs(admin, ConfigResource.Type.TOPIC);
    }

    /** Returns them by topic. What they would inherit makes answers much larger. */
    Map<String, Map<String, TopicPlan.Property>> own(Collection<String> names, boolean withInherited) throws Exception {
        ConfigSource source = ConfigSource.DYNAMIC_TOPIC_CONFIG;
        Map<String, Map<String, TopicPlan.Property>> all = new TreeMap<>();
        for (List<String> some : Writer.divide(names, name -> 4)) {
            for (Map.Entry<String, KafkaFuture<Config>> answer :
                    topics.describe(some, withInherited).entrySet()) {
                Map<String, TopicPlan.Property> own = new TreeMap<>();
                for (ConfigEntry entry : answer.getValue().get().entries()) {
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
                all.put(answer.getKey(), own);
            }
        }
        return all;
    }

    /** Returns the brokers' retention in milliseconds. A topic shows it only if they have it in that unit. */
    private Optional<String> brokersRetention() throws Exception {
        if (broker == null) {
            String id = admin.describeCluster().nodes().get().iterator().next().idString();
            try {
                broker = new Configs(admin, ConfigResource.Type.BROKER)
                        .read(Set.of(id))
                        .get(id);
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
}
