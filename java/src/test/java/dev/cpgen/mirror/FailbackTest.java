package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.cpgen.common.Refusal;
import dev.cpgen.operations.Check;
import dev.cpgen.provision.state.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Empties topics of a real broker, which plays both sides. */
@Timeout(300)
class FailbackTest {
    private static Broker broker;
    private static HttpServer connect;
    private static Side side;
    /** Runs when the Job resets the connector: after its check, and before it deletes. */
    private static volatile Callable<?> meanwhile;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new Broker(folder);
        side = broker.side;
        connect = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        connect.createContext("/", exchange -> {
            try {
                if (exchange.getRequestMethod().equals("DELETE")) meanwhile.call();
            } catch (Exception error) {
                throw new IllegalStateException(error);
            }
            byte[] body = "{\"connector\":{\"state\":\"STOPPED\"}}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        connect.start();
    }

    @AfterAll
    static void stop() {
        connect.stop(0);
        broker.close();
    }

    /** The mirror has the topics that begin with its name. */
    private static Work work(String mirror) {
        Work work = new Work();
        work.name = mirror;
        work.topics = new Names();
        work.topics.included = List.of(mirror + "-.*");
        work.groups = new Names();
        work.connectors = List.of("source");
        work.connect = new Endpoint();
        work.connect.url = "http://127.0.0.1:" + connect.getAddress().getPort();
        work.discardsUncopied = true;
        return work;
    }

    private static void empty(String mirror, Callable<?> between) throws InterruptedException {
        meanwhile = between;
        new Failback(work(mirror), side, side, Duration.ofSeconds(1)).empty();
    }

    /** Creates a topic with one record. */
    private static Void create(String topic, int partitions, String retention) throws Exception {
        var wanted = new NewTopic(topic, partitions, (short) 1).configs(Map.of("retention.ms", retention));
        side.admin().createTopics(List.of(wanted)).all().get();
        Check.await(() -> side.records().topics().containsKey(topic) ? List.of() : List.of(topic));
        return write(topic);
    }

    private static Void write(String topic) throws Exception {
        side.store().write(topic, Map.of("key", "value"));
        return null;
    }

    /** Returns partitions, retention and the number of records. */
    private static String state(String topic) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var config = side.admin().describeConfigs(Set.of(resource)).all().get().get(resource);
        List<TopicPartition> all =
                Records.partitions(Map.of(topic, side.records().topics().get(topic)));
        long records =
                side.highWatermarks(all).values().stream().mapToLong(end -> end).sum();
        return all.size() + " " + config.get("retention.ms").value() + " " + records;
    }

    @Test
    void aTopicOrRecordThatArrivesAfterTheCheckIsNotDeleted() throws Exception {
        create("late-a", 2, "-1");
        Refusal refusal = assertThrows(Refusal.class, () -> empty("late", () -> create("late-b", 1, "-1")));
        assertTrue(refusal.getMessage().contains("changed since their check"), refusal.getMessage());
        assertEquals(List.of("2 -1 1", "1 -1 1"), List.of(state("late-a"), state("late-b")));

        assertThrows(Refusal.class, () -> empty("late", () -> write("late-a")));
        assertEquals("2 -1 2", state("late-a"));
    }

    @Test
    void aRunAfterAKillRestoresTheSettingsOfDeletedTopics() throws Exception {
        Set<String> topics = Set.of("kill-gone", "kill-back");
        for (String topic : topics) create(topic, 3, "-1");
        // The first run ends behind its deletion, and a client creates one topic anew.
        new Recreation(side, work("kill")).prepare(topics);
        side.delete(topics);
        create("kill-back", 1, "86400000");

        empty("kill", () -> null);
        for (String topic : topics) assertEquals("3 -1 0", state(topic), topic);
        assertFalse(side.records().topics().containsKey(Names.definitionsTopic("kill")));
    }

    @Test
    void definitionsOfTheFirstFormatComeBackRelaxed() throws Exception {
        String stored = """
                {"config":{"message.timestamp.before.max.ms":"5","message.timestamp.type":"LogAppendTime",\
                "retention.ms":"-1"},"format":1,"id":"eojffXEiJXlsuG6QB6v77w","partitions":2,"replicas":1}""";
        side.store().write(Names.definitionsTopic("first"), Map.of("first-a", stored));
        empty("first", () -> null);
        assertEquals("2 -1 0", state("first-a"));
        assertEquals("CreateTime " + Long.MAX_VALUE, broker.properties("first-a", Limits.TYPE, Limits.BEFORE));
        String note = side.stored(Notes.topic("first")).get(Notes.FORMER + "first-a");
        assertEquals("LogAppendTime", Notes.parse(note).get(Limits.TYPE));
    }

    @Test
    void aSlowRunSparesWhatWasCopiedAfterAFastOne() throws Exception {
        create("twice-a", 1, "-1");
        Recreation slow = new Recreation(side, work("twice"));
        slow.prepare(Set.of("twice-a"));
        empty("twice", () -> null);
        write("twice-a");

        slow.run();
        assertEquals("1 -1 1", state("twice-a"));
    }

    @Test
    void definitionsOfAnotherFormatStopTheRun() throws Exception {
        create("newer-a", 1, "-1");
        side.store().write(Names.definitionsTopic("newer"), Map.of("newer-a", "{\"format\":2}"));
        assertThrows(Refusal.class, () -> empty("newer", () -> null));
        assertEquals("1 -1 1", state("newer-a"));
    }
}
