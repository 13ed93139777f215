package dev.cpgen.provision.kind;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.kind.Server.Answer;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Kind;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.Statement;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * SQL statements of ksqlDB, which run in their order and once.
 *
 * <p>ksqlDB writes each statement to its command topic, and runs what it finds there. It stores the properties of the
 * request in the same record. One of them is the mark of this program, so that no statement can run without its mark.
 * ksqlDB changes the text of statements, which cannot be compared.
 */
final class Statements implements Kind {
    /** ksqlDB takes every name behind `ksql.functions`, and passes the value on to a function that is called `cpgen`. */
    private static final String MARK = "ksql.functions.cpgen.statement";

    /** Refusals that end when Schema Registry has started, or when a connector or the Job of a team has done its work. */
    private static final Pattern NOT_YET = Pattern.compile(
            "does not exist in the Schema Registry|Schema registry fetch for topic|Topic '.*' does not exist"
                    + "|Kafka topic does not exist|Could not get (latest schema|subject names)|Could not register schema.*(Connect|timed out|No route)");

    private static final long PATIENCE = 60_000_000_000L;
    private static final int SHOWN = 80;

    private final Map<String, Statement> wanted;
    private final Map<String, Server> servers;
    private final Supplier<Consumer<byte[], byte[]>> consumers;
    private final Predicate<String> isSectionWaiting;
    private final Writer writer;
    private final Report report;

    Statements(
            Supplier<Consumer<byte[], byte[]>> consumers,
            Predicate<String> isSectionWaiting,
            State state,
            Writer writer,
            Report report) {
        this.isSectionWaiting = isSectionWaiting;
        this.consumers = consumers;
        wanted = state.statements;
        servers = Server.all(state.ksql);
        this.writer = writer;
        this.report = report;
    }

    /** Returns a consumer that can read a command topic. */
    static Consumer<byte[], byte[]> consumer(Properties client) {
        Properties own = new Properties();
        own.putAll(client);
        own.put("isolation.level", "read_committed");
        own.put("allow.auto.create.topics", "false");
        return new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Their marks are their record. */
    @Override
    public String checksum(String name) {
        return null;
    }

    @Override
    public void reconcile(Set<String> names) throws Exception {
        for (Map.Entry<String, Server> server : servers.entrySet()) {
            Map<Integer, String> own = new TreeMap<>();
            for (String name : names) {
                Statement statement = wanted.get(name);
                if (statement.server.equals(server.getKey())) own.put(statement.number, name);
            }
            if (!own.isEmpty()) run(server.getValue(), own.values().iterator());
        }
    }

    /** Runs the statements that have not run. After an error, the others wait or fail too. */
    private void run(Server server, Iterator<String> names) throws Exception {
        String name = names.next();
        try (Consumer<byte[], byte[]> log = log(server)) {
            Map<Integer, JsonNode> commands = new HashMap<>();
            while (true) {
                read(log, commands);
                run(server, name, log, commands);
                if (!names.hasNext() || report.hasFailed(name) || report.isWaiting(name)) break;
                name = names.next();
            }
        } catch (IOException | KafkaException | Refusal error) {
            report.fail(name, error);
        }
        boolean hasFailed = report.hasFailed(name);
        while (names.hasNext()) {
            if (hasFailed) report.fail(names.next(), "it follows statement " + name + ", which failed.");
            else report.await(names.next(), "it follows statement " + name + ".");
        }
    }

    /** Returns a consumer at the beginning of the command topic. */
    private Consumer<byte[], byte[]> log(Server server) throws Exception {
        String service = server.send("GET", "/info", null)
                .good()
                .body
                .path("KsqlServerInfo")
                .path("ksqlServiceId")
                .asText();
        Set<TopicPartition> topic = Set.of(new TopicPartition("_confluent-ksql-" + service + "_command_topic", 0));
        Consumer<byte[], byte[]> log = consumers.get();
        log.assign(topic);
        log.seekToBeginning(topic);
        return log;
    }

    /** Reads the new commands with a mark, by the number of their statement. */
    private static void read(Consumer<byte[], byte[]> log, Map<Integer, JsonNode> commands) throws IOException {
        long latest = System.nanoTime() + PATIENCE;
        for (Map.Entry<TopicPartition, Long> end :
                log.endOffsets(log.assignment()).entrySet()) {
            while (log.position(end.getKey()) < end.getValue()) {
                if (System.nanoTime() > latest) throw new TimeoutException("The command topic does not answer");
                for (ConsumerRecord<byte[], byte[]> record : log.poll(Duration.ofSeconds(1))) {
                    if (record.value() == null) continue;
                    JsonNode command = Json.MAPPER.readTree(record.value());
                    String mark = mark(command);
                    if (!mark.isEmpty()) commands.put(Integer.valueOf(mark.split(" ", 2)[0]), command);
                }
            }
        }
    }

    private static String mark(JsonNode command) {
        return command.path("streamsProperties").path(MARK).asText();
    }

    /** Runs a statement, unless it is among the commands. */
    private void run(Server server, String name, Consumer<byte[], byte[]> log, Map<Integer, JsonNode> commands)
            throws Exception {
        Statement statement = wanted.get(name);
        String mark = statement.number + " " + statement.checksum;
        JsonNode command = commands.get(statement.number);
        if (command != null && mark(command).equals(mark)) return;
        if (command != null)
            throw new Refusal(
                    "it has changed after it ran. Restore its text from Git, and add a statement at the end that changes the result");
        // ksqlDB would take the columns of an older schema, or create the topic with its own settings.
        for (String section : List.of("topics", "schemas")) {
            if (!isSectionWaiting.test(section)) continue;
            report.await(name, "the " + section + " of the values come first.");
            return;
        }
        Map<String, String> properties = new HashMap<>(statement.properties);
        properties.put(MARK, mark);
        Object request = Map.of("ksql", withQueryId(statement), "streamsProperties", properties);
        String shown = shown(statement);
        writer.change(name, new Change<>(Outcome.CREATED, "ran " + shown, "run " + shown, () -> {
            Answer answer = server.send("POST", "/ksql", request);
            if (!answer.isGood()) {
                read(log, commands);
                if (commands.containsKey(statement.number))
                    throw new IOException(
                            "another run has sent it at the same time. ksqlDB deletes the topic of a request that fails: create it if it is missing");
            }
            check(answer);
        }));
    }

    /**
     * Names the query of an INSERT INTO, so that ksqlDB refuses a second one: a request can outlive the lock of its run.
     * Other statements have names already, and so has one with WITH, whose only property is QUERY_ID.
     */
    static String withQueryId(Statement statement) {
        return statement.statement.replaceFirst(
                "(?i)^(INSERT\\s+INTO\\s*(?:(?:`[^`]*`)+|(?:\"[^\"]*\")+|[\\w@]+\\b))\\s*(?=SELECT\\b)",
                "$1 WITH (QUERY_ID='CPGEN_" + statement.number + "') ");
    }

    private static void check(Answer answer) throws IOException {
        if (!answer.isGood() && NOT_YET.matcher(answer.message()).find()) throw new IOException(answer.message());
        if (!answer.isGood() && answer.message().contains("with the same name already exists"))
            throw new Refusal(answer.message() + ". Write CREATE OR REPLACE to adopt it");
        for (JsonNode one : answer.good().body) {
            JsonNode status = one.path("commandStatus");
            if (status.path("status").asText().equals("ERROR"))
                throw new Refusal(status.path("message").asText() + ". Add a statement at the end that replaces it");
        }
    }

    private static String shown(Statement statement) {
        String text = statement.statement.replaceAll("\\s+", " ");
        return text.length() > SHOWN ? text.substring(0, SHOWN) + "..." : text;
    }
}
