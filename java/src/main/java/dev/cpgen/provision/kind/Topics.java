package dev.cpgen.provision.kind;

import dev.cpgen.mirror.TopicRules;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Kind;
import dev.cpgen.provision.run.Ledger;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Spec;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.Topic;
import dev.cpgen.reassignment.Configs;
import dev.cpgen.reassignment.Rates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/** Topics with their partitions, replicas and own properties. */
final class Topics implements Kind {
    private final Admin admin;
    private final Map<String, Topic> wanted;
    private final Writer writer;
    private final Report report;
    private final Ledger ledger;
    private final Configs configs;
    private final TopicProperties properties;
    private final Replicas replicas;
    private final Map<String, Uuid> ids = new HashMap<>();

    Topics(Admin admin, State state, Writer writer, Report report, Ledger ledger) {
        this.admin = admin;
        this.writer = writer;
        this.report = report;
        this.ledger = ledger;
        wanted = state.topics;
        configs = new Configs(admin, ConfigResource.Type.TOPIC);
        properties = new TopicProperties(admin);
        Rates rates = new Rates(admin, ledger.marks("throttles"), /* movesBetweenDisks= */ false);
        replicas = new Replicas(admin, state, rates, writer, report);
    }

    @Override
    public Set<String> existing() throws Exception {
        ids.clear();
        for (TopicListing topic : admin.listTopics(new ListTopicsOptions().listInternal(true))
                .listings()
                .get()) ids.put(topic.name(), topic.topicId());
        return new HashSet<>(ids.keySet());
    }

    @Override
    public String checksum(String name) {
        return Json.checksum(wanted.get(name));
    }

    @Override
    public String id(String name) {
        Uuid id = ids.get(name);
        return id == null || id.equals(Uuid.ZERO_UUID) ? null : id.toString();
    }

    @Override
    public void reconcile(Set<String> names) throws Exception {
        Set<String> existing = existing();
        Map<String, Change<String>> absent = new TreeMap<>();
        List<String> missing = new ArrayList<>();
        List<String> present = new ArrayList<>();
        for (String name : names) {
            if (!Spec.goes(wanted.get(name))) (existing.contains(name) ? present : missing).add(name);
            else if (existing.contains(name)) absent.put(name, Change.delete(name));
        }
        writer.change(
                absent, part -> 1, parts -> admin.deleteTopics(parts.keySet()).topicNameValues());
        create(missing);
        Map<String, Map<String, TopicPlan.Property>> own = properties.own(present, false);
        Map<String, TopicDescription> topics = new TreeMap<>();
        for (List<String> some : Writer.divide(configure(own), name -> 4))
            topics.putAll(admin.describeTopics(some).allTopicNames().get());
        for (String name : grow(topics)) {
            // The description of the topic is old now.
            topics.remove(name);
            if (wanted.get(name).replicas != null) report.revisit(name);
        }
        topics.keySet().removeIf(report::hasFailed);
        replicas.reconcile(topics, own);
    }

    private void intend(List<String> names) {
        Map<String, Set<String>> managed = new HashMap<>();
        for (String name : names)
            if (report.mayChange(name)) managed.put(name, TopicPlan.guarded(wanted.get(name).config));
        ledger.intend(managed);
    }

    private void create(List<String> names) throws Exception {
        intend(names);
        Map<String, Change<NewTopic>> changes = new TreeMap<>();
        for (String name : names) {
            Topic topic = wanted.get(name);
            NewTopic request =
                    new NewTopic(name, Optional.ofNullable(topic.partitions), Optional.ofNullable(topic.replicas));
            String details = topic.partitions == null ? "" : ", partitions: " + topic.partitions;
            changes.put(name, Change.create(details, request.configs(topic.config)));
        }
        Map<String, KafkaFuture<Uuid>> answers = new HashMap<>();
        Set<String> created = writer.change(
                changes,
                topic ->
                        1 + Math.max(1, topic.numPartitions()) + topic.configs().size(),
                parts -> {
                    CreateTopicsResult result = admin.createTopics(parts.values());
                    for (String name : parts.keySet()) answers.put(name, result.topicId(name));
                    return result.values();
                });
        for (String name : created) {
            // Old brokers return no id.
            ids.put(
                    name,
                    answers.get(name)
                            .toCompletionStage()
                            .exceptionally(none -> null)
                            .toCompletableFuture()
                            .get());
        }
    }

    /** Sets what the values list, and resets other properties. Returns the topics for which that is safe. */
    private List<String> configure(Map<String, Map<String, TopicPlan.Property>> own) throws Exception {
        Function<String, TopicPlan> planner = name -> plan(name, own.get(name));
        List<String> doubtful = new ArrayList<>(own.keySet());
        doubtful.removeIf(name -> planner.apply(name).refusal().isEmpty());
        own.putAll(properties.own(doubtful, true));
        List<String> safe = new ArrayList<>();
        Map<String, Change<Map<String, String>>> changes = new TreeMap<>();
        for (String name : own.keySet()) {
            TopicPlan plan = planner.apply(name);
            if (plan.refusal().isPresent()) {
                report.refuse(name, plan.refusal().get());
                continue;
            }
            safe.add(name);
            if (!plan.changes.isEmpty()) changes.put(name, Change.update(plan.text(), plan.changes));
        }
        intend(safe);
        writer.change(changes, Map::size, configs::alter);
        return safe;
    }

    private TopicPlan plan(String name, Map<String, TopicPlan.Property> own) {
        Topic topic = wanted.get(name);
        Set<String> managed = ledger.get(name).managed;
        Map<String, TopicPlan.Property> compared = new TreeMap<>(own);
        if (Boolean.TRUE.equals(topic.copy))
            compared.entrySet()
                    .removeIf(set -> isOfMirror(set.getKey(), set.getValue().value)
                            && !topic.config.containsKey(set.getKey())
                            && !managed.contains(set.getKey()));
        return new TopicPlan(topic.config, compared, managed);
    }

    private static boolean isOfMirror(String property, String value) {
        return TopicRules.KEPT.contains(property) || TopicRules.isRelaxed(property, value);
    }

    /** Adds partitions, and returns the topics that have more now. */
    private Set<String> grow(Map<String, TopicDescription> topics) throws Exception {
        Map<String, Change<NewPartitions>> changes = new TreeMap<>();
        topics.forEach((name, topic) -> {
            int now = topic.partitions().size();
            int count = Objects.requireNonNullElse(wanted.get(name).partitions, now);
            if (count < now) {
                report.refuse(
                        name,
                        "it has " + now + " partitions, and Kafka cannot remove any. Write partitions: " + now
                                + ", or create a new topic with " + count + " and copy the records.");
            } else if (count > now) {
                changes.put(name, Change.update(now + " to " + count + " partitions", NewPartitions.increaseTo(count)));
            }
        });
        return writer.change(
                changes,
                NewPartitions::totalCount,
                parts -> admin.createPartitions(parts).values());
    }
}
