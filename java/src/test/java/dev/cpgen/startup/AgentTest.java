package dev.cpgen.startup;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class AgentTest {
    @Test
    void itWaitsUntilNothingIsMissingButNeverPreventsAStart() throws Exception {
        Queue<String> missing = new ArrayDeque<>(List.of("login", "login", "topic"));
        Agent.await(() -> Optional.ofNullable(missing.poll()), Duration.ofSeconds(-1), Duration.ZERO);
        assertEquals(2, missing.size());
        Agent.await(() -> Optional.ofNullable(missing.poll()), Duration.ofDays(1), Duration.ZERO);
        assertEquals(0, missing.size());
        assertDoesNotThrow(() -> Agent.premain("missing.properties"));
    }

    @Test
    void itTakesOnlyTheConnectionOfTheKafkaClient() {
        Properties server = new Properties();
        for (String name : List.of(
                "bootstrap.servers", "ssl.keystore.location", "client.sasl.mechanism", "client.metric.reporters"))
            server.put(name, "of " + name);
        Properties client = Needs.connection(server, "client.");
        assertEquals("of bootstrap.servers", client.get("bootstrap.servers"));
        assertEquals("of client.sasl.mechanism", client.get("sasl.mechanism"));
        assertNull(client.get("ssl.keystore.location"));
        assertNull(client.get("metric.reporters"));
    }
}
