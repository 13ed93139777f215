package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cpgen.common.Refusal;
import dev.cpgen.operations.Check;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * `BusyPlatform SEED EAST-CLASS-PATH WEST-CLASS-PATH` fails over and back twice, with drawn topics and a producer that stops
 * only where a failover asks for it. proof/mirror runs it.
 */
public final class BusyPlatform {
    private static final String GROUP = "billing";

    private final Random random;
    private final List<Drawn> topics = new ArrayList<>();
    private volatile boolean isWriting;
    private FutureTask<?> writer;
    private boolean hadMore;

    private BusyPlatform(long seed) {
        random = new Random(seed);
        for (int number = 0; number < 15; number++) topics.add(new Drawn(number, random));
    }

    public static void main(String[] args) {
        Site.exitAfter(() ->
                new BusyPlatform(Long.parseLong(args[0])).run(new Site("east", args[1]), new Site("west", args[2])));
    }

    private Void run(Site east, Site west) throws Exception {
        for (Drawn topic : topics) create(east, topic.partition.topic(), topic.config);
        writeLargeRecord(east);
        startWriting(east);
        west.mirror.create(east.address, "RUNNING");
        east.mirror.create(west.address, "STOPPED");
        stall(east, west);
        for (int round = 0; round < 4; round++) {
            Site from = round % 2 == 0 ? east : west;
            Site to = round % 2 == 0 ? west : east;
            failOver(from, to);
            startWriting(to);
            failBack(from, to);
        }
        System.out.println("seen: the former source had records that the other had given up: " + hadMore);
        return null;
    }

    private static void create(Site site, String topic, Map<String, String> config) throws Exception {
        site.side
                .admin()
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(config)))
                .all()
                .get();
        Check.await(() -> site.side.records().topics().containsKey(topic) ? List.of() : List.of(topic));
        site.side.records().ends(List.of(new TopicPartition(topic, 0)));
    }

    private static KafkaProducer<byte[], byte[]> producer(Site site, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", site.address, "max.request.size", 8 << 20));
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static void set(Site site, String topic, String property, String value) throws Exception {
        Copies.alter(site.side.admin(), Map.of(topic, Map.of(property, value)));
        Check.await(() -> site.side
                        .configs(Set.of(topic))
                        .get(topic)
                        .get(property)
                        .value()
                        .equals(value)
                ? List.of()
                : List.of(property));
        // The log gets the change after the broker shows it.
        Thread.sleep(1000);
    }

    /** The first topic holds a record from before its limit was lowered. */
    private void writeLargeRecord(Site site) throws Exception {
        Drawn topic = topics.get(0);
        set(site, topic.partition.topic(), Retention.RECORD_SIZE, "4000000");
        try (var producer = producer(site, Map.of())) {
            var record = topic.draw(0, 3_000_000, random);
            topic.committed(record, producer.send(record).get().timestamp());
        }
        set(site, topic.partition.topic(), Retention.RECORD_SIZE, "500000");
    }

    /** A compacted topic with a record without a key fails the task. The drill names it, and a restart goes on. */
    private static void stall(Site source, Site target) throws Exception {
        create(source, "keyless", Map.of("cleanup.policy", "delete"));
        Check.await(() -> target.side.records().topics().containsKey("keyless") ? List.of() : List.of("keyless"));
        try (var producer = producer(source, Map.of())) {
            producer.send(new ProducerRecord<>("keyless", new byte[1], new byte[1]))
                    .get();
            Check.await(() -> target.side
                            .records()
                            .ends(List.of(new TopicPartition("keyless", 0)))
                            .containsValue(1L)
                    ? List.of()
                    : List.of("its first record"));
            target.mirror.steer("stop");
            Work work = target.mirror.work("drill");
            Check.await(() -> new Connectors(work).notIn("STOPPED"));
            producer.send(new ProducerRecord<>("keyless", new byte[1])).get();
            for (Site site : List.of(source, target)) set(site, "keyless", Retention.POLICY, "compact");
            target.mirror.steer("resume");
            Drill drill = new Drill(work, source.side, target.side);
            String expected = "the record of keyless-0 at offset 1 has no key, and the copy is compacted";
            Steps.refuse(
                    Check.await(
                            () -> drill.objections().contains(expected) ? List.of() : List.of(expected),
                            Duration.ofMinutes(3)),
                    "The drill does not name it");
            System.out.println("seen: " + expected);
            for (Site site : List.of(source, target)) set(site, "keyless", Retention.POLICY, "delete");
            target.mirror.send(
                    "POST", "/" + work.connectors.get(0) + "/restart?includeTasks=true&onlyFailed=true", null);
        }
    }

    private void startWriting(Site site) {
        isWriting = true;
        Random own = new Random(random.nextLong());
        writer = new FutureTask<>(() -> write(site, own));
        new Thread(writer).start();
    }

    /** Writes to all topics, aborts every fourth transaction, and commits as a consumer without lag would. */
    private Void write(Site site, Random own) throws Exception {
        try (var plain = producer(site, Map.of());
                var atomic = producer(site, Map.of("transactional.id", "shop", "compression.type", "lz4"))) {
            atomic.initTransactions();
            while (isWriting) {
                boolean aborts = own.nextInt(4) == 0;
                record Sent(Drawn topic, ProducerRecord<byte[], byte[]> record, Future<RecordMetadata> answer) {}
                List<Sent> sent = new ArrayList<>();
                atomic.beginTransaction();
                for (Drawn topic : topics)
                    for (int at = 0; at < 10; at++) {
                        var record = topic.draw(topic.count() + at, 0, own);
                        sent.add(new Sent(topic, record, (topic.isTransactional ? atomic : plain).send(record)));
                    }
                atomic.flush();
                if (aborts) atomic.abortTransaction();
                else atomic.commitTransaction();
                Map<TopicPartition, OffsetAndMetadata> read = new HashMap<>();
                for (Sent one : sent) {
                    if (aborts && one.topic.isTransactional) continue;
                    one.topic.committed(one.record, one.answer.get().timestamp());
                    read.put(
                            one.topic.partition,
                            new OffsetAndMetadata(one.answer.get().offset() + 1));
                }
                commit(site, read);
                Thread.sleep(300);
            }
        }
        return null;
    }

    private static void commit(Site site, Map<TopicPartition, OffsetAndMetadata> offsets) throws InterruptedException {
        Check.await(() -> {
            site.side.admin().alterConsumerGroupOffsets(GROUP, offsets).all().get();
            return List.of();
        });
    }

    private void failOver(Site from, Site to) throws Exception {
        new Drill(to.mirror.work("drill"), from.side, to.side).run();
        isWriting = false;
        writer.get();
        Map<Drawn, Integer> next = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
        for (Drawn topic : topics) {
            var offsets = topic.verify(from.side.records());
            int id = offsets.ceilingKey(topic.count() - 1 - random.nextInt(10));
            next.put(topic, id);
            commits.put(topic.partition, new OffsetAndMetadata(offsets.get(id)));
            if (topic.compacts() || topic.equals(topics.get(0)) || random.nextBoolean()) continue;
            var cut = offsets.ceilingEntry(Math.max(topic.trimmed, id - 20 - random.nextInt(300)));
            topic.trimmed = cut.getKey();
            from.side
                    .admin()
                    .deleteRecords(Map.of(topic.partition, RecordsToDelete.beforeOffset(cut.getValue())))
                    .all()
                    .get();
        }
        commit(from, commits);
        Set<String> names =
                topics.stream().map(topic -> topic.partition.topic()).collect(Collectors.toSet());
        var limits = Copies.each(from.side.configs(names), Limits::of);

        to.takeOver(from);
        var restored = Copies.each(to.side.configs(names), Limits::of);
        Map<TopicPartition, Long> committed =
                to.side.offsets(Set.of(GROUP), names).get(GROUP);
        for (Drawn topic : topics) {
            var wanted = topic.verify(to.side.records()).ceilingEntry(next.get(topic));
            long offset = committed.get(topic.partition);
            // The cleaner of the copy may have taken the next record, and a group then repeats some.
            boolean fits = wanted == null
                    || offset == wanted.getValue()
                    || (offset < wanted.getValue() && !wanted.getKey().equals(next.get(topic)));
            topic.ensure(fits, "has its group at " + offset + " instead of " + wanted);
            String name = topic.partition.topic();
            for (String property : List.of(Limits.TYPE, Limits.BEFORE, Limits.AFTER, Retention.RECORD_SIZE))
                topic.ensure(
                        limits.get(name).get(property).equals(restored.get(name).get(property)),
                        "has another " + property);
        }
        System.out.println("seen: " + to.name + " has all records and offsets");
    }

    private void failBack(Site former, Site successor) throws Exception {
        // Meanwhile the successor deletes segments and compacts.
        Thread.sleep(20_000);
        Work work = former.mirror.work("empty");
        new Failback(work, successor.side, former.side, Site.QUIET).drill();
        System.out.println("seen: " + former.name + " needs no waiver");
        for (Drawn topic : topics)
            hadMore |=
                    !topic.compacts() && topic.firstId(former.side.records()) < topic.firstId(successor.side.records());

        Drawn topic = topics.get(random.nextInt(topics.size()));
        long first = former.side.highWatermarks(List.of(topic.partition)).get(topic.partition);
        try (var forgotten = producer(former, Map.of())) {
            for (int at = 0; at < 5; at++)
                forgotten.send(topic.draw(0, 10, random)).get();
        }
        List<String> waivers = refusedWaivers(new Failback(work, successor.side, former.side, Site.QUIET));
        String range = topic.partition.topic() + "/0/" + first + "-" + (first + 4) + "/";
        topic.ensure(
                waivers.size() == 1 && waivers.get(0).startsWith(range), "has " + waivers + " instead of " + range);
        System.out.println("seen: five records stop it");
        work.discards = waivers;
        new Failback(work, successor.side, former.side, Site.QUIET).empty();
        former.mirror.steer("resume");
    }

    /** Returns the ranges for which the stage `empty` asks. */
    private static List<String> refusedWaivers(Failback failback) throws InterruptedException {
        PrintStream console = System.out;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setOut(new PrintStream(log, true, UTF_8));
        try {
            failback.empty();
            return List.of();
        } catch (Refusal refusal) {
            return log.toString(UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("  --discard "))
                    .flatMap(line -> List.of(line.substring(12).split(",", -1)).stream())
                    .toList();
        } finally {
            System.setOut(console);
            console.print(log.toString(UTF_8));
        }
    }
}
