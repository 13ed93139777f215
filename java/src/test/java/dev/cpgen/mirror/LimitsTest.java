package dev.cpgen.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.operations.Check;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;

/** A copy takes whatever its source holds, and gets the limits of its source at the failover. */
class LimitsTest extends TwoClusters {
    private static final String[] SHOWN = {Limits.TYPE, Limits.BEFORE, Limits.AFTER, Retention.RECORD_SIZE};
    private static final String OPEN = "CreateTime " + Long.MAX_VALUE + " " + Long.MAX_VALUE + " " + Integer.MAX_VALUE;
    private static final String STAMPS = Limits.TYPE + "=LogAppendTime";

    @Test
    void theTableDecidesEachPropertyOfKafka() throws Exception {
        Set<String> undecided = new TreeSet<>(LogConfig.configNames());
        for (String line : Files.readAllLines(Path.of("../crates/kafka-verdict/data/topic.tsv")))
            undecided.add(line.split("\t", -1)[0]);
        for (String[] row : TopicRules.ROWS) {
            assertEquals(5, row.length, row[0]);
            assertTrue(Set.of("kept", "synced", "raised", "local", "withheld").contains(row[1]), row[0]);
            // What can harm a record is never left to MirrorMaker.
            assertTrue(row[3].equals("-") || !Set.of("synced", "local").contains(row[1]), row[0]);
            undecided.remove(row[0]);
        }
        assertEquals(Set.of(), undecided, "add these to src/model/mirror/properties.tsv");
    }

    /** A broker shows a change a moment after the controller has accepted it. */
    private static void shows(Broker broker, String topic, String expected) throws Exception {
        Check shown = () -> broker.properties(topic, SHOWN).equals(expected) ? List.of() : List.of(topic);
        Check.await(shown, Duration.ofMinutes(1));
        assertEquals(expected, broker.properties(topic, SHOWN));
    }

    private static void refresh(String topic, Map<String, Object> more) throws Exception {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("cpgen.source.of", topic);
        try (CopyAdmin admin = sourceAdmin(settings)) {
            admin.describeTopics(List.of(topic)).allTopicNames().get();
        }
    }

    @Test
    void aNewCopyIsRelaxedFromItsFirstRecordOn() throws Exception {
        east.create("fresh", 1, Limits.BEFORE + "=5", "internal.segment.bytes=1000");
        try (CopyAdmin source = sourceAdmin(Map.of());
                CopyAdmin target = targetAdmin("test")) {
            Config shown = source.describeConfigs(Copies.resources(Set.of("fresh")))
                    .all()
                    .get()
                    .get(Copies.resource("fresh"));
            for (String name : TopicRules.WITHHELD) assertNull(shown.get(name), name);
            target.createTopics(List.of(new NewTopic("fresh", 1, (short) 1)))
                    .all()
                    .get();
        }
        shows(west, "fresh", OPEN);
    }

    @Test
    void aFailoverRestoresTheLimitsWithAndWithoutTheSource() throws Exception {
        for (String topic : List.of("planned", "sourceless")) {
            String limit = Limits.BEFORE + "=" + Duration.ofDays(365).toMillis();
            Work work = mirrored(topic, "a1", "a1", limit, limit);
            Copies.alter(east.admin, Map.of(topic, Map.of(Limits.TYPE, "LogAppendTime")));
            String original = "LogAppendTime 31536000000 3600000 5000000";
            shows(east, topic, original);
            refresh(topic, Map.of());
            shows(west, topic, OPEN);
            state = "STOPPED";
            work.isSourceLost = topic.equals("sourceless");
            new Failover(work, work.isSourceLost ? null : east.side, west.side, QUIET).promote();
            assertEquals(original, west.properties(topic, SHOWN));
            assertFalse(west.side.records().topics().containsKey(Notes.topic(topic)));
        }
    }

    @Test
    void whatTheValuesNameIsNeitherRelaxedNorRestored() throws Exception {
        Work work = mirrored("named", "a1", "a1", "", Limits.AFTER + "=7;" + STAMPS);
        work.listed = Set.of("named:" + Limits.AFTER);
        refresh("named", Map.of("cpgen.listed", "named:" + Limits.AFTER));
        shows(west, "named", "CreateTime " + Long.MAX_VALUE + " 7 " + Integer.MAX_VALUE);
        Check.await(() -> new Restoration(work, west.side).run(Map.of()));
        // The source has no type of its own, so the copy gets back what it had.
        assertEquals("LogAppendTime " + Long.MAX_VALUE + " 7 5000000", west.properties("named", SHOWN));
    }

    @Test
    void theLimitOfKafka3BecomesTheTwoOfKafka4() {
        String open = Long.toString(Long.MAX_VALUE);
        Limits source = Limits.of(new Config(List.of(
                new ConfigEntry(Limits.DIFFERENCE, "9"),
                new ConfigEntry(Limits.BEFORE, open),
                new ConfigEntry(Limits.AFTER, "3"))));
        Limits copy = new Limits();
        copy.values.putAll(Map.of(Limits.BEFORE, open, Limits.AFTER, open));
        assertEquals(Map.of(Limits.BEFORE, "9", Limits.AFTER, "3"), copy.restoring(source, null, name -> false));
        assertNull(Notes.parse("{\"format\":2}"));
    }

    @Test
    void nothingIsEmptiedThatCouldNotBeRefilled() throws Exception {
        byte[] large = new byte[3000];
        new Random(1).nextBytes(large);
        Map<String, String> refusals = Map.of(
                Limits.BEFORE + "=" + Duration.ofDays(30).toMillis(),
                "at offset 1 exceeds " + Limits.BEFORE,
                Retention.RECORD_SIZE + "=2000",
                "at offset 3 exceeds max.message.bytes",
                Retention.POLICY + "=compact",
                "at offset 2 has no key",
                STAMPS,
                "at offset 0 would get another timestamp");
        for (String property : refusals.keySet()) {
            String name = property.split("=", -1)[0];
            String topic = "refill-" + name;
            Work work = mirrored(topic, "a89", "a89", property, "retention.ms=-1");
            west.write(records(topic, "b1"));
            west.write(List.of(new ProducerRecord<>(topic, new byte[3000]), new ProducerRecord<>(topic, large)));
            work.discardsUncopied = true;
            work.listed = Set.of(topic + ":" + name);
            String log = failback(work);
            has(log, "the record of " + topic + "-0 " + refusals.get(property));
            has(log, "left: 1");
            work.listed = Set.of();
            has(failback(work), "left: 0");
            shows(east, topic, OPEN);
        }
    }

    @Test
    void aFailedTaskIsTracedToItsRecordThoughLaterOnesHaveACopy() throws Exception {
        String compact = "cleanup.policy=compact;max.message.bytes=5000000";
        east.create("stalled", 1);
        west.create("stalled", 1, compact);
        east.write(records("stalled", "a1 b2"));
        east.write(List.of(new ProducerRecord<>("stalled", new byte[1])));
        east.write(records("stalled", "c3"));
        west.write(records("stalled", "a1 c3"));
        sync("stalled", "stalled", 3, 1);
        Work work = work("stalled");
        work.connectors = List.of("stalled", "checkpoint");
        state = "RUNNING";
        ANSWERS.put("/connectors/stalled/offsets", """
                {"offsets":[{"partition":{"cluster":"a","partition":0,"topic":"stalled"},"offset":{"offset":0}}]}""");
        ANSWERS.put("/connectors/stalled/tasks", """
                [{"id":{"task":3},"config":{"task.assigned.partitions":"gone-1,stalled-0"}}]""");
        Failover failover = new Failover(work, east.side, west.side, QUIET);
        has(failover.gaps(failover.look()).toString(), "topic stalled has records without a copy");
        has(new Drill(work, east.side, west.side).objections().toString(), "the copy of stalled-0 is behind");

        ANSWERS.put("/connectors/stalled/status", """
                {"connector":{"state":"RUNNING"},"tasks":[{"id":3,"state":"FAILED"}]}""");
        has(
                new Drill(work, east.side, west.side).objections().toString(),
                "record of stalled-0 at offset 2 has no key");
        has(
                new Watch(work, east.side, west.side).stalled(failover.look()).toString(),
                "partition=\"stalled-0\",cause=\"has no key, and the copy is compacted\"} 2");
    }

    @Test
    void aCopyThatOutgrowsItsSourceIsNamed() throws Exception {
        String words = "a1 ".repeat(1500).strip();
        Map<String, String> expected = Map.of(
                "trimmed", "[the copy of topic trimmed begins about 1400 records before its source",
                "expiring", "[]",
                "app-repartition", "Add `.*-repartition` to `excludedTopics`");
        for (String topic : expected.keySet()) {
            Work work = mirrored(topic, words, words, topic.equals("expiring") ? "retention.ms=9999" : "", "");
            var before = Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1400));
            east.admin.deleteRecords(before).all().get();
            Copy copy = new Copy(work.topics, east.side, west.side, new Syncs(topic));
            has(Growth.notes(copy, east.side, west.side).toString(), expected.get(topic));
        }
    }

    @Test
    void topicsAreCreatedInRequestsThatAControllerTakes() throws Exception {
        List<NewTopic> topics = new ArrayList<>();
        for (int at = 0; at < 120; at++) topics.add(new NewTopic("many-" + at, 100, (short) 1));
        topics.add(new NewTopic("impossible", 1, (short) 3));
        Creation creation = new Creation(west.admin::createTopics, topics, (topic, property) -> false);
        assertEquals(Set.of("impossible"), creation.errors.keySet());
        assertEquals(Map.of(), Limits.of(creation.configs.get("many-119")).relaxing(property -> false));
    }
}
