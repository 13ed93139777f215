package dev.cpgen.mirror;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;

/**
 * The Admin client of MirrorMaker's source connector (`forwarding.admin.class`, KIP-787). It runs in the Connect workers.
 *
 * <p>MirrorMaker drops what a topic inherits from its brokers, and keeps timestamps, so a copy would lose its old records at
 * once. A program beside MirrorMaker would race with it for each new topic. The client of the source therefore steps in twice:
 *
 * <ol>
 *   <li>`describeConfigs` shows what {@link Copies} wants as properties of the topic itself. MirrorMaker creates and syncs
 *       copies with these.
 *   <li>`describeTopics` first corrects the copies that exist. MirrorMaker calls it before tasks get a topic, and at each
 *       refresh, also if it syncs no configuration.
 * </ol>
 *
 * The client of the target relaxes new copies in `createTopics`, because MirrorMaker would drop the timestamp type.
 *
 * <p>If the copies cannot be asked, the call fails, and MirrorMaker tries again at its next refresh.
 */
public final class CopyAdmin extends ForwardingAdmin {
    /** The client of each side has the name of the mirror in one of these. */
    private static final String SOURCE_OF = "cpgen.source.of";

    private static final String TARGET_OF = "cpgen.target.of";

    /** The settings of the target by mirror. MirrorMaker gives each client only its own, and makes both before it calls one. */
    private static final Map<Object, Map<String, Object>> TARGETS = new ConcurrentHashMap<>();

    private static final int LEAST_SEGMENT = 1 << 20;

    private final Map<String, Object> settings;
    private Admin target;
    private Notes notes;

    public CopyAdmin(Map<String, Object> settings) {
        super(settings);
        this.settings = settings;
        if (settings.containsKey(TARGET_OF)) TARGETS.put(settings.get(TARGET_OF), settings);
    }

    private synchronized Copies copies() {
        if (target == null) {
            Map<String, Object> client = new HashMap<>(TARGETS.get(settings.get(SOURCE_OF)));
            client.put("client.id", "cpgen-copies-" + settings.get(SOURCE_OF));
            target = Admin.create(client);
            // MirrorMaker waits a minute for its first call.
            client.put("max.block.ms", "10000");
            notes = new Notes(new Store(target, client), settings.get(SOURCE_OF).toString());
        }
        return new Copies(target, notes, settings);
    }

    @Override
    public DescribeTopicsResult describeTopics(TopicCollection topics, DescribeTopicsOptions options) {
        if (settings.containsKey(SOURCE_OF) && topics instanceof TopicCollection.TopicNameCollection) {
            for (List<String> names : Copies.batches(((TopicCollection.TopicNameCollection) topics).topicNames())) {
                var answers = super.describeConfigs(Copies.resources(names), new DescribeConfigsOptions());
                run(() -> copies().correct(Copies.readable(answers)));
            }
        }
        return super.describeTopics(topics, options);
    }

    @Override
    public DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources, DescribeConfigsOptions options) {
        DescribeConfigsResult answers = super.describeConfigs(resources, options);
        if (!settings.containsKey(SOURCE_OF)) return answers;
        Map<ConfigResource, KafkaFuture<Config>> shown = new HashMap<>(answers.values());
        run(() -> copies().wanted(Copies.readable(answers))
                .forEach((topic, wanted) -> shown.computeIfPresent(
                        Copies.resource(topic), (key, answer) -> answer.thenApply(config -> with(config, wanted)))));
        return new DescribeConfigsResult(shown) {};
    }

    private static Config with(Config config, Map<String, String> wanted) {
        Map<String, ConfigEntry> entries = new HashMap<>();
        config.entries().forEach(entry -> entries.put(entry.name(), entry));
        TopicRules.WITHHELD.forEach(entries::remove);
        TopicRules.KEPT.forEach(entries::remove);
        for (String name : TopicRules.RAISED) {
            ConfigEntry entry = entries.get(name);
            if (entry == null
                    || entry.value() == null
                    || Long.parseLong(entry.value().strip()) >= LEAST_SEGMENT) continue;
            entries.put(name, new ConfigEntry(name, Integer.toString(LEAST_SEGMENT)));
        }
        wanted.forEach((name, value) -> entries.put(name, new ConfigEntry(name, value)));
        return new Config(entries.values());
    }

    @Override
    public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
        // MirrorMaker creates the topic of its offset syncs with this client too.
        if (!settings.containsKey(TARGET_OF)
                || topics.stream().anyMatch(one -> one.name().startsWith("mm2-offset-syncs.")))
            return super.createTopics(topics, options);
        Map<String, KafkaFuture<CreateTopicsResult.TopicMetadataAndConfig>> answers = new HashMap<>();
        run(() -> {
            Creation creation = new Creation(super::createTopics, topics, (topic, property) -> false);
            // MirrorMaker only asks whether each has worked.
            for (List<NewTopic> batch : Creation.batches(creation.topics.values()))
                super.createTopics(batch, options)
                        .values()
                        .forEach((topic, answer) -> answers.put(topic, answer.thenApply(none -> null)));
        });
        return new CreateTopicsResult(answers) {};
    }

    private interface Call {
        void run() throws ExecutionException, InterruptedException;
    }

    private static void run(Call call) {
        try {
            call.run();
        } catch (ExecutionException error) {
            throw new KafkaException("The properties of the copies cannot be compared", error.getCause());
        } catch (InterruptedException stop) {
            throw new InterruptException(stop);
        }
    }

    @Override
    public synchronized void close(Duration timeout) {
        if (target != null) target.close(timeout);
        super.close(timeout);
    }
}
