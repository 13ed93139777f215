package dev.cpgen.mirror;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.cpgen.common.Refusal;
import dev.cpgen.operations.Check;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;

/** Deletes topics and creates them again, empty and relaxed. Their definitions wait in a topic, so that a kill loses none. */
final class Recreation {
    private static final int FORMAT = 1;

    /** A topic before its deletion, as it is stored. */
    public static final class Definition {
        public int format;
        public String id;
        public int partitions;
        public short replicas;
        public Map<String, String> config = new TreeMap<>();

        private boolean isLike(Definition other) {
            return partitions == other.partitions && replicas == other.replicas && fixed().equals(other.fixed());
        }

        private Map<String, String> fixed() {
            Map<String, String> fixed = new TreeMap<>(config);
            fixed.keySet().removeAll(TopicRules.RELAXED.keySet());
            return fixed;
        }

        private NewTopic request(String name) {
            return new NewTopic(name, partitions, replicas).configs(config);
        }
    }

    private final Side side;
    private final Work work;
    private final String store;
    private final Map<String, Definition> definitions = new TreeMap<>();
    /** Deleting by id spares a topic that has taken the name since. */
    private final Set<Uuid> doomed = new HashSet<>();

    Recreation(Side side, Work work) {
        this.side = side;
        this.work = work;
        store = Names.definitionsTopic(work.name);
    }

    /** Returns how these topics would be created again, before they are relaxed. */
    List<NewTopic> preview(Set<String> names) throws ExecutionException, InterruptedException, IOException {
        load(names);
        return names.stream().map(name -> definitions.get(name).request(name)).collect(Collectors.toList());
    }

    /** Stores the definitions of these topics, and takes over those that an interrupted run has deleted. */
    void prepare(Set<String> names) throws ExecutionException, InterruptedException, IOException {
        side.store().write(store, load(names));
        Map<String, Limits> former = new TreeMap<>();
        definitions.forEach((name, one) -> {
            Limits limits = new Limits();
            limits.values.put(Limits.TYPE, one.config.get(Limits.TYPE));
            limits.own.add(Limits.TYPE);
            if (one.config.containsKey(Limits.TYPE) && limits.stampsByItself()) former.put(name, limits);
        });
        new Notes(side.store(), work.name).write(Notes.FORMER, former);
    }

    /** Returns the definitions that are not stored yet. */
    private Map<String, String> load(Set<String> names) throws ExecutionException, InterruptedException, IOException {
        side.stored(store).forEach((name, json) -> definitions.put(name, parse(name, json)));
        Map<String, String> changed = new TreeMap<>();
        doomed.clear();
        for (Map.Entry<String, Definition> topic : describe(names).entrySet()) {
            Definition now = topic.getValue();
            doomed.add(Uuid.fromString(now.id));
            if (!definitions.getOrDefault(topic.getKey(), now).id.equals(now.id)) continue;
            definitions.put(topic.getKey(), now);
            changed.put(topic.getKey(), Json.MAPPER.writeValueAsString(now));
        }
        // A topic that exists and is not asked for stays as it is.
        Set<String> existing = side.records().topics().keySet();
        definitions.keySet().removeIf(name -> existing.contains(name) && !names.contains(name));
        return changed;
    }

    /** Returns the number of topics. */
    int run() throws InterruptedException {
        Check.await(this::delete);
        Check.await(this::create);
        side.delete(Set.of(store));
        return definitions.size();
    }

    private List<String> delete() throws ExecutionException, InterruptedException {
        List<Uuid> left = side.admin().listTopics().listings().get().stream()
                .map(TopicListing::topicId)
                .filter(doomed::contains)
                .collect(Collectors.toList());
        for (List<Uuid> batch : Copies.batches(left))
            side.admin().deleteTopics(TopicCollection.ofTopicIds(batch)).all().get();
        return left.isEmpty() ? List.of() : List.of("deleting " + left.size() + " topics");
    }

    private List<String> create() throws ExecutionException, InterruptedException {
        Set<String> existing = side.records().topics().keySet();
        List<NewTopic> missing = new ArrayList<>();
        definitions.forEach((name, one) -> {
            if (!existing.contains(name)) missing.add(one.request(name));
        });
        Creation creation = new Creation(side.admin()::createTopics, missing, work::isListed);
        // A topic that the brokers refuse must not hold up the others.
        List<KafkaFuture<Void>> answers = new ArrayList<>();
        for (List<NewTopic> batch : Creation.batches(creation.topics.values()))
            answers.add(side.admin().createTopics(batch).all());
        for (KafkaFuture<Void> answer : answers) answer.get();
        if (!missing.isEmpty()) return List.of("creating " + missing.size() + " topics");
        List<String> foreign = new ArrayList<>();
        describe(definitions.keySet()).forEach((name, now) -> {
            if (!now.isLike(definitions.get(name))) foreign.add("topic " + name + " came back with other settings");
        });
        Steps.refuse(foreign, "Something else creates these topics. Stop it, and run this stage again");
        return List.of();
    }

    private Map<String, Definition> describe(Set<String> names) throws ExecutionException, InterruptedException {
        Map<String, TopicDescription> topics =
                side.admin().describeTopics(names).allTopicNames().get();
        Map<String, Definition> all = new TreeMap<>();
        side.configs(names).forEach((name, config) -> {
            TopicDescription topic = topics.get(name);
            Definition one = new Definition();
            one.format = FORMAT;
            one.id = topic.topicId().toString();
            one.partitions = topic.partitions().size();
            one.replicas = (short) topic.partitions().get(0).replicas().size();
            for (ConfigEntry entry : config.entries())
                if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    one.config.put(entry.name(), entry.value());
            all.put(topic.name(), one);
        });
        return all;
    }

    private Definition parse(String name, String json) {
        String refusal = "Nothing was deleted: the record " + name + " in topic " + store + " does not have format "
                + FORMAT + ". Use the version of cpgen that wrote it, or delete that topic";
        try {
            Definition one = Json.MAPPER.readValue(json, Definition.class);
            if (one == null || one.format != FORMAT || one.id == null) throw new Refusal(refusal);
            return one;
        } catch (JsonProcessingException error) {
            throw new Refusal(refusal);
        }
    }
}
