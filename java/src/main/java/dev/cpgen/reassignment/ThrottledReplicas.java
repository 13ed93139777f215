package dev.cpgen.reassignment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/** The lists in topics that say to which replicas the brokers' rates apply. Items of somebody else stay. */
public final class ThrottledReplicas {
    public static final String LEADERS = "leader.replication.throttled.replicas";
    /** Earlier releases have added to it, so their items are still removed. `Copies` says why none are added. */
    public static final String FOLLOWERS = "follower.replication.throttled.replicas";

    private final Configs topics;
    /** `PROPERTY=PARTITION:BROKER` by topic. */
    private final Marks marks;
    /** What this process has listed last. Null if that is unknown. */
    private Map<String, Set<String>> listed;

    public ThrottledReplicas(Admin admin, Marks marks) {
        this.marks = marks;
        topics = new Configs(admin, ConfigResource.Type.TOPIC);
    }

    /** Lists the leaders of these copies, and removes all other items that runs have added. */
    public void follow(Copies copies) throws ExecutionException, InterruptedException {
        Map<String, Set<String>> wanted = copies.leaderLists();
        if (wanted.equals(listed)) return;
        listed = null;
        Map<String, Set<String>> recorded = marks.all();
        Set<String> names = new TreeSet<>(recorded.keySet());
        names.addAll(wanted.keySet());
        Map<String, Set<String>> newMarks = new HashMap<>();
        Map<String, Map<String, String>> changes = new TreeMap<>();
        topics.read(names).forEach((topic, config) -> {
            Set<String> ours = recorded.getOrDefault(topic, Set.of());
            for (String property : List.of(LEADERS, FOLLOWERS)) {
                Set<String> items = Configs.list(config, property);
                if (items.contains("*")) continue;
                items.removeIf(item -> ours.contains(property + "=" + item));
                for (String item : property.equals(LEADERS) ? wanted.getOrDefault(topic, Set.of()) : Set.<String>of())
                    if (items.add(item))
                        newMarks.computeIfAbsent(topic, none -> new TreeSet<>()).add(property + "=" + item);
                changes.computeIfAbsent(topic, none -> new TreeMap<>()).put(property, Configs.joined(items));
            }
        });
        marks.add(newMarks);
        topics.write(changes);
        listed = wanted;
    }

    /** Removes all items that runs have added, and forgets them. */
    public void clear() throws ExecutionException, InterruptedException {
        // Another run may have had the lock meanwhile.
        listed = null;
        follow(new Copies());
        marks.remove(marks.all().keySet());
        listed = null;
    }
}
