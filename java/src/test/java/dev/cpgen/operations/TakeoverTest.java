package dev.cpgen.operations;

import static org.apache.kafka.clients.admin.ConfigEntry.ConfigSource.DEFAULT_CONFIG;
import static org.apache.kafka.clients.admin.ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
import static org.apache.kafka.clients.admin.ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.api.Test;

class TakeoverTest {
    private static final String GROUP = "{'brokers':[0],'settings':["
            + "{'risk':'retention','properties':{'ms':1,'hours':3600000},'old':'7200000','wanted':'3600000'},"
            + "{'risk':'security','properties':{'super.users':1},'old':'','wanted':''},"
            + "{'risk':'rules','properties':{'rules':1},'old':'b,a','wanted':'b,a','exact':true},"
            + "{'risk':'policy','properties':{'policy':1},'old':'compact,delete','wanted':'compact,delete'}]}";

    private static ConfigEntry entry(String name, String value, ConfigEntry.ConfigSource source) {
        return new ConfigEntry(name, value, source, false, false, List.of(), ConfigEntry.ConfigType.STRING, "");
    }

    /** Returns the risks that the Job wants accepted, for a broker with these entries instead of the planned ones. */
    private static String open(Set<String> accepted, ConfigEntry... entries) throws IOException {
        Takeover.Group group = Json.MAPPER.readValue(GROUP.replace('\'', '"'), Takeover.Group.class);
        List<ConfigEntry> all = new ArrayList<>(List.of(
                entry("ms", null, DEFAULT_CONFIG),
                entry("hours", "1", DEFAULT_CONFIG),
                entry("rules", "b,a", STATIC_BROKER_CONFIG),
                entry("policy", "delete, compact", STATIC_BROKER_CONFIG)));
        all.addAll(List.of(entries));
        try {
            Takeover.judge(List.of(group), Map.of(0, new Config(all)), accepted);
            return "";
        } catch (Refusal refusal) {
            return refusal.getMessage().replaceAll(".*--accept |`", "");
        }
    }

    @Test
    void brokersMayHaveTheOldOrTheNewValue() throws IOException {
        assertEquals("", open(Set.of()));
        assertEquals("", open(Set.of(), entry("hours", "2", STATIC_BROKER_CONFIG)));
    }

    @Test
    void aValueThatThePlanHasNotSeenIsARisk() throws IOException {
        ConfigEntry[] unseen = {
            entry("ms", "-1", STATIC_BROKER_CONFIG), entry("super.users", null, STATIC_BROKER_CONFIG)
        };
        assertEquals("retention,security", open(Set.of(), unseen));
        assertEquals("security", open(Set.of("retention"), unseen));
        assertEquals("", open(Set.of("retention", "security"), unseen));
    }

    @Test
    void caseAndOrderCountInAnExactSetting() throws IOException {
        assertEquals("rules", open(Set.of(), entry("rules", "a,b", STATIC_BROKER_CONFIG)));
        assertEquals("rules", open(Set.of(), entry("rules", "B,a", STATIC_BROKER_CONFIG)));
    }

    @Test
    void aDynamicValueOutlivesThePods() throws IOException {
        assertEquals("", open(Set.of(), entry("ms", "-1", DYNAMIC_DEFAULT_BROKER_CONFIG)));
    }
}
