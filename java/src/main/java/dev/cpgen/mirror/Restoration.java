package dev.cpgen.mirror;

import dev.cpgen.common.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Config;

/** Gives the copies the limits of their sources, when clients begin to write to them. */
final class Restoration {
    private final Work work;
    private final Side target;

    Restoration(Work work, Side target) {
        this.work = work;
        this.target = target;
    }

    /**
     * Takes a step, and returns what has not been seen done yet.
     *
     * @param sources the properties of the sources that can be asked. The others have {@link Notes}
     */
    List<String> run(Map<String, Config> sources) throws ExecutionException, InterruptedException {
        Map<String, String> notes = target.stored(Notes.topic(work.name));
        Map<String, Map<String, String>> changes = new TreeMap<>();
        List<String> unknown = new ArrayList<>();
        target.configs(target.topics(work.topics).keySet()).forEach((topic, config) -> {
            Limits copy = Limits.of(config);
            Limits source = sources.containsKey(topic)
                    ? Limits.of(sources.get(topic))
                    : Notes.parse(notes.get(Notes.SOURCE + topic));
            if (source != null) {
                Limits former = Notes.parse(notes.get(Notes.FORMER + topic));
                changes.put(topic, copy.restoring(source, former, property -> work.isListed(topic, property)));
            } else if (copy.own.stream().anyMatch(name -> TopicRules.isRelaxed(name, copy.values.get(name))))
                unknown.add(topic);
        });
        changes.values().removeIf(Map::isEmpty);
        // Relaxed limits lose no record, so a topic that the brokers refuse to change must not hold up a failover.
        Map<String, Throwable> refused = Copies.alter(target.admin(), changes);
        if (refused.size() < changes.size())
            return List.of("restoring the limits of " + (changes.size() - refused.size()) + " topics");
        refused.forEach((topic, error) -> System.out.println(
                "WARNING: topic " + topic + " does not get " + changes.get(topic) + ": " + Trouble.advice(error)));
        if (!unknown.isEmpty())
            System.out.println("WARNING: the timestamp type and the limits of their sources are unknown, so check these"
                    + " topics: " + String.join(", ", unknown));
        return List.of();
    }
}
