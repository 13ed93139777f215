package dev.cpgen.provision.kind;

import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Kind;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Group;
import dev.cpgen.provision.state.Json;
import dev.cpgen.reassignment.Configs;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The dynamic properties of groups. Clients before Kafka 4.0 lack the constants for them, so these are taken by name. */
final class GroupConfigs implements Kind {
    private final Admin admin;
    private final Map<String, Group> wanted;
    private final Writer writer;

    GroupConfigs(Admin admin, Map<String, Group> wanted, Writer writer) {
        this.admin = admin;
        this.wanted = wanted;
        this.writer = writer;
    }

    @Override
    public String checksum(String name) {
        return Json.checksum(wanted.get(name));
    }

    @Override
    public void reconcile(Set<String> names) throws Exception {
        Configs configs = new Configs(admin, ConfigResource.Type.valueOf("GROUP"));
        Map<String, Change<Map<String, String>>> changes = new TreeMap<>();
        configs.read(names).forEach((name, config) -> {
            Map<String, String> now = ownProperties(config);
            Map<String, String> edits = new TreeMap<>();
            for (String property : now.keySet()) edits.put(property, null);
            edits.putAll(wanted.get(name).config);
            edits.entrySet().removeIf(edit -> isSame(edit.getValue(), now.get(edit.getKey())));
            StringJoiner text = new StringJoiner(", ");
            edits.forEach((property, value) -> text.add(property + " " + now.getOrDefault(property, "default") + " to "
                    + (value == null ? "default" : value)));
            if (!edits.isEmpty()) changes.put(name, Change.update(text.toString(), edits));
        });
        writer.change(changes, Map::size, configs::alter);
    }

    /** Kafka answers with the value that it has parsed. */
    private static boolean isSame(String wanted, String now) {
        return wanted != null && wanted.strip().equalsIgnoreCase(now);
    }

    private static Map<String, String> ownProperties(Config config) {
        Map<String, String> own = new HashMap<>();
        for (ConfigEntry entry : config.entries())
            if (entry.source().name().equals("DYNAMIC_GROUP_CONFIG")) own.put(entry.name(), entry.value());
        return own;
    }
}
