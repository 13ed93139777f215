package dev.cpgen.mbeans;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.cpgen.provision.state.Json;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

public final class AgentTest {
    private static final String COUNT = "kafka.server:type=ReplicaManager,name=Example";

    public interface Gauge {
        Object getValue();
    }

    @BeforeAll
    static void register() throws Exception {
        gauge(COUNT, 3);
        gauge("other:name=Text", "a text");
        gauge("kafka.log:type=Log,name=Size,topic=mbeans,partition=0", 10L);
        gauge("kafka.log:type=Log,name=Size,topic=mbeans,partition=\"\\\"\"", 20L);
        gauge("kafka.log:type=Log,name=Size,topic=mbeans,partition=2", Double.NaN);
        gauge("other:name=Count", 7);
    }

    private static void gauge(String name, Object value) throws Exception {
        Gauge gauge = () -> value;
        ManagementFactory.getPlatformMBeanServer()
                .registerMBean(new StandardMBean(gauge, Gauge.class), new ObjectName(name));
    }

    private static JsonNode read(String policy, String request) throws Exception {
        URI location = Path.of("../templates/part", policy).toUri();
        HttpServer server = Agent.start("host=127.0.0.1,port=0,discoveryEnabled=false,policyLocation=" + location);
        try {
            String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/jolokia/read/" + request;
            return Json.MAPPER.readTree(URI.create(address).toURL());
        } finally {
            server.stop(0);
        }
    }

    @Test
    void numbersAreReadAsFromJolokia() throws Exception {
        assertEquals(
                3, read("jolokia-probes.xml", COUNT + "/Value").get("value").asInt());
        JsonNode sizes = read(
                        "jolokia-probes.xml",
                        "kafka.log:type=Log,name=Size,topic=mbeans,*/Value,Other?ignoreErrors=true")
                .get("value");
        assertEquals(2, sizes.size());
        assertEquals(
                "{\"Value\":10}",
                sizes.get("kafka.log:name=Size,partition=0,topic=mbeans,type=Log")
                        .toString());
        assertTrue(sizes.has("kafka.log:name=Size,partition=\"\\\"\",topic=mbeans,type=Log"));
    }

    @Test
    void thePolicyHolds() throws Exception {
        assertEquals(
                7,
                read("jolokia-access.xml", "other:name=Count/Value")
                        .get("value")
                        .asInt());
        assertFalse(read("jolokia-probes.xml", "other:name=Count/Value").has("value"));
        assertFalse(read("jolokia-probes.xml", "other:*/Value").has("value"));
    }

    @Test
    void textsAndWrongRequestsHaveNoValue() throws Exception {
        for (String request : new String[] {"other:name=Text/Value", "", "a/b", "a:b=c/"})
            assertEquals(404, read("jolokia-access.xml", request).get("status").asInt(), request);
    }
}
