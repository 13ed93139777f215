package dev.cpgen.provision.kind;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.MemoryLog;
import dev.cpgen.provision.run.Mode;
import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Schema;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.Statement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Schemas and statements, with a server in this process that gives prepared answers. */
final class ServersTest {
    private static final TopicPartition COMMANDS = new TopicPartition("_confluent-ksql-s_command_topic", 0);

    /** By method and path. The status of an error is the beginning of its code. */
    private final Map<String, Function<JsonNode, Object>> answers = new ConcurrentHashMap<>();
    /** The requests that ksqlDB has stored. */
    private final List<JsonNode> commands = new CopyOnWriteArrayList<>();

    private final State state = new State();
    private final List<String> lines = new ArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String call =
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            Object answer = answers.getOrDefault(call, request -> error("unexpected " + call))
                    .apply(Json.MAPPER.readTree(exchange.getRequestBody()));
            JsonNode body = Json.MAPPER.valueToTree(answer);
            exchange.sendResponseHeaders(body.path("error_code").asInt(20000) / 100, 0);
            exchange.getResponseBody().write(Json.text(body).getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        Endpoint endpoint = new Endpoint();
        endpoint.url = "http://127.0.0.1:" + server.getAddress().getPort();
        state.schemaRegistry.put("main", endpoint);
        state.ksql.put("main", endpoint);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static Object error(String message) {
        return Map.of("error_code", 40001, "message", message);
    }

    private boolean run(Mode mode) throws Exception {
        Journal journal = new Journal(new MemoryLog());
        assertTrue(journal.tryLock());
        Run run = new Run(state, journal, mode, () -> {}, lines::add);
        run.add("schema", state.schemas, (writer, report, ledger) -> new Schemas(state, writer, report));
        run.add(
                "statement",
                state.statements,
                (writer, report, ledger) -> new Statements(this::commandTopic, run::isWaiting, state, writer, report));
        Snapshot snapshot = new Snapshot(state, null, 1, true);
        if (!run.round(snapshot, false)) assertTrue(run.round(snapshot, true));
        return run.finish();
    }

    /** Lists the subject `a`. The registry has `latest`, and finds the listed schema as `same`. */
    private void subject(Map<String, ?> latest, Map<String, ?> same) {
        Schema schema = new Schema();
        schema.type = "AVRO";
        schema.schema = "listed";
        schema.compatibility = "BACKWARD_TRANSITIVE";
        state.schemas.put("a", schema);
        answers.put("GET /subjects", request -> List.of("a"));
        answers.put("GET /config/a", request -> Map.of("compatibilityLevel", schema.compatibility));
        answers.put("GET /subjects/a/versions/latest", request -> latest);
        answers.put("POST /subjects/a", request -> same);
    }

    @Test
    void aRefusalLosesItsPassword() throws Exception {
        subject(Map.of(), Map.of());
        answers.put("POST /subjects/a", request -> error("Cannot reach mongodb://app:hunter2@db"));
        assertFalse(run(Mode.APPLY));
        String log = String.join("\n", lines);
        assertTrue(log.contains("Cannot reach mongodb://app:(redacted)@db") && !log.contains("hunter2"), log);
    }

    @Test
    void aReportComparesASchemaWithAllVersions() throws Exception {
        subject(Map.of("version", 2, "schema", "other"), Map.of("error_code", 40403));
        answers.put("POST /compatibility/subjects/a/versions/latest", request -> Map.of("is_compatible", true));
        answers.put(
                "POST /compatibility/subjects/a/versions",
                request -> Map.of("is_compatible", false, "messages", List.of("version 1")));
        assertFalse(run(Mode.REPORT));
        assertEquals("schema a: would get a new version after version 2", lines.get(0));
        assertTrue(
                lines.get(1).startsWith("schema a FAILED: the registry would refuse it: [\"version 1\"]"),
                lines::toString);
    }

    @Test
    void aSchemaThatOnlyAnotherContextHasIsRegistered() throws Exception {
        subject(
                Map.of("version", 1, "schema", "old"),
                Map.of("subject", ":.staging:a", "version", 7, "schema", "listed"));
        answers.put("POST /subjects/a/versions", request -> {
            Map<String, ?> registered = Map.of("subject", "a", "version", 2, "schema", "listed");
            subject(registered, registered);
            return Map.of("id", 2);
        });
        assertTrue(run(Mode.APPLY), lines::toString);
        assertTrue(lines.contains("schemas: 0 created, 1 changed, 0 deleted, 0 unchanged, 0 failed"), lines::toString);
    }

    @Test
    void aLaterVersionThatOnlyAddsMetadataIsTheSame() throws Exception {
        Map<String, ?> first = Map.of("version", 1, "schema", "listed");
        subject(Map.of("version", 2, "schema", "listed", "metadata", Map.of("tags", Map.of())), first);
        assertTrue(run(Mode.APPLY));
        assertEquals(List.of("schemas: 0 created, 0 changed, 0 deleted, 1 unchanged, 0 failed"), lines);
        subject(Map.of("version", 2, "schema", "other"), first);
        assertTrue(run(Mode.APPLY));
        assertTrue(lines.get(1).contains("version 2 stays the latest"), lines::toString);
    }

    private Consumer<byte[], byte[]> commandTopic() {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
            @Override
            public synchronized Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
                return Map.of(COMMANDS, (long) commands.size());
            }

            @Override
            public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                int next = (int) position(COMMANDS);
                addRecord(new ConsumerRecord<>(
                        COMMANDS.topic(),
                        0,
                        next,
                        null,
                        Json.text(commands.get(next)).getBytes(UTF_8)));
                return super.poll(timeout);
            }
        };
        consumer.updateBeginningOffsets(Map.of(COMMANDS, 0L));
        return consumer;
    }

    /** Lists one statement. ksqlDB stores it whatever it answers. */
    private void insert(Object answer) {
        Statement statement = new Statement();
        statement.server = "main";
        statement.number = 1;
        statement.checksum = "c";
        statement.statement = "INSERT INTO `a``b` SELECT * FROM c;";
        state.statements.put("1", statement);
        answers.put("GET /info", request -> Map.of("KsqlServerInfo", Map.of("ksqlServiceId", "s")));
        answers.put("POST /ksql", request -> {
            commands.add(request);
            return answer;
        });
    }

    @Test
    void anInsertIsSentOnceAndWithAName() throws Exception {
        insert(List.of());
        for (int runs = 0; runs < 2; runs++) assertTrue(run(Mode.APPLY), lines::toString);
        assertEquals(
                List.of("INSERT INTO `a``b` WITH (QUERY_ID='CPGEN_1') SELECT * FROM c;"),
                commands.stream().map(command -> command.path("ksql").asText()).toList());
    }

    @Test
    void aStatementThatAnotherRunHasSentMeanwhileIsNoFailure() throws Exception {
        insert(error("Query ID 'CPGEN_1' already exists."));
        assertTrue(run(Mode.APPLY), lines::toString);
        assertTrue(lines.get(0).startsWith("statement 1 waits: another run has sent it"), lines::toString);
        assertEquals(1, commands.size());
    }

    @Test
    void aStatementIsNotSentWhileASchemaWaits() throws Exception {
        insert(List.of());
        Map<String, ?> first = Map.of("version", 1, "schema", "listed");
        subject(first, first);
        Function<JsonNode, Object> started = answers.put("GET /subjects", request -> Map.of("error_code", 50301));
        assertFalse(run(Mode.APPLY));
        assertTrue(lines.contains("statement 1 waits: the schemas of the values come first."), lines::toString);
        assertEquals(0, commands.size());
        answers.put("GET /subjects", started);
        assertTrue(run(Mode.APPLY), lines::toString);
        assertEquals(1, commands.size());
    }

    @Test
    void aStatementWaitsForTheSchemaOfAnotherJob() throws Exception {
        insert(List.of());
        Function<JsonNode, Object> stores = answers.get("POST /ksql");
        answers.put("POST /ksql", request -> {
            answers.put("POST /ksql", stores);
            return error("Schema for message values on topic 'c' does not exist in the Schema Registry.");
        });
        assertTrue(run(Mode.APPLY), lines::toString);
        assertEquals(1, commands.size());
    }

    @Test
    void aStatementWhoseProducerIsFencedIsSentAgain() throws Exception {
        insert(List.of());
        Function<JsonNode, Object> stores = answers.get("POST /ksql");
        answers.put("POST /ksql", request -> {
            answers.put("POST /ksql", stores);
            return Map.of("error_code", 50000, "message", "There is a newer producer with the same transactionalId");
        });
        assertTrue(run(Mode.APPLY), lines::toString);
        assertEquals(1, commands.size());
    }
}
