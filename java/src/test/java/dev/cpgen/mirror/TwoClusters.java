package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two real clusters. Tests play MirrorMaker, so that a copy can have any fault. Each has a mirror with the name of its topic. */
@Timeout(600)
abstract class TwoClusters {
    static final Duration QUIET = Duration.ofMillis(200);
    static final long BEGIN = System.currentTimeMillis() - Duration.ofDays(90).toMillis();

    /** Its brokers keep records for ever, and take large ones. */
    static Broker east;
    /** It has Kafka's defaults. */
    static Broker west;
    /** The state of all connectors. */
    static volatile String state;

    /** Other answers of Connect, by path. */
    static final Map<String, String> ANSWERS = new ConcurrentHashMap<>();

    private static HttpServer connect;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        // No segment is deleted while a test looks at it.
        String rarely = "log.initial.task.delay.ms=86400000";
        east = new Broker(folder.resolve("east"), rarely, "log.retention.ms=-1", "message.max.bytes=5000000");
        west = new Broker(folder.resolve("west"), rarely);
        connect = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        connect.createContext("/", exchange -> {
            String usual = "{\"connector\":{\"state\":\"" + state + "\"}}";
            byte[] body = ANSWERS.getOrDefault(exchange.getRequestURI().getPath(), usual)
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        connect.start();
    }

    @AfterAll
    static void stop() {
        connect.stop(0);
        east.close();
        west.close();
    }

    static Work work(String topic) {
        Work work = new Work();
        work.format = Work.FORMAT;
        work.name = topic;
        work.platform = topic;
        work.topics = new Names();
        work.topics.included = List.of(topic);
        work.groups = new Names();
        work.groups.included = List.of(".*");
        work.connectors = List.of("source", "checkpoint");
        work.connect = new Endpoint();
        work.connect.url = "http://127.0.0.1:" + connect.getAddress().getPort();
        return work;
    }

    /** Returns a record for each word. Its first letter is the key, and its digits are the days since {@link #BEGIN}. */
    static List<ProducerRecord<byte[], byte[]>> records(String topic, String words) {
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (String word : words.split(" ", -1)) {
            long time =
                    BEGIN + Duration.ofDays(Long.parseLong(word.substring(1))).toMillis();
            records.add(
                    new ProducerRecord<>(topic, 0, time, word.substring(0, 1).getBytes(UTF_8), word.getBytes(UTF_8)));
        }
        return records;
    }

    /** Creates a topic on both sides, and notes the last records of both as an offset sync. */
    static Work mirrored(String topic, String originals, String copies, String inEast, String inWest) throws Exception {
        east.create(topic, 1, inEast);
        west.create(topic, 1, inWest);
        var inSource = records(topic, originals);
        var inCopy = records(topic, copies);
        east.write(inSource);
        west.write(inCopy);
        sync(topic, topic, inSource.size() - 1, inCopy.size() - 1);
        return work(topic);
    }

    static void has(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    /** Fails over, empties the former source, and returns the log of that. It ends with the number of records that are left. */
    static String failback(Work work) throws Exception {
        state = "STOPPED";
        if (west.side.fencedAt(work.name).isEmpty()) west.side.fence(work.name);
        PrintStream console = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log, true, UTF_8));
        try {
            new Failback(work, west.side, east.side, QUIET).empty();
        } catch (Refusal refusal) {
            System.out.println(refusal.getMessage());
        } finally {
            System.setOut(console);
        }
        TopicPartition partition = new TopicPartition(work.name, 0);
        return log.toString(UTF_8) + "left: "
                + east.side.records().ends(List.of(partition)).get(partition);
    }

    /** Makes both clients as MirrorMaker does, and returns that of the source. */
    static CopyAdmin sourceAdmin(Map<String, Object> more) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("bootstrap.servers", east.address, "cpgen.source.of", "test"));
        settings.putAll(more);
        targetAdmin(settings.get("cpgen.source.of")).close();
        return new CopyAdmin(settings);
    }

    static CopyAdmin targetAdmin(Object mirror) {
        return new CopyAdmin(Map.of("bootstrap.servers", west.address, "cpgen.target.of", mirror));
    }

    static void sync(String mirror, String topic, long source, long copy) throws Exception {
        byte[] name = topic.getBytes(UTF_8);
        var key = ByteBuffer.allocate(6 + name.length)
                .putShort((short) name.length)
                .put(name)
                .putInt(0);
        var value = ByteBuffer.allocate(16).putLong(source).putLong(copy);
        west.create(Names.syncsTopic(mirror), 1);
        west.write(List.of(new ProducerRecord<>(Names.syncsTopic(mirror), key.array(), value.array())));
    }
}
