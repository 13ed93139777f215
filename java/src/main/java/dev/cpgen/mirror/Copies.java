package dev.cpgen.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the copies of a mirror the retention of their sources, and relaxes their {@link Limits}.
 *
 * <p>A new or empty copy gets exactly that. A copy with records is never shortened or compacted, unless the mirror has
 * `shortenCopies`. A property that `topics` names stays as the values have it.
 */
final class Copies {
    private static final Logger LOG = LoggerFactory.getLogger(Copies.class);
    /** The most topics in one request. */
    private static final int BATCH = 500;

    private final Admin target;
    private final Notes notes;
    private final boolean mayShorten;
    /** False if users configure the copies, and so may have given an empty one a longer retention. */
    private final boolean isSynced;
    /** `TOPIC:PROPERTY` for each property that the values name. */
    private final Set<String> listed;

    Copies(Admin target, Notes notes, Map<String, Object> settings) {
        this.target = target;
        this.notes = notes;
        mayShorten = "true".equals(settings.get("cpgen.shorten"));
        isSynced = !settings.containsKey("cpgen.listed");
        listed = new HashSet<>(
                List.of(String.valueOf(settings.get("cpgen.listed")).split(",", -1)));
    }

    static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    static List<ConfigResource> resources(Collection<String> topics) {
        return topics.stream().map(Copies::resource).collect(Collectors.toList());
    }

    static <T> List<List<T>> batches(Collection<T> topics) {
        List<T> all = new ArrayList<>(topics);
        List<List<T>> batches = new ArrayList<>();
        for (int at = 0; at < all.size(); at += BATCH) batches.add(all.subList(at, Math.min(all.size(), at + BATCH)));
        return batches;
    }

    /** Returns the properties of each topic that exists and shows its retention. The drill names the others. */
    static Map<String, Config> readable(DescribeConfigsResult answers) throws ExecutionException, InterruptedException {
        Map<String, Config> all = new TreeMap<>();
        for (Map.Entry<ConfigResource, KafkaFuture<Config>> answer :
                answers.values().entrySet()) {
            try {
                Config config = answer.getValue().get();
                if (new Retention(config).isKnown()) all.put(answer.getKey().name(), config);
            } catch (ExecutionException error) {
                if (error.getCause() instanceof AuthorizationException)
                    LOG.warn(
                            "The retention of topic {} cannot be read: grant DescribeConfigs",
                            answer.getKey().name());
                else if (!(error.getCause() instanceof UnknownTopicOrPartitionException)) throw error;
            }
        }
        return all;
    }

    static <T> Map<String, T> each(Map<String, Config> topics, Function<Config, T> view) {
        Map<String, T> all = new TreeMap<>();
        topics.forEach((topic, config) -> all.put(topic, view.apply(config)));
        return all;
    }

    /** Returns the properties that MirrorMaker should give the copy of each source. */
    Map<String, Map<String, String>> wanted(Map<String, Config> sources)
            throws ExecutionException, InterruptedException {
        Map<String, Config> copies = readable(target.describeConfigs(resources(sources.keySet())));
        Map<String, Map<String, String>> wanted = wanted(each(sources, Retention::new), each(copies, Retention::new));
        // Its sync would race with `correct`.
        copies.keySet().forEach(topic -> wanted.get(topic).keySet().removeAll(TopicRules.RELAXED.keySet()));
        return wanted;
    }

    private Map<String, Map<String, String>> wanted(Map<String, Retention> sources, Map<String, Retention> copies)
            throws ExecutionException, InterruptedException {
        Set<String> longer = new HashSet<>(copies.keySet());
        longer.removeIf(topic -> sources.get(topic)
                .exactFor(copies.get(topic))
                .equals(sources.get(topic).safeFor(copies.get(topic))));
        Set<String> empty = mayShorten ? Set.of() : empty(longer);
        Map<String, Map<String, String>> wanted = new TreeMap<>();
        sources.forEach((topic, source) -> {
            Retention copy = copies.get(topic);
            wanted.put(topic, copy == null ? source.values : wanted(topic, source, copy, empty.contains(topic)));
        });
        return wanted;
    }

    private Map<String, String> wanted(String topic, Retention source, Retention copy, boolean isEmpty) {
        // Under another policy, the limits of the source would delete what it keeps.
        boolean takesPolicy =
                (mayShorten || isEmpty) && (source.hasPolicyOf(copy) || !isListed(topic, Retention.POLICY));
        Retention base = new Retention(copy.values);
        if (takesPolicy) base.values.put(Retention.POLICY, source.values.get(Retention.POLICY));
        Map<String, String> wanted =
                takesPolicy && (mayShorten || isSynced) ? source.exactFor(base) : source.safeFor(base);
        wanted.replaceAll(
                (property, value) -> isListed(topic, property) ? copy.values.getOrDefault(property, value) : value);
        return wanted;
    }

    private boolean isListed(String topic, String property) {
        return listed.contains(topic + ":" + property);
    }

    /** Returns those of these copies that have no record. One that cannot be asked counts as filled. */
    private Set<String> empty(Set<String> topics) throws InterruptedException {
        Set<String> empty = new HashSet<>(topics);
        Map<TopicPartition, OffsetSpec> earliest = new HashMap<>();
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        try {
            target.describeTopics(topics)
                    .allTopicNames()
                    .get()
                    .forEach((topic, description) -> description.partitions().forEach(partition -> {
                        earliest.put(new TopicPartition(topic, partition.partition()), OffsetSpec.earliest());
                        latest.put(new TopicPartition(topic, partition.partition()), OffsetSpec.latest());
                    }));
            var starts = target.listOffsets(earliest).all().get();
            target.listOffsets(latest).all().get().forEach((partition, end) -> {
                if (end.offset() > starts.get(partition).offset()) empty.remove(partition.topic());
            });
            return empty;
        } catch (ExecutionException error) {
            LOG.warn("The offsets of the copies cannot be read, so none is shortened", error.getCause());
            return Set.of();
        }
    }

    /** Changes the existing copies of these sources where they differ. */
    void correct(Map<String, Config> sources) throws ExecutionException, InterruptedException {
        Map<String, Config> configs = readable(target.describeConfigs(resources(sources.keySet())));
        Map<String, Retention> copies = each(configs, Retention::new);
        Map<String, Map<String, String>> changes = wanted(each(sources, Retention::new), copies);
        changes.keySet().retainAll(copies.keySet());
        changes.forEach((topic, wanted) ->
                wanted.entrySet().removeAll(copies.get(topic).values.entrySet()));
        change(changes);
        relax(each(sources, Limits::of), each(configs, Limits::of));
    }

    private void relax(Map<String, Limits> sources, Map<String, Limits> copies)
            throws ExecutionException, InterruptedException {
        Map<String, Limits> former = new HashMap<>(copies);
        former.entrySet().removeIf(copy -> !copy.getValue().stampsByItself() || isListed(copy.getKey(), Limits.TYPE));
        try {
            notes.write(Notes.FORMER, former);
            notes.write(Notes.SOURCE, sources);
        } catch (ExecutionException | KafkaException error) {
            LOG.error("The limits of the sources are not stored, so only a planned failover can restore them", error);
        }
        // A policy may refuse one property, and take the others.
        for (String property : TopicRules.RELAXED.keySet()) {
            Map<String, Map<String, String>> changes = new TreeMap<>();
            copies.forEach((topic, copy) ->
                    changes.put(topic, copy.relaxing(name -> !name.equals(property) || isListed(topic, name))));
            change(changes);
        }
    }

    private void change(Map<String, Map<String, String>> changes) throws ExecutionException, InterruptedException {
        changes.values().removeIf(Map::isEmpty);
        changes.forEach((topic, wanted) -> LOG.info("The copy of topic {} gets {}", topic, wanted));
        // A topic that the brokers refuse to change must not hold up the others. The drill names it.
        alter(target, changes)
                .forEach((topic, error) -> LOG.error("The copy of topic {} cannot be changed", topic, error));
    }

    /** Sets properties of topics, or resets those that are null. Returns why the brokers refuse some for good. */
    static Map<String, Throwable> alter(Admin admin, Map<String, Map<String, String>> changes)
            throws ExecutionException, InterruptedException {
        Map<String, Throwable> refused = new TreeMap<>();
        for (List<String> batch : batches(changes.keySet())) {
            Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
            for (String topic : batch)
                changes.get(topic)
                        .forEach((property, value) -> request.computeIfAbsent(
                                        resource(topic), none -> new ArrayList<>())
                                .add(new AlterConfigOp(
                                        new ConfigEntry(property, value),
                                        value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET)));
            for (Map.Entry<ConfigResource, KafkaFuture<Void>> answer :
                    admin.incrementalAlterConfigs(request).values().entrySet()) {
                try {
                    answer.getValue().get();
                } catch (ExecutionException error) {
                    if (error.getCause() instanceof RetriableException) throw error;
                    refused.put(answer.getKey().name(), error.getCause());
                }
            }
        }
        return refused;
    }
}
