package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.operations.Check;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Phaser;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** A copy keeps what its source keeps, and no step goes on where it does not. */
class KeepingTest extends TwoClusters {
    private static final String SAME = "retention.ms=-1;max.message.bytes=5000000";
    private static final String COMPACT = "cleanup.policy=compact;max.message.bytes=5000000";
    private static final String[] SHOWN = {Retention.POLICY, Retention.TIME, Retention.BYTES};

    /** Lets the mirror refresh a topic, and expects these properties of its copy. */
    private static void refreshes(String topic, Map<String, Object> settings, String expected) throws Exception {
        try (CopyAdmin admin = sourceAdmin(settings)) {
            admin.describeTopics(List.of(topic)).allTopicNames().get();
            // What MirrorMaker's own sync would set must be the same.
            Config shown = admin.describeConfigs(Copies.resources(Set.of(topic)))
                    .all()
                    .get()
                    .get(Copies.resource(topic));
            assertEquals(
                    expected,
                    String.join(
                            " ",
                            List.of(SHOWN).stream()
                                    .map(name -> shown.get(name).value())
                                    .toList()));
        }
        // A broker shows a change a moment after the controller has accepted it.
        Check.await(
                () -> west.properties(topic, SHOWN).equals(expected) ? List.of() : List.of(topic),
                Duration.ofMinutes(1));
        assertEquals(expected, west.properties(topic, SHOWN));
    }

    @Test
    void aNewCopyGetsWhatItsSourceInherits() throws Exception {
        east.create("new", 1);
        try (CopyAdmin admin = sourceAdmin(Map.of())) {
            Config shown = admin.describeConfigs(Copies.resources(Set.of("new")))
                    .all()
                    .get()
                    .get(Copies.resource("new"));
            assertEquals("-1", shown.get(Retention.TIME).value());
            // MirrorMaker drops entries from these two sources.
            for (String name : SHOWN)
                assertTrue(
                        !shown.get(name).isDefault()
                                && shown.get(name).source() != ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG,
                        name);
        }
    }

    @Test
    void aCopyWithRecordsIsShortenedOrCompactedOnlyIfTheMirrorMay() throws Exception {
        Map<String, Object> may = Map.of("cpgen.shorten", "true");
        mirrored("grows", "a89", "a89", "", "retention.bytes=1000");
        refreshes("grows", Map.of(), "delete -1 -1");
        mirrored("shrinks", "a89", "a89", "retention.ms=200000000;retention.bytes=1000", "");
        refreshes("shrinks", Map.of(), "delete 604800000 -1");
        refreshes("shrinks", may, "delete 200000000 1000");
        mirrored("compacts", "a89", "a89", "cleanup.policy=compact;retention.ms=5", "");
        refreshes("compacts", Map.of(), "delete -1 -1");
        refreshes("compacts", may, "compact 5 -1");
        mirrored(
                "expires",
                "a89",
                "a89",
                "cleanup.policy=compact,delete;retention.ms=200000000",
                "cleanup.policy=compact");
        refreshes("expires", Map.of(), "compact -1 -1");
    }

    @Test
    void anEmptyCopyFollowsExceptInWhatTheValuesName() throws Exception {
        for (String topic : List.of("empty", "unsynced", "listed")) {
            east.create(topic, 1, "cleanup.policy=compact,delete", "retention.ms=5");
            west.create(topic, 1);
        }
        Map<String, Object> listed = Map.of("cpgen.listed", "listed:max.message.bytes,listed:cleanup.policy");
        refreshes("empty", Map.of(), "compact,delete 5 -1");
        refreshes("unsynced", listed, "compact,delete 604800000 -1");
        refreshes("listed", listed, "delete 604800000 -1");
        assertEquals("1048588", west.properties("listed", Retention.RECORD_SIZE));
    }

    /** Returns what the drill objects to. The later stages of a failover must find the same. */
    private static String faults(Work work) throws Exception {
        state = "RUNNING";
        List<String> reasons = new Drill(work, east.side, west.side).objections();
        Failover failover = new Failover(work, east.side, west.side, QUIET);
        assertEquals(Set.copyOf(reasons), Set.copyOf(failover.gaps(failover.look())));
        return String.join("\n", reasons);
    }

    @Test
    void theDrillAndTheFailoverCompareRetentionAndPolicy() throws Exception {
        assertEquals("", faults(mirrored("equal", "a1 b2", "a1 b2", "", SAME)));
        has(
                faults(mirrored("week", "a89", "a89", "", "")),
                "retention.ms=604800000 instead of -1, max.message.bytes=1048588 instead of 5000000");
        has(
                faults(mirrored("bytes", "a89", "a89", "", SAME + ";retention.bytes=9")),
                "retention.bytes=9 instead of -1");
        has(faults(mirrored("policy", "a89", "a89", "", COMPACT)), "cleanup.policy=compact instead of delete");
        assertEquals("", faults(mirrored("longer", "a89", "a89", "retention.ms=604800000", SAME)));
    }

    @Test
    void theDrillAndTheFailoverCompareTheFirstAndTheLastRecord() throws Exception {
        Work headless = mirrored("headless", "a1 b2 c89", "c89", "", SAME);
        has(faults(headless), "the copy of headless-0 lacks records of its source, such as offset 0");
        state = "STOPPED";
        Failover failover = new Failover(headless, east.side, west.side, QUIET);
        assertThrows(Refusal.class, failover::stop);
        assertThrows(Refusal.class, failover::promote);
        assertTrue(west.side.fencedAt("headless").isEmpty());

        has(faults(mirrored("last", "a1 b2", "a1 b3", "", SAME)), "was made again");
        assertEquals("", faults(mirrored("older", "b2 c3", "a1 b2 c3", "", SAME)));
        assertEquals("", faults(mirrored("unordered", "b5 c3", "a9 x1 b5 c3", "", SAME)));
        assertEquals(
                "", faults(mirrored("stamped", "a1 b2", "a1 b2", "", SAME + ";message.timestamp.type=LogAppendTime")));
    }

    @Test
    void whatTheSourceMayDeleteIsNoFault() throws Exception {
        String week = "retention.ms=604800000;max.message.bytes=5000000";
        assertEquals("", faults(mirrored("expired", "a1 b88 c89", "b88 c89", week, week)));
        has(faults(mirrored("unexpired", "a1 b88 c89", "c89", week, week)), "such as offset 1");
        assertEquals("", faults(mirrored("cleaned", "a1 b2 a3", "b2 a3", COMPACT, COMPACT)));
        has(faults(mirrored("keyless", "a1 b2 b3", "b3", COMPACT, COMPACT)), "keyless-0 lacks records");
        String full = SAME + ";retention.bytes=10";
        assertEquals("", faults(mirrored("full", "a1 b2", "b2", full, full)));
        String roomy = SAME + ";retention.bytes=100000";
        has(faults(mirrored("roomy", "a1 b2", "b2", roomy, roomy)), "roomy-0 lacks records");
    }

    @Test
    void failbackDeletesNoRecordThatTheOtherSideLacks() throws Exception {
        Work head = mirrored("back-head", "a1 b2 c3 d4", "c3 d4", "", SAME);
        String log = failback(head);
        has(log, "never copied: back-head-0 from offset 0 to 1");
        has(log, "each --discard above\nleft: 4");
        head.discardsUncopied = true;
        log = failback(head);
        has(log, "To discard: never copied: back-head-0");
        has(log, "left: 0");

        log = failback(mirrored("back-middle", "a1 b2 c3", "a1 c3", "", SAME));
        has(log, "from offset 1 to 2");
        has(log, "left: 3");
        has(failback(mirrored("back-key", "a1 b2 a3 c4", "a3 c4", COMPACT, COMPACT)), "from offset 1 to 1");
        log = failback(mirrored("back-week", "a89", "a89", "", ""));
        has(log, "topic back-week has retention.ms=604800000 instead of -1");
        has(log, "left: 1");
    }

    @Test
    void failbackAcceptsDuplicatesAndNewerRecords() throws Exception {
        Work twice = mirrored("back-twice", "a1 b2 c3", "a1 b2 a1 b2 c3", "", SAME);
        west.write(records("back-twice", "d4"));
        has(failback(twice), "left: 0");
        // The other side has a newer record of key a, and has cleaned all older ones.
        Work cleaned = mirrored("back-cleaned", "a1 b2 a3 b4", "b4", COMPACT, COMPACT);
        west.write(records("back-cleaned", "a5"));
        has(failback(cleaned), "left: 0");
    }

    private static void trim(String topic, long offset) throws Exception {
        var before = Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset));
        west.admin.deleteRecords(before).all().get();
    }

    @Test
    void failbackAcceptsWhatWasCopiedAndItsOwnTopicGivesUp() throws Exception {
        String week = "retention.ms=604800000";
        String full = SAME + ";retention.bytes=10";
        String roomy = SAME + ";retention.bytes=100000";
        Map<String, String> settings = Map.of("old", week, "late", week, "crowded", full, "spacious", roomy);
        for (String topic : settings.keySet()) {
            mirrored(topic, "a1 b2 c89", "a1 b2 c89", settings.get(topic), settings.get(topic));
            trim(topic, 2);
        }
        has(failback(work("old")), "left: 0");
        has(failback(work("crowded")), "left: 0");
        has(failback(work("spacious")), "no longer there: spacious-0 from offset 0 to 1");
        east.write(records("late", "d3"));
        String log = failback(work("late"));
        has(log, "never copied: late-0 from offset 3 to 3");
        has(log, "left: 4");
    }

    private static List<String> ranges(String log) {
        assertFalse(log.contains("--discard-uncopied"), log);
        return List.of(log.replaceFirst("(?s).*?  --discard (\\S+).*", "$1").split(",", -1));
    }

    @Test
    void aWaiverEndsAtWhatTheDrillHasPrinted() throws Exception {
        Work work = mirrored("waived", "a1", "a1", "", SAME);
        east.write(records("waived", "b2 c3"));
        work.discards = ranges(failback(work));
        east.write(records("waived", "d4"));
        String log = failback(work);
        has(log, "left: 4");
        work.discards = ranges(log);
        has(failback(work), "left: 0");

        // The new topic has other records at the same offsets.
        east.write(records("waived", "a1 x2 y3 z4"));
        has(failback(work), "left: 4");
    }

    @Test
    void readersWorkSideBySideReportProgressAndGoOnAfterAnError() throws Exception {
        List<TopicPartition> partitions = Records.partitions(Map.of("unread", 2));
        Readers<Integer> readers = new Readers<>(east.side, west.side, Duration.ofMillis(10));
        Phaser both = new Phaser(2);
        CompletableFuture<String> progress = new CompletableFuture<>();
        PrintStream console = System.out;
        System.setOut(new PrintStream(new ByteArrayOutputStream(), true, UTF_8) {
            @Override
            public void println(String line) {
                progress.complete(line);
            }
        });
        try {
            assertThrows(
                    ExecutionException.class,
                    () -> readers.read(partitions, (partition, originals, copies) -> {
                        both.arriveAndAwaitAdvance();
                        if (partition.partition() == 0) return 1;
                        throw new TimeoutException(progress.join());
                    }));
        } finally {
            System.setOut(console);
        }
        has(progress.get(), "Compared 1 of 2 partitions");
        assertEquals(
                Map.of(partitions.get(0), 1, partitions.get(1), 2),
                readers.read(partitions, (partition, originals, copies) -> 2));
    }

    @Test
    void aFailoverAfterALossHasNoClientOfTheSource() throws Exception {
        Work work = mirrored("lost", "a1 b2", "b2", "", "");
        work.isSourceLost = true;
        state = "STOPPED";
        for (String step : List.of("drill", "stop", "promote")) {
            work.step = step;
            // Without `source.bootstrap.servers`, no such client can be made, and a step that tries never ends.
            Steps.run(work, west.client, 0);
        }
        assertTrue(west.side.fencedAt("lost").isPresent());
    }
}
