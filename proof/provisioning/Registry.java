import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Answers like Schema Registry, whose jars are not on Maven Central: with the same paths, codes and messages, TLS and a
 * login. It knows one rule of compatibility: a new field of an Avro record needs a default. The first schema meets a
 * registry without a leader.
 */
public class Registry {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, TreeMap<Integer, JsonNode>> SUBJECTS = new TreeMap<>();
    private static final Map<String, String> LEVELS = new HashMap<>();
    private static boolean hasLeader = false;

    public static void main(String[] args) throws Exception {
        // As in Jetty. Otherwise each answer waits 40 ms for an ACK.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(new File(args[1]), args[2].toCharArray()), args[2].toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(args[0], 8081), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", Registry::answer);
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
            String login = "Basic " + Base64.getEncoder().encodeToString("registry:secret".getBytes());
            if (!login.equals(exchange.getRequestHeaders().getFirst("Authorization")))
                throw new Problem(401, "Unauthorized");
            String[] path = exchange.getRequestURI().getPath().substring(1).split("/");
            body = answer(exchange.getRequestMethod(), path, JSON.readTree(exchange.getRequestBody()));
        } catch (Problem problem) {
            status = problem.code > 1000 ? problem.code / 100 : problem.code;
            body = Map.of("error_code", problem.code, "message", problem.getMessage());
        }
        byte[] text = JSON.writeValueAsBytes(body);
        exchange.getResponseHeaders().set("Content-Type", "application/vnd.schemaregistry.v1+json");
        exchange.sendResponseHeaders(status, text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    private static Object answer(String method, String[] path, JsonNode request) throws Problem {
        String name = path[path.length > 1 && path[1].equals("subjects") ? 2 : path.length > 1 ? 1 : 0];
        TreeMap<Integer, JsonNode> versions = SUBJECTS.get(name);
        switch (method + " " + path[0] + " " + path.length) {
            case "GET subjects 1":
                return SUBJECTS.keySet();
            case "GET config 2":
                if (!LEVELS.containsKey(name))
                    throw new Problem(
                            40408, "Subject '" + name + "' does not have subject-level compatibility configured");
                return Map.of("compatibilityLevel", LEVELS.get(name));
            case "PUT config 2":
                String level = request.get("compatibility").asText();
                if (!level.matches("NONE|(BACKWARD|FORWARD|FULL)(_TRANSITIVE)?"))
                    throw new Problem(
                            42203,
                            "Invalid compatibility level. Valid values are none, backward, forward, full,"
                                    + " backward_transitive, forward_transitive, and full_transitive");
                LEVELS.put(name, level);
                return request;
            case "GET subjects 4":
                if (versions == null) throw new Problem(40401, "Subject '" + name + "' not found.");
                int wanted = path[3].equals("latest") ? versions.lastKey() : Integer.parseInt(path[3]);
                if (!versions.containsKey(wanted)) throw new Problem(40402, "Version " + wanted + " not found.");
                return described(name, wanted);
            case "GET subjects 3":
                return versions.keySet();
            case "GET subjects 5":
                // The id of a schema is the position of its subject.
                return referrers(name).stream()
                        .map(List.copyOf(SUBJECTS.keySet())::indexOf)
                        .toList();
            case "GET schemas 4":
                return List.of(Map.of("subject", List.copyOf(SUBJECTS.keySet()).get(Integer.parseInt(path[2]))));
            case "POST subjects 2":
                parsed(request);
                if (versions == null) throw new Problem(40401, "Subject '" + name + "' not found.");
                if (version(versions, request) == 0) throw new Problem(40403, "Schema not found");
                return described(name, version(versions, request));
            case "POST subjects 3":
                return register(name, request);
            case "POST compatibility 4":
                List<String> messages = conflicts(name, request);
                return Map.of("is_compatible", messages.isEmpty(), "messages", messages);
            case "DELETE subjects 2":
                return delete(name);
            default:
                throw new Problem(404, "HTTP 404 Not Found");
        }
    }

    private static Object described(String name, int version) {
        ObjectNode schema = SUBJECTS.get(name).get(version).deepCopy();
        return schema.put("subject", name).put("version", version);
    }

    private static List<String> referrers(String name) {
        return SUBJECTS.keySet().stream()
                .filter(other -> SUBJECTS.get(other).values().stream()
                        .anyMatch(schema -> schema.findValuesAsText("subject").contains(name)))
                .toList();
    }

    private static Object register(String name, JsonNode request) throws Problem {
        if (!hasLeader) {
            hasLeader = true;
            throw new Problem(50004, "Leader not known.; error code: 50004");
        }
        parsed(request);
        TreeMap<Integer, JsonNode> versions = SUBJECTS.getOrDefault(name, new TreeMap<>());
        if (version(versions, request) == 0) {
            List<String> conflicts = conflicts(name, request);
            if (!conflicts.isEmpty())
                throw new Problem(
                        409,
                        "Schema being registered is incompatible with an earlier schema for subject \"" + name
                                + "\", details: " + conflicts);
            versions.put(versions.isEmpty() ? 1 : versions.lastKey() + 1, request);
            SUBJECTS.put(name, versions);
        }
        return Map.of("id", 1);
    }

    private static Object delete(String name) throws Problem {
        if (!SUBJECTS.containsKey(name)) throw new Problem(40401, "Subject '" + name + "' not found.");
        if (!referrers(name).isEmpty())
            throw new Problem(
                    42206,
                    "One or more references exist to the schema {magic=1,keytype=SCHEMA,subject=" + name
                            + ",version=1}.");
        return SUBJECTS.remove(name).keySet();
    }

    private static JsonNode parsed(JsonNode request) throws Problem {
        for (JsonNode reference : request.path("references")) {
            if (!SUBJECTS.containsKey(reference.get("subject").asText()))
                throw new Problem(
                        42201,
                        "Invalid schema: No schema reference found for subject \""
                                + reference.get("subject").asText() + "\" and version " + reference.get("version"));
        }
        try {
            return JSON.readTree(request.get("schema").asText());
        } catch (IOException error) {
            throw new Problem(42201, "Either the input schema or one its references is invalid");
        }
    }

    /** Returns the version that is equal apart from white space, or 0. */
    private static int version(TreeMap<Integer, JsonNode> versions, JsonNode request) throws Problem {
        for (Map.Entry<Integer, JsonNode> version : versions.entrySet()) {
            boolean isEqual = parsed(version.getValue()).equals(parsed(request));
            if (isEqual && version.getValue().path("references").equals(request.path("references")))
                return version.getKey();
        }
        return 0;
    }

    private static List<String> conflicts(String name, JsonNode request) throws Problem {
        List<String> conflicts = new ArrayList<>();
        TreeMap<Integer, JsonNode> versions = SUBJECTS.get(name);
        String level = LEVELS.getOrDefault(name, "BACKWARD");
        if (versions == null || level.equals("NONE")) return conflicts;
        int first = level.endsWith("_TRANSITIVE") ? versions.firstKey() : versions.lastKey();
        for (JsonNode version : versions.tailMap(first).values()) {
            List<String> old = parsed(version).findValuesAsText("name");
            for (JsonNode field : parsed(request).path("fields")) {
                String added = field.get("name").asText();
                if (field.has("default") || old.contains(added)) continue;
                conflicts.add("{errorType:'READER_FIELD_MISSING_DEFAULT_VALUE', description:'The field '" + added
                        + "' at path '/fields' in the new schema has no default value and is missing in the old schema'}");
            }
        }
        return conflicts;
    }
}
