package dev.cpgen.operations;

import dev.cpgen.common.Refusal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Compares the effective configuration of running brokers with what their new pods will get. A broker may run with the new value, or
 * with the old one that the plan has read from the release and has named as a risk. Any other value is a risk that nobody has seen.
 */
final class Takeover implements Check {
    /** A value that is set and not known: Kafka hides it, or only the pod knows it. */
    static final String HIDDEN = "(hidden)";

    /** Brokers that get the same configuration. */
    public static final class Group {
        public Set<Integer> brokers;
        public List<Setting> settings;
    }

    /** One setting. Its values are canonical: numbers in the smallest unit, and lists sorted. An empty value is unset. */
    public static final class Setting {
        public String risk;
        /** The properties that can set it, each with the factor of its unit. The first one with a value counts. */
        public LinkedHashMap<String, Long> properties;

        public String old;
        public String wanted;
        /** True if case and order matter, so that the values are as they were written. */
        public boolean exact;
    }

    private final Admin admin;
    private final List<Group> groups;
    private final Set<String> accepted;

    Takeover(Admin admin, List<Group> groups, Set<String> accepted) {
        this.admin = admin;
        this.groups = groups;
        this.accepted = accepted;
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        List<ConfigResource> brokers = groups.stream()
                .flatMap(group -> group.brokers.stream())
                .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id.toString()))
                .collect(Collectors.toList());
        Map<Integer, Config> live = new TreeMap<>();
        admin.describeConfigs(brokers)
                .all()
                .get()
                .forEach((broker, config) -> live.put(Integer.valueOf(broker.name()), config));
        judge(groups, live, accepted);
        return List.of();
    }

    /** Prints each difference, and refuses to go on unless their risks are accepted. */
    static void judge(List<Group> groups, Map<Integer, Config> live, Set<String> accepted) {
        Map<String, List<Integer>> brokersByDifference = new TreeMap<>();
        Set<String> open = new TreeSet<>();
        for (Group group : groups) {
            for (int broker : group.brokers) {
                for (Setting setting : group.settings) {
                    String now = fromFiles(setting, live.get(broker));
                    if (now == null || isSame(now, setting.old, setting) || isSame(now, setting.wanted, setting))
                        continue;
                    String line = "risk[" + setting.risk + "]: "
                            + setting.properties.keySet().iterator().next() + " is " + shown(now)
                            + ", and will be " + shown(setting.wanted);
                    brokersByDifference
                            .computeIfAbsent(line, none -> new ArrayList<>())
                            .add(broker);
                    if (!accepted.contains(setting.risk)) open.add(setting.risk);
                }
            }
        }
        brokersByDifference.forEach((line, brokers) -> System.out.println(line + ", on the brokers " + brokers));
        if (!open.isEmpty())
            throw new Refusal(
                    "The brokers run with settings that their new pods would not get. Write these into the values, or"
                            + " run `cpgen plan takeover` again with `--accept " + String.join(",", open) + "`");
    }

    /** Returns the effective value, or null if it is dynamic: the cluster stores such a value, and it wins over the files of any pod. */
    private static String fromFiles(Setting setting, Config config) {
        for (Map.Entry<String, Long> property : setting.properties.entrySet()) {
            ConfigEntry entry = config.get(property.getKey());
            if (entry == null || (entry.value() == null && entry.isDefault())) continue;
            if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG
                    || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) return null;
            if (entry.value() == null) return HIDDEN;
            return setting.exact ? entry.value().strip() : canonical(entry.value(), property.getValue());
        }
        return "";
    }

    private static String canonical(String value, long factor) {
        if (value.strip().matches("-\\d+")) return value.strip();
        if (value.strip().matches("\\d+"))
            return new BigInteger(value.strip())
                    .multiply(BigInteger.valueOf(factor))
                    .toString();
        Set<String> items = new TreeSet<>();
        for (String item : value.split("[,;]", -1)) items.add(item.strip());
        items.remove("");
        return String.join(",", items);
    }

    private static boolean isSame(String live, String planned, Setting setting) {
        if (live.isEmpty() || planned.isEmpty()) return live.equals(planned);
        if (live.equals(HIDDEN) || planned.equals(HIDDEN)) return true;
        return setting.exact ? live.equals(planned) : live.equalsIgnoreCase(planned);
    }

    private static String shown(String value) {
        if (value.equals(HIDDEN)) return "set";
        return value.isEmpty() ? "unset" : "`" + value + "`";
    }
}
