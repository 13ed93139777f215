package dev.cpgen.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Relaxes topics before they are created as copies. It creates nothing.
 *
 * <p>A dry run shows which properties the brokers know, and what a topic would inherit. If a policy refuses the unlimited record
 * size, only the other properties are relaxed.
 */
final class Creation {
    /** A controller takes 10,000 records in a request: one for each topic, partition and property. */
    private static final int RECORDS = 2000;

    /** The requests, as far relaxed as the brokers accept. */
    final Map<String, NewTopic> topics = new HashMap<>();
    /** The effective properties of those that they accept. */
    final Map<String, Config> configs = new HashMap<>();
    /** Why they refuse the others. */
    final Map<String, Throwable> errors = new HashMap<>();

    private final BiFunction<Collection<NewTopic>, CreateTopicsOptions, CreateTopicsResult> create;

    Creation(
            BiFunction<Collection<NewTopic>, CreateTopicsOptions, CreateTopicsResult> create,
            Collection<NewTopic> wanted,
            BiPredicate<String, String> isListed)
            throws ExecutionException, InterruptedException {
        this.create = create;
        wanted.forEach(topic -> topics.put(topic.name(), topic));
        errors.putAll(attempt(wanted));
        Collection<String> open = new ArrayList<>(configs.keySet());
        for (String spared : List.of("", Retention.RECORD_SIZE)) {
            List<NewTopic> relaxed = new ArrayList<>();
            for (String name : open) {
                NewTopic topic = topics.get(name);
                Map<String, String> config = new HashMap<>(topic.configs() == null ? Map.of() : topic.configs());
                config.putAll(Limits.of(configs.get(name))
                        .relaxing(property -> property.equals(spared) || isListed.test(name, property)));
                relaxed.add(new NewTopic(name, topic.numPartitions(), topic.replicationFactor()).configs(config));
            }
            open = attempt(relaxed).keySet();
        }
    }

    /** Keeps the requests that the brokers would accept, and returns why they refuse the others. */
    private Map<String, Throwable> attempt(Collection<NewTopic> requests)
            throws ExecutionException, InterruptedException {
        Map<String, Throwable> refused = new HashMap<>();
        for (List<NewTopic> batch : batches(requests)) {
            CreateTopicsResult answers = create.apply(batch, new CreateTopicsOptions().validateOnly(true));
            for (NewTopic topic : batch) {
                try {
                    configs.put(topic.name(), answers.config(topic.name()).get());
                    topics.put(topic.name(), topic);
                } catch (ExecutionException error) {
                    if (error.getCause() instanceof RetriableException) throw error;
                    refused.put(topic.name(), error.getCause());
                }
            }
        }
        return refused;
    }

    static List<List<NewTopic>> batches(Collection<NewTopic> topics) {
        List<List<NewTopic>> batches = new ArrayList<>();
        int room = 0;
        for (NewTopic topic : topics) {
            int records = 1
                    + topic.numPartitions()
                    + (topic.configs() == null ? 0 : topic.configs().size());
            if (records > room || batches.isEmpty()) {
                batches.add(new ArrayList<>());
                room = RECORDS;
            }
            batches.get(batches.size() - 1).add(topic);
            room -= records;
        }
        return batches;
    }
}
