import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Answers like ksqlDB, whose jars are not on Maven Central: with the same paths, codes and messages. It stores statements as
 * ksqlDB does: in a transaction, in words of its own, and with the properties of the request. The first request meets a server
 * that still starts, and the first statement is lost.
 */
public class Ksql {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SERVICE = "orders-ksql_";
    private static final String TOPIC = "_confluent-ksql-" + SERVICE + "_command_topic";
    private static final Pattern PROPERTY =
            Pattern.compile("ksql\\.functions\\..+|(ksql\\.streams\\.)?auto\\.offset\\.reset");
    private static final Pattern STATEMENT = Pattern.compile(
            "(CREATE|DROP)( OR REPLACE)? (STREAM|TABLE) (\\w+)( .*? FROM (\\w+).*| ?\\(.*\\) WITH ?\\(.*\\))?;",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern INSERT =
            Pattern.compile("INSERT INTO \\w+ (?:WITH \\(QUERY_ID='(\\w+)'\\) )?SELECT .*;");
    /** A stream that takes its columns from Schema Registry. */
    private static final Pattern INFERRED = Pattern.compile("CREATE STREAM (\\w+) WITH \\(KAFKA_TOPIC='([^']+)'.*'AVRO'\\);");

    private static final Pattern TERMINATE = Pattern.compile("TERMINATE (\\w+);");
    private static final Set<String> SOURCES = new HashSet<>();
    private static final Set<String> QUERIES = new HashSet<>();
    private static KafkaProducer<String, String> commands;
    private static String registry;
    private static boolean isReady = false;
    private static boolean wasLost = false;

    public static void main(String[] args) throws Exception {
        registry = "https://" + args[0] + ":8081";
        System.setProperty("javax.net.ssl.trustStore", args[2]);
        Properties client = new Properties();
        try (FileInputStream text = new FileInputStream(args[1])) {
            client.load(text);
        }
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
        }
        client.put("transactional.id", SERVICE);
        commands = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        commands.initTransactions();
        HttpServer server = HttpServer.create(new InetSocketAddress(args[0], 8088), 0);
        server.createContext("/", Ksql::answer);
        server.start();
        while (System.in.read() >= 0) {}
        Runtime.getRuntime().halt(0);
    }

    private static final class Problem extends Exception {
        final int code;

        Problem(int code, String message) {
            super(message);
            this.code = code;
        }
    }

    private static void answer(HttpExchange exchange) throws IOException {
        int status = 200;
        Object body;
        try {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            if (!isReady) {
                isReady = true;
                throw new Problem(50302, "Server initializing");
            }
            if (request.equals("GET /info")) {
                body = Map.of("KsqlServerInfo", Map.of("ksqlServiceId", SERVICE, "serverStatus", "RUNNING"));
            } else if (request.equals("POST /ksql")) {
                body = run(JSON.readTree(exchange.getRequestBody()));
            } else {
                throw new Problem(40400, "Not Found");
            }
        } catch (Problem problem) {
            status = problem.code / 100;
            String type = problem.code == 40001 ? "statement_error" : "generic_error";
            body = Map.of("@type", type, "error_code", problem.code, "message", problem.getMessage());
        }
        byte[] text = JSON.writeValueAsBytes(body);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    private static Object run(JsonNode request) throws Problem, IOException {
        JsonNode properties = request.path("streamsProperties");
        for (Map.Entry<String, JsonNode> property : properties.properties()) {
            if (!PROPERTY.matcher(property.getKey()).matches())
                throw new Problem(
                        40000,
                        "Not recognizable as ksql, streams, consumer, or producer property: '" + property.getKey()
                                + "'");
        }
        Matcher insert = INSERT.matcher(request.path("ksql").asText());
        if (insert.matches()) {
            String query = insert.group(1) == null ? "INSERTQUERY_" + QUERIES.size() : insert.group(1);
            if (QUERIES.contains(query)) throw new Problem(40001, "Query ID '" + query + "' already exists.");
            return store(request, "stream/" + query + "/create", () -> QUERIES.add(query));
        }
        Matcher terminate = TERMINATE.matcher(request.path("ksql").asText());
        if (terminate.matches()) {
            String query = terminate.group(1);
            if (!QUERIES.contains(query)) throw new Problem(40001, "Unknown queryId: " + query);
            return store(request, "terminate/" + query + "/execute", () -> QUERIES.remove(query));
        }
        Matcher inferred = INFERRED.matcher(request.path("ksql").asText());
        if (inferred.matches()) {
            requireSchema(inferred.group(2));
            String stream = inferred.group(1).toUpperCase();
            return store(request, "stream/`" + stream + "`/create", () -> SOURCES.add(stream));
        }
        Matcher statement = STATEMENT.matcher(request.path("ksql").asText());
        boolean isWrong =
                !statement.matches() || statement.group(1).equalsIgnoreCase("create") == (statement.group(5) == null);
        if (isWrong) throw new Problem(40001, "Syntax error at line 1:1");
        String action = statement.group(1).toLowerCase();
        String type = statement.group(3).toLowerCase();
        String name = statement.group(4).toUpperCase();
        String from = statement.group(6) == null ? null : statement.group(6).toUpperCase();
        if (from != null && !SOURCES.contains(from)) throw new Problem(40001, from + " does not exist.");
        if (action.equals("drop") && !SOURCES.contains(name))
            throw new Problem(40001, "Source " + name + " does not exist.");
        if (action.equals("create") && statement.group(2) == null && SOURCES.contains(name))
            throw new Problem(
                    40001, "Cannot add " + type + " '" + name + "': A " + type + " with the same name already exists");
        return store(request, type + "/`" + name + "`/" + action, () -> {
            if (action.equals("create")) SOURCES.add(name);
            else SOURCES.remove(name);
        });
    }

    private static void requireSchema(String topic) throws Problem, IOException {
        URI latest = URI.create(registry + "/subjects/" + topic + "-value/versions/latest");
        HttpURLConnection request = (HttpURLConnection) latest.toURL().openConnection();
        String login = Base64.getEncoder().encodeToString("registry:secret".getBytes(StandardCharsets.UTF_8));
        request.setRequestProperty("Authorization", "Basic " + login);
        if (request.getResponseCode() != 200)
            throw new Problem(
                    40001, "Schema for message values on topic '" + topic + "' does not exist in the Schema Registry.");
    }

    private static Object store(JsonNode request, String id, Runnable effect) throws Problem, IOException {
        JsonNode properties = request.path("streamsProperties");
        String text = request.path("ksql").asText().toUpperCase().replace(" (", " (\n  ");
        commands.beginTransaction();
        commands.send(new ProducerRecord<>(
                TOPIC,
                0,
                JSON.writeValueAsString(id),
                JSON.writeValueAsString(Map.of("statement", text, "streamsProperties", properties, "version", 18))));
        if (!wasLost) {
            wasLost = true;
            commands.flush();
            commands.abortTransaction();
            throw new Problem(50000, "Could not write the statement into the command topic.");
        }
        commands.commitTransaction();
        effect.run();
        return List.of(Map.of(
                "@type",
                "currentStatus",
                "statementText",
                text,
                "commandId",
                id,
                "commandStatus",
                Map.of("status", "SUCCESS", "message", "Stream created")));
    }
}
