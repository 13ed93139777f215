package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A topic of one partition with drawn properties, and all that was committed to it. It judges without the code under test. */
final class Drawn {
    private static final long MILLIS = 45_000;
    private static final long BYTES = 1_200_000;
    private static final List<Map<String, String>> SHAPES = List.of(
            Map.of("retention.ms", "-1"),
            Map.of("retention.ms", "" + MILLIS, "segment.ms", "7000"),
            Map.of("retention.ms", "-1", "retention.bytes", "" + BYTES, "segment.bytes", "300000"),
            Map.of("cleanup.policy", "compact", "segment.ms", "5000", "min.cleanable.dirty.ratio", "0.01"),
            Map.of("cleanup.policy", "compact,delete", "retention.ms", "" + MILLIS, "segment.ms", "5000"));
    /** Values for the properties of the table that Kafka 3.9 has, beside those of the shapes. */
    private static final Map<String, List<String>> VALUES = Map.of(
            "compression.type", List.of("lz4", "gzip", "uncompressed"),
            "delete.retention.ms", List.of("3600000"),
            "min.compaction.lag.ms", List.of("2000"),
            "max.compaction.lag.ms", List.of("10000"),
            "message.downconversion.enable", List.of("false"),
            "message.timestamp.type", List.of("LogAppendTime"),
            "message.timestamp.before.max.ms", List.of("40000"),
            "message.timestamp.after.max.ms", List.of("40000"),
            "message.timestamp.difference.max.ms", List.of("40000"),
            "index.interval.bytes", List.of("100"));

    /** A committed record. Its position in the list is in its header `id`. */
    private record Entry(String key, int value, int size, long timestamp) {}

    final TopicPartition partition;
    final Map<String, String> config = new TreeMap<>();
    final boolean isTransactional;
    /** The ids before this one were given to `DeleteRecords`. */
    int trimmed;

    private final List<Entry> entries = new ArrayList<>();

    Drawn(int number, Random random) {
        partition = new TopicPartition("drawn-" + number, 0);
        config.putAll(SHAPES.get(number % SHAPES.size()));
        // The first topic of each shape has no further property, and of the next ones each has one for sure.
        List<String> names = TopicRules.ROWS.stream()
                .map(row -> row[0])
                .filter(VALUES::containsKey)
                .toList();
        for (String name : names) {
            int position = number - SHAPES.size();
            if (position >= 0 && (position == names.indexOf(name) || random.nextInt(4) == 0))
                config.put(
                        name,
                        VALUES.get(name).get(random.nextInt(VALUES.get(name).size())));
        }
        isTransactional = random.nextInt(3) == 0;
    }

    boolean compacts() {
        return config.getOrDefault("cleanup.policy", "").contains("compact");
    }

    int count() {
        return entries.size();
    }

    /** Returns a record that the source takes. One of size 0 gets a usual size. */
    ProducerRecord<byte[], byte[]> draw(int id, int size, Random random) {
        long time = System.currentTimeMillis() - random.nextInt(3000);
        boolean hasLimits = config.keySet().stream().anyMatch(name -> name.endsWith(".max.ms"));
        if (!hasLimits && !config.containsKey("segment.ms"))
            time += List.of(
                            0L,
                            -Duration.ofDays(90).toMillis(),
                            Duration.ofHours(2).toMillis())
                    .get(random.nextInt(3));
        byte[] value = new byte[size > 0 ? size : config.containsKey("retention.bytes") ? 4000 : random.nextInt(200)];
        random.nextBytes(value);
        byte[] key = ("key " + random.nextInt(400)).getBytes(UTF_8);
        var record = new ProducerRecord<>(
                partition.topic(), 0, time, key, size == 0 && random.nextInt(8) == 0 ? null : value);
        record.headers().add("id", Integer.toString(id).getBytes(UTF_8)).add("empty", null);
        return record;
    }

    void committed(ProducerRecord<byte[], byte[]> record, long timestamp) {
        entries.add(entry(record.key(), record.value(), timestamp));
    }

    private static Entry entry(byte[] key, byte[] value, long timestamp) {
        return new Entry(new String(key, UTF_8), Arrays.hashCode(value), value == null ? -1 : value.length, timestamp);
    }

    private static int id(ConsumerRecord<byte[], byte[]> record) {
        return Integer.parseInt(new String(record.headers().toArray()[0].value(), UTF_8));
    }

    int firstId(Records cluster) {
        var first = cluster.first(Map.of(partition, 0L)).get(partition);
        return first == null ? Integer.MAX_VALUE : id(first);
    }

    /** Checks what a cluster has, and returns the first offset of each id. */
    NavigableMap<Integer, Long> verify(Records cluster) {
        TreeMap<Integer, Long> offsets = new TreeMap<>();
        Map<String, Integer> lastFound = new HashMap<>();
        var reader = cluster.reader(partition, 0);
        for (ConsumerRecord<byte[], byte[]> record = reader.get(); record != null; record = reader.get()) {
            var headers = record.headers().toArray();
            int id = id(record);
            Entry found = entry(record.key(), record.value(), record.timestamp());
            ensure(id < entries.size() && found.equals(entries.get(id)), "has " + found + " as record " + id);
            ensure(
                    headers.length == 2 && headers[1].key().equals("empty") && headers[1].value() == null,
                    "has other headers");
            ensure(
                    offsets.isEmpty() || id > offsets.lastKey() || offsets.containsKey(id),
                    "has record " + id + " too late");
            offsets.putIfAbsent(id, record.offset());
            lastFound.put(found.key, id);
        }
        long oldest = config.containsValue("" + MILLIS) ? System.currentTimeMillis() - MILLIS : Long.MIN_VALUE;
        // Aborted records and markers take room too.
        long room = config.containsKey("retention.bytes") ? BYTES / 2 : Long.MAX_VALUE;
        Map<String, Integer> newer = new HashMap<>();
        for (int id = entries.size() - 1; id >= trimmed && room > 0; id--) {
            Entry entry = entries.get(id);
            room -= entry.size + 200;
            if ((newer.putIfAbsent(entry.key, id) != null && compacts()) || entry.timestamp < oldest) continue;
            boolean isCleaned = compacts() && entry.size < 0 && !lastFound.containsKey(entry.key);
            ensure(offsets.containsKey(id) || isCleaned, "lacks record " + id);
        }
        return offsets;
    }

    void ensure(boolean holds, String otherwise) {
        if (!holds) throw new AssertionError(partition + " with " + config + " " + otherwise);
    }
}
