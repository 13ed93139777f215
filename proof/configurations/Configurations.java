import java.io.FileReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Lets KafkaConfig judge changes of a whole configuration: `FILE SEED`. Each line has the reason for a refusal, which may be empty,
 * and then the changes as `NAME=VALUE`, with tabs between.
 *
 * <p>It tries each value of each property alone, and then seeded pairs of related values that are valid alone.
 */
public final class Configurations {
    private static final int PAIRS = 1500;
    private static final Properties BASE = new Properties();

    private Configurations() {}

    public static void main(String[] arguments) throws Exception {
        BASE.load(new FileReader(arguments[0], StandardCharsets.UTF_8));
        KafkaConfig.fromProps(BASE, false);
        List<Map.Entry<String, String>> valid = new ArrayList<>();
        for (ConfigDef.ConfigKey key : new TreeMap<>(KafkaConfig.configDef().configKeys()).values()) {
            if (key.internalConfig) continue;
            for (String value : values(key))
                if (judge(List.of(Map.entry(key.name, value)))) valid.add(Map.entry(key.name, value));
        }
        Random random = new Random(Long.parseLong(arguments[1]));
        for (int pair = 0; pair < PAIRS; pair++) {
            int first = random.nextInt(valid.size());
            var both = List.of(valid.get(first), valid.get((first + 1 + random.nextInt(30)) % valid.size()));
            if (!both.get(0).getKey().equals(both.get(1).getKey())) judge(both);
        }
    }

    private static List<String> values(ConfigDef.ConfigKey key) {
        switch (key.type) {
            case BOOLEAN:
                return List.of("true", "false");
            case SHORT:
            case INT:
            case LONG:
            case DOUBLE:
                long usual = key.defaultValue instanceof Number ? ((Number) key.defaultValue).longValue() : 10;
                usual = Math.min(Math.max(usual, 2), 1 << 24);
                return List.of("-1", "0", "1", "" + usual / 2, "" + usual * 2, "" + usual * 100);
            case LIST:
                List<String> all = new ArrayList<>(List.of("other"));
                if (key.defaultValue instanceof List) ((List<?>) key.defaultValue).forEach(item -> all.add(item.toString()));
                return all;
            case STRING:
                return List.of("other", "10.0.0.5=500");
            default:
                return List.of();
        }
    }

    private static boolean judge(List<Map.Entry<String, String>> changes) {
        Properties properties = (Properties) BASE.clone();
        changes.forEach(change -> properties.put(change.getKey(), change.getValue()));
        String reason = "";
        try {
            KafkaConfig.fromProps(properties, false);
        } catch (RuntimeException refusal) {
            reason = refusal.toString().replaceAll("\\s+", " ");
        }
        StringBuilder line = new StringBuilder(reason);
        changes.forEach(change -> line.append('\t').append(change));
        System.out.println(line);
        return reason.isEmpty();
    }
}
