package dev.cpgen.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cpgen.operations.Check;
import dev.cpgen.provision.kind.Server;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The mirrors of a platform, as proof/mirror has rendered them into the current folder: the connectors in `PLATFORM.json`, and
 * the work of each stage in `PLATFORM-STEP.json`.
 */
final class Rendered {
    private final String platform;
    private final String address;
    private final Endpoint connect = new Endpoint();

    Rendered(String platform, String address, String url) {
        this.platform = platform;
        this.address = address;
        connect.url = url;
    }

    private JsonNode connectors() throws Exception {
        return Json.MAPPER.readTree(Path.of(platform + ".json").toFile());
    }

    void create(String source, String state) throws Exception {
        for (Map.Entry<String, JsonNode> connector : (Iterable<Map.Entry<String, JsonNode>>) connectors()::fields) {
            ObjectNode config = (ObjectNode) connector.getValue().get("config");
            config.put("source.cluster.bootstrap.servers", source);
            config.put("target.cluster.bootstrap.servers", address);
            send("POST", "", Map.of("name", connector.getKey(), "config", config, "initial_state", state));
        }
    }

    void steer(String verb) throws Exception {
        for (String connector : (Iterable<String>) connectors()::fieldNames)
            send("PUT", "/" + connector + "/" + verb, null);
    }

    void send(String method, String path, Object body) throws InterruptedException {
        Check check = () -> {
            Server.Answer answer = new Server(connect).send(method, "/connectors" + path, body);
            return answer.status < 300 ? List.of() : List.of(answer.body.toString());
        };
        Steps.refuse(Check.await(check, Duration.ofMinutes(5)), "Connect refuses " + path);
    }

    Work work(String step) throws Exception {
        Work work =
                Json.MAPPER.readValue(Path.of(platform + "-" + step + ".json").toFile(), Work.class);
        work.connect = connect;
        return work;
    }

    void run(String source, String step) throws Exception {
        Properties client = new Properties();
        client.putAll(Map.of("bootstrap.servers", address, "source.bootstrap.servers", source));
        Steps.run(work(step), client, 0);
    }
}
