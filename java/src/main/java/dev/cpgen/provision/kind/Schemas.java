package dev.cpgen.provision.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.kind.Server.Answer;
import dev.cpgen.provision.run.Change;
import dev.cpgen.provision.run.Kind;
import dev.cpgen.provision.run.Report;
import dev.cpgen.provision.run.Report.Outcome;
import dev.cpgen.provision.run.Writer;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Schema;
import dev.cpgen.provision.state.Spec;
import dev.cpgen.provision.state.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Subjects of Schema Registry with their schema and compatibility level. */
final class Schemas implements Kind {
    private static final int NOT_FOUND = 404;
    /** Another schema still refers to this one. */
    private static final int REFERENCE_EXISTS = 42206;

    private final Map<String, Schema> wanted;
    /** The subjects of this scope, and those of others that they refer to. */
    private final Map<String, Schema> declared;

    private final Endpoint endpoint;
    private final Server server;
    private final Writer writer;
    private final Report report;
    private final Map<String, String> checksums = new HashMap<>();
    /** The versions that references get in this round. */
    private final Map<String, Integer> versions = new HashMap<>();

    Schemas(State state, Writer writer, Report report) {
        wanted = state.schemas;
        declared = new HashMap<>(state.referencedSchemas);
        declared.putAll(wanted);
        declared.values().removeIf(schema -> schema.absent);
        endpoint = state.schemaRegistry.get("main");
        server = endpoint == null ? null : new Server(endpoint);
        this.writer = writer;
        this.report = report;
    }

    @Override
    public Set<String> existing() throws Exception {
        Set<String> existing = new HashSet<>();
        for (JsonNode name : get("/subjects")) existing.add(name.asText());
        return existing;
    }

    /** A subject changes with those that it refers to. */
    @Override
    public String checksum(String name) {
        if (checksums.putIfAbsent(name, "") == null) {
            List<String> others = new ArrayList<>();
            for (Schema.Reference reference : references(name))
                if (reference.version == null) others.add(checksum(target(name, reference.subject)));
            checksums.put(name, Json.checksum(declared.get(name), endpoint.url, others));
        }
        return checksums.get(name);
    }

    private List<Schema.Reference> references(String name) {
        return declared.containsKey(name) ? declared.get(name).references : List.of();
    }

    /** Returns the subject that a reference means: the registry looks in the context of the subject that has it. */
    static String target(String from, String subject) {
        if (subject.startsWith(":.")) return subject.replaceFirst("^:\\.:", "");
        return from.startsWith(":.") ? from.substring(0, from.indexOf(':', 1) + 1) + subject : subject;
    }

    @Override
    public void reconcile(Set<String> names) throws Exception {
        versions.clear();
        Set<String> existing = existing();
        Set<String> open = new TreeSet<>(names);
        open.retainAll(declared.keySet());
        Set<String> registered = new TreeSet<>(open);
        registered.retainAll(existing);
        Set<String> sample = report.sample(registered);
        open.removeIf(name -> existing.contains(name) && !sample.contains(name));
        while (!open.isEmpty()) visit(open.iterator().next(), open, existing);
        Set<String> going = new TreeSet<>(names);
        going.removeIf(name -> !Spec.goes(wanted.get(name)) || !existing.contains(name));
        for (String name : going) writer.change(name, Change.delete(() -> delete(name, going)));
    }

    /** Compares a subject after those to which it refers. */
    private void visit(String name, Set<String> open, Set<String> existing) throws Exception {
        if (!open.remove(name)) return;
        for (Schema.Reference reference : references(name)) visit(target(name, reference.subject), open, existing);
        try {
            compare(name, existing.contains(name));
        } catch (IOException | Refusal error) {
            report.fail(name, error);
        }
    }

    private void compare(String name, boolean exists) throws Exception {
        String level = wanted.get(name).compatibility;
        ObjectNode schema = request(name);
        if (schema == null && report.mayChange(name)) {
            report.await(name, "the registry does not have the schemas that it refers to yet.");
        } else if (!exists) {
            writer.change(name, Change.create("", () -> {
                if (level != null) setLevel(name, level);
                register(name, schema);
            }));
        } else {
            boolean hasLevel = level == null || compareLevel(name, level);
            JsonNode latest = get(path(name) + "/versions/latest");
            JsonNode same = schema == null ? null : under(name, find("POST", path(name), schema));
            int number = latest.path("version").asInt();
            if (same == null) {
                String text = "new version after version " + number;
                writer.change(name, new Change<>(Outcome.CHANGED, text, "get a " + text, () -> register(name, schema)));
                if (!report.mayChange(name) && hasLevel && schema != null) check(name, schema);
            } else if (!Stream.of("schema", "references")
                    .allMatch(field -> same.path(field).equals(latest.path(field)))) {
                report.note(
                        name,
                        "the values have version " + same.path("version") + ", and version " + number
                                + " stays the latest. To remove it: DELETE " + path(name) + "/versions/" + number);
            }
        }
    }

    /** Returns true if the subject has the level now. */
    private boolean compareLevel(String name, String level) throws Exception {
        JsonNode now = find("GET", "/config/" + Server.path(name), null);
        String old = now == null ? "default" : now.path("compatibilityLevel").asText();
        return old.equals(level)
                || writer.change(
                        name, Change.update("compatibility " + old + " to " + level, () -> setLevel(name, level)));
    }

    /** Returns the request that registers a schema, or null if it refers to one that is not registered yet. */
    private ObjectNode request(String name) throws Exception {
        ObjectNode schema = Json.MAPPER.createObjectNode();
        schema.put("schema", declared.get(name).schema).put("schemaType", declared.get(name).type);
        ArrayNode references = schema.putArray("references");
        for (Schema.Reference reference : references(name)) {
            String other = target(name, reference.subject);
            int version = reference.version == null ? version(other) : reference.version;
            if (version == 0 && !declared.containsKey(other))
                throw new Refusal("it refers to " + other + ", which the registry does not have. Add it to schemas");
            if (version == 0 && report.hasFailed(other)) throw new Refusal("it refers to " + other + ", which failed");
            if (version == 0) return null;
            references
                    .addObject()
                    .put("name", reference.name)
                    .put("subject", reference.subject)
                    .put("version", version);
        }
        return schema;
    }

    /** Returns the version of a subject that the values have, else its latest one. 0 if there is none. */
    private int version(String name) throws Exception {
        if (versions.putIfAbsent(name, 0) == null) {
            JsonNode found;
            if (declared.containsKey(name)) {
                ObjectNode schema = request(name);
                found = schema == null ? null : under(name, find("POST", path(name), schema));
            } else {
                found = under(name, find("GET", path(name) + "/versions/latest", null));
            }
            if (found != null) versions.put(name, found.path("version").asInt());
        }
        return versions.get(name);
    }

    private void setLevel(String name, String level) throws Exception {
        server.send("PUT", "/config/" + Server.path(name), Map.of("compatibility", level))
                .good();
    }

    private void register(String name, ObjectNode schema) throws Exception {
        server.send("POST", path(name) + "/versions", schema).good();
    }

    /** Deletes a subject. Records that were written with its schemas stay readable. */
    private void delete(String name, Set<String> going) throws Exception {
        Answer answer = server.send("DELETE", path(name), null);
        if (answer.code() == REFERENCE_EXISTS) {
            Set<String> users = referrers(name);
            users.removeIf(user -> going.contains(user) && !report.hasFailed(user));
            if (users.isEmpty()) throw new IOException(answer.message());
            throw new Refusal("a version of " + String.join(", ", users)
                    + " refers to it. Delete that first, or keep this subject");
        }
        answer.good();
    }

    private Set<String> referrers(String name) throws Exception {
        Set<String> subjects = new TreeSet<>();
        for (JsonNode version : get(path(name) + "/versions")) {
            for (JsonNode id : get(path(name) + "/versions/" + version + "/referencedby")) {
                String context = Server.path(target(name, ""));
                for (JsonNode user :
                        get("/schemas/ids/" + id + "/versions" + (context.isEmpty() ? "" : "?subject=" + context)))
                    subjects.add(user.path("subject").asText());
            }
        }
        return subjects;
    }

    /** Asks if the registry would take a schema. Transitive levels compare it with all versions. */
    private void check(String name, ObjectNode schema) throws Exception {
        JsonNode answer = server.send("POST", "/compatibility" + path(name) + "/versions?verbose=true", schema)
                .good()
                .body;
        if (answer.path("is_compatible").asBoolean()) return;
        report.refuse(
                name,
                "the registry would refuse it: " + answer.path("messages")
                        + ". Correct the schema or its compatibility.");
    }

    private static String path(String subject) {
        return "/subjects/" + Server.path(subject);
    }

    private JsonNode get(String path) throws Exception {
        return server.send("GET", path, null).good().body;
    }

    /** Returns null for a version of another context. The registry searches those for a subject of the default context. */
    private JsonNode under(String name, JsonNode version) {
        boolean hasContext = target("", name).startsWith(":.") || endpoint.url.contains("/contexts/");
        if (version == null || hasContext) return version;
        return target("", version.path("subject").asText()).startsWith(":.") ? null : version;
    }

    /** Returns null for what the registry does not have. */
    private JsonNode find(String method, String path, Object body) throws Exception {
        Answer answer = server.send(method, path, body);
        return answer.status == NOT_FOUND ? null : answer.good().body;
    }
}
