package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

/** Tells "expired" from "never copied", with logs in memory. */
class ComparisonTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final long NOW = 1000;

    private static final class Memory implements Log {
        final TreeMap<Long, ConsumerRecord<byte[], byte[]>> records = new TreeMap<>();
        TimestampType type = TimestampType.CREATE_TIME;
        long start;
        long end;
        /** Runs before each record is read. */
        Runnable meanwhile = () -> {};

        /** Each word is a key, a timestamp, and `!` for a tombstone. `_` is an offset whose record was deleted. */
        Memory add(String words) {
            for (String word : words.split(" ", -1)) {
                if (word.equals("_")) {
                    if (start == end++) start++;
                    continue;
                }
                long time = Long.parseLong(word.substring(1).replace("!", ""));
                add(word.substring(0, 1).getBytes(UTF_8), word.endsWith("!") ? null : new byte[1], time);
            }
            return this;
        }

        void add(byte[] key, byte[] value, long time) {
            records.put(
                    end,
                    new ConsumerRecord<>(
                            "t", 0, end, time, type, 1, 1, key, value, new RecordHeaders(), Optional.empty()));
            end++;
        }

        void trim(long offset) {
            start = Math.max(start, offset);
            records.headMap(start).clear();
        }

        @Override
        public long start() {
            return start;
        }

        @Override
        public Supplier<ConsumerRecord<byte[], byte[]>> read(long from) {
            long[] next = {from};
            return () -> {
                meanwhile.run();
                var entry = records.ceilingEntry(next[0]);
                if (entry == null) return null;
                next[0] = entry.getKey() + 1;
                return entry.getValue();
            };
        }
    }

    private static List<Gap> gaps(
            Memory own, Memory copy, Syncs.Sync sync, String policy, long millis, boolean isSynced) {
        var retention = new Retention(Map.of(Retention.POLICY, policy, Retention.TIME, Long.toString(millis)));
        var originals = new Originals(PARTITION, own, 0, sync, isSynced, retention, () -> NOW);
        return retention.compacts() ? KeyComparison.gaps(originals, copy, 2) : Comparison.gaps(originals, copy);
    }

    /** Records up to the time 100 have expired. What follows ` + ` was written to the copy after the failover. */
    private static String compare(String policy, String originals, String copies, boolean isSynced) {
        String[] parts = copies.split(" [+] ", -1);
        Memory own = new Memory().add(originals);
        Memory copy = new Memory().add(parts[0]);
        Syncs.Sync sync = new Syncs.Sync(own.end - 1, copy.end - 1);
        if (parts.length > 1) copy.add(parts[1]);
        return text(gaps(own, copy, sync, policy, 899, isSynced));
    }

    private static String text(List<Gap> gaps) {
        return gaps.stream()
                .map(gap -> gap.kind + " " + gap.first + "-" + gap.last)
                .collect(Collectors.joining(", "));
    }

    private static String records(String originals, String copies) {
        return compare("delete", originals, copies, true);
    }

    private static String keys(String originals, String copies) {
        return compare("compact", originals, copies, true);
    }

    @Test
    void aRecordIsNoGapOnlyIfItWasCopiedAndHasExpired() {
        assertEquals("", records("a1 b2 c200", "_ _ c200"));
        assertEquals("", records("a1 b2", "_ _ + c200"));
        assertEquals("TRIMMED 1-1", records("a1 b150 c200", "_ _ c200"));
        assertEquals("UNCOPIED 0-1", records("a1 b2 c200", "c200"));
        assertEquals("UNCOPIED 0-1", records("a1 b2 c200", "_ c200"));
        assertEquals("UNCOPIED 1-2", records("a1 b2 c3", "a1 c3"));
        assertEquals("UNCOPIED 0-1", records("a1 b2", "_ _ _ x3"));
    }

    @Test
    void theSyncOfAnEarlierTopicExcusesNothing() {
        assertEquals("UNCOPIED 0-1", compare("delete", "a1 b2", "_ _ + c200", false));
        assertEquals("UNCOPIED 0-0", compare("compact", "a1", "_ + a200", false));
        assertEquals("", compare("delete", "a1 b2", "a1 b2", false));
    }

    @Test
    void equalRecordsAndUnorderedTimestampsMakeNoGap() {
        assertEquals("", records("a5 b5 a5 b5 a5 c200", "_ _ _ b5 a5 c200"));
        assertEquals("", records("b5 c3", "a9 x1 b5 c3"));
        assertEquals("", records("a9 b5 c3", "_ b5 c3"));
        assertEquals("", records("a1 b2 c3", "a1 b2 a1 b2 c3"));
    }

    @Test
    void aKeyNeedsItsLastRecordOrALaterOne() {
        assertEquals("", keys("a1 b2 a3 c4 d5", "_ b2 a3 _ d5 + c6"));
        assertEquals("", keys("a1 b2 a3!", "_ b2 _"));
        assertEquals("UNCOPIED 2-2", keys("a1 b2 a3! c4", "a1 b2 c4"));
        assertEquals("UNCOPIED 1-4", keys("a1 b2 c3 d4 e5 f6 g7", "a1 c3 d4 f6 g7"));
        assertEquals("CLEANED 1-1", keys("a1 b2 c3", "a1 _ c3"));
        assertEquals("", compare("compact,delete", "a1 b2 c200", "_ _ c200", true));
        assertEquals("TRIMMED 1-1", compare("compact,delete", "a1 b150 c200", "_ _ c200", true));
    }

    @Test
    void aCopyWithTheTimesOfItsBrokerIsAGap() {
        Memory copy = new Memory();
        copy.type = TimestampType.LOG_APPEND_TIME;
        copy.add("a900 b900 c901");
        for (String policy : List.of("delete", "compact,delete"))
            assertEquals(
                    "RESTAMPED 1-2",
                    text(gaps(new Memory().add("a1 b200 c300"), copy, new Syncs.Sync(2, 2), policy, 899, true)));
    }

    @Test
    void segmentsThatExpireUnderTheReaderMakeNoGap() {
        for (int moment = 0; moment < 6; moment++) {
            Memory copy = new Memory().add("a1 b2 c3 d4 e200");
            int[] left = {moment};
            copy.meanwhile = () -> copy.trim(left[0]-- == 0 ? 4 : 0);
            Memory own = new Memory().add("a1 b2 c3 d4 e200");
            assertEquals("", text(gaps(own, copy, new Syncs.Sync(4, 4), "delete", 899, true)), "at " + moment);
        }
    }

    @Test
    void aWaiverCoversOnlyItsOffsetsInItsTopic() {
        Uuid id = new Uuid(1, 2);
        Gap printed = new Gap(PARTITION, Gap.Kind.UNCOPIED).add(5, 0).until(9);
        Waiver waiver = new Waiver(List.of(Waiver.of(printed, id)));
        assertEquals("t/0/5-9/00000002", Waiver.of(printed, id));
        assertTrue(waiver.covers(new Gap(PARTITION, Gap.Kind.UNCOPIED).add(6, 0), id));
        assertFalse(waiver.covers(printed, new Uuid(1, 3)));
        assertFalse(waiver.covers(new Gap(new TopicPartition("t", 1), Gap.Kind.UNCOPIED).add(6, 0), id));
        assertFalse(waiver.covers(printed.until(10), id));
    }

    /** Deletes the leading segments whose records have all expired. */
    private static void expire(Memory log, Random random) {
        for (long border = log.start + 1 + random.nextInt(30); border <= log.end; border += 1 + random.nextInt(30)) {
            if (log.records.headMap(border).values().stream().anyMatch(record -> record.timestamp() > 100)) return;
            log.trim(border);
            if (random.nextInt(6) == 0) return;
        }
    }

    private static void clean(Memory log, long until) {
        Map<Byte, Long> latest = new HashMap<>();
        log.records.headMap(until).forEach((offset, record) -> latest.put(record.key()[0], offset));
        log.records.headMap(until).values().removeIf(record -> latest.get(record.key()[0]) != record.offset());
    }

    /** The logic of the seeded proof: what Kafka and a mirror do by themselves is no gap, and a lost record always is. */
    @Test
    void seededHistoriesHaveAGapExactlyIfARecordIsLost() {
        int losses = 0;
        for (int seed = 0; seed < 5000; seed++) {
            Random random = new Random(seed);
            String policy = List.of("delete", "compact", "compact,delete").get(seed % 3);
            Memory own = new Memory();
            for (int at = 0, count = 1 + random.nextInt(200); at < count; at++) {
                // Markers and aborted records have offsets too.
                if (random.nextInt(8) == 0) own.end += 1 + random.nextInt(3);
                byte[] value = random.nextInt(10) == 0 ? null : new byte[] {(byte) random.nextInt(2)};
                own.add(new byte[] {(byte) random.nextInt(6)}, value, at - at % 4);
            }
            Memory copy = new Memory();
            var all = new ArrayList<>(own.records.values());
            for (var record : all) copy.add(record.key(), record.value(), record.timestamp());
            // A task that crashes copies some records again.
            if (random.nextInt(4) == 0)
                for (var record : all.subList(random.nextInt(all.size()), all.size()))
                    copy.add(record.key(), record.value(), record.timestamp());
            boolean loses = random.nextBoolean();
            long lost = own.end;
            if (loses) {
                losses++;
                own.add(new byte[] {99}, new byte[1], 500);
                own.add(new byte[] {98}, new byte[1], 500);
                copy.add(new byte[] {98}, new byte[1], 500);
            }
            Syncs.Sync sync = new Syncs.Sync(own.end - 1, copy.end - 1);
            for (int at = random.nextInt(20); at > 0; at--) copy.add(new byte[] {(byte) (at % 4)}, new byte[2], 600);
            for (Memory log : List.of(own, copy)) {
                if (policy.contains("compact")) clean(log, random.nextInt((int) log.end + 1));
                if (policy.contains("delete")) expire(log, random);
            }
            List<Gap> gaps = gaps(own, copy, sync, policy, 899, true);
            String story = "seed " + seed + ": " + text(gaps);
            if (loses) assertTrue(gaps.stream().anyMatch(gap -> gap.first <= lost && lost <= gap.last), story);
            else assertEquals(List.of(), gaps, story);
        }
        assertTrue(losses > 2000 && losses < 3000);
    }
}
