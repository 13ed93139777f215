package dev.cpgen.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a plan has to achieve. */
public final class Goal {
    /** The brokers that must end empty. */
    public Set<Integer> leaving = new TreeSet<>();
    /** The log directories that must end empty, by broker. */
    public Map<Integer, Set<String>> leavingDisks = new TreeMap<>();
    /** Topics that move only off what leaves. `*` at the end of a name stands for any text. */
    public List<String> excludedTopics = new ArrayList<>();
    /** False if nothing else shall move. */
    public boolean balance = true;

    /** False if a plan that balances shall leave full disks as they are. */
    public boolean relievesDisks = true;
    /** The replication factor that topics must get. Those that do not exist are ignored. */
    public Map<String, Integer> replicas = new TreeMap<>();

    /** True if it asks for replication factors, and for nothing else. */
    public boolean onlyResizes() {
        return !balance && leaving.isEmpty() && leavingDisks.isEmpty();
    }

    public boolean leaves(int broker, String path) {
        return leaving.contains(broker)
                || leavingDisks.getOrDefault(broker, Set.of()).contains(path);
    }

    public boolean excludes(String topic) {
        for (String name : excludedTopics) {
            if (name.endsWith("*") ? topic.startsWith(name.substring(0, name.length() - 1)) : topic.equals(name))
                return true;
        }
        return false;
    }
}
