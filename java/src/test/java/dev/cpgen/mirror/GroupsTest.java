package dev.cpgen.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.monitor.NewerGroups;
import dev.cpgen.operations.Check;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Failover and failback know every kind of group. The clients are real. */
class GroupsTest extends TwoClusters {
    private static final String SAME = "retention.ms=-1;max.message.bytes=5000000";
    private static final CloseOptions LEAVE =
            CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP);

    @TempDir
    Path folder;

    private static KafkaShareConsumer<String, String> share(Broker broker, String group, String topic) {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.address, "group.id", group);
        var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private KafkaStreams streams(Broker broker, String group, String topic, BlockingQueue<String> seen) {
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "bootstrap.servers",
                broker.address,
                "application.id",
                group,
                "group.protocol",
                "streams",
                "state.dir",
                folder.toString()));
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String())).foreach((key, value) -> seen.add(value));
        KafkaStreams application = new KafkaStreams(builder.build(), settings);
        application.start();
        return application;
    }

    private static void startShareGroup(String group, TopicPartition partition, long offset)
            throws InterruptedException {
        Check.await(() -> {
            NewerGroups.setShareOffsets(east.admin, group, Map.of(partition, offset));
            return List.of();
        });
    }

    @Test
    void eachKindOfGroupGoesOnWhereItWas() throws Exception {
        TopicPartition partition = new TopicPartition("kinds", 0);
        east.create("kinds", 1);
        east.write(records("kinds", "a1 b2"));
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        KafkaStreams application = streams(east, "app", "kinds", seen);
        assertEquals(List.of("a1", "b2"), List.of(seen.take(), seen.take()));
        application.close(LEAVE);
        east.write(records("kinds", "c3 d4"));
        startShareGroup("queue", partition, 1);
        east.commit("connect-mail", partition, 3);
        // The copy has other offsets, and duplicates.
        west.create("kinds", 1, SAME);
        west.write(records("kinds", "x0 a1 b2 c3 c3 d4"));
        sync("kinds", "kinds", 3, 5);

        Work work = work("kinds");
        state = "RUNNING";
        Check.await(new Drill(work, east.side, west.side)::objections);
        state = "STOPPED";
        Failover failover = new Failover(work, east.side, west.side, QUIET);
        failover.catchUp();
        failover.promote();

        assertEquals(
                Map.of(
                        "app",
                        Map.of(partition, 3L),
                        "queue",
                        Map.of(partition, 2L),
                        "connect-mail",
                        Map.of(partition, 5L)),
                new Groups(west.side, group -> true, Set.of("kinds")).offsets);
        try (var consumer = share(west, "queue", "kinds")) {
            List<String> values = new ArrayList<>();
            while (values.isEmpty()) consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            assertEquals("b2", values.get(0));
        }
        application = streams(west, "app", "kinds", seen);
        assertEquals("c3", seen.take());
        application.close(LEAVE);
    }

    @Test
    void theDrillFailsIfTheCopyCannotHaveAShareGroup() throws Exception {
        Work work = mirrored("unfit", "a1", "a1", "", SAME);
        startShareGroup("unfit-queue", new TopicPartition("unfit", 0), 0);
        state = "RUNNING";
        try (Broker old = new Broker(folder)) {
            var off = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
            old.admin
                    .updateFeatures(Map.of("share.version", off), new UpdateFeaturesOptions())
                    .all()
                    .get();
            Drill drill = new Drill(work, east.side, old.side);
            Check isNamed = () -> drill.objections().toString().contains("share group unfit-queue cannot get offsets")
                    ? List.of()
                    : List.of("the broker still has the feature");
            assertEquals(List.of(), Check.await(isNamed, Duration.ofMinutes(1)));
        }
    }

    /** Polls until the group has members, and expects that failback then deletes nothing. */
    private static void holdsUpFailback(Work work, String group, Runnable poll) throws Exception {
        Check.await(() -> {
            poll.run();
            List<String> active = new Groups(east.side, group::equals, Set.of(work.name)).consumers("east");
            return active.isEmpty() ? List.of(group + " joins") : List.of();
        });
        state = "STOPPED";
        work.groups.included = List.of("billing");
        work.discardsUncopied = true;
        Refusal refusal = assertThrows(Refusal.class, new Failback(work, west.side, east.side, QUIET)::empty);
        assertTrue(refusal.getMessage().startsWith("Nothing was deleted"), refusal.getMessage());
    }

    @Test
    void aSinkWithoutOffsetsHoldsUpFailback() throws Exception {
        Work work = mirrored("sunk", "a1", "a1", "", SAME);
        Map<String, Object> settings =
                Map.of("bootstrap.servers", east.address, "group.id", "connect-sunk", "enable.auto.commit", false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("sunk"));
            holdsUpFailback(work, "connect-sunk", () -> consumer.poll(Duration.ofSeconds(1)));
        }
    }

    @Test
    void aShareGroupHoldsUpFailback() throws Exception {
        Work work = mirrored("shared", "a1", "a1", "", SAME);
        try (var consumer = share(east, "sharing", "shared")) {
            holdsUpFailback(work, "sharing", () -> consumer.poll(Duration.ofSeconds(1)));
        }
    }

    @Test
    void aStreamsGroupHoldsUpFailback() throws Exception {
        Work work = mirrored("streamed", "a1", "a1", "", SAME);
        try (KafkaStreams application = streams(east, "streaming", "streamed", new LinkedBlockingQueue<>())) {
            holdsUpFailback(
                    work, "streaming", () -> assertTrue(!application.state().hasCompletedShutdown()));
        }
    }
}
