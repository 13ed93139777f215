package dev.cpgen.mirror;

import dev.cpgen.common.Trouble;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Checks that emptied topics can be created again, and that they then take each record of the other platform, unchanged. */
final class Refill {
    /** The topics that the brokers would not create. */
    final List<String> reasons = new ArrayList<>();

    private final Map<String, Acceptance> topics = new HashMap<>();

    Refill(Work work, Side source, Side target, Set<String> names)
            throws ExecutionException, InterruptedException, IOException {
        // The topics still exist, so the dry run needs other names.
        Map<String, String> real = new HashMap<>();
        List<NewTopic> trials = new ArrayList<>();
        for (NewTopic topic : new Recreation(target, work).preview(names)) {
            String alias = Names.definitionsTopic(work.name) + "-trial-" + trials.size();
            real.put(alias, topic.name());
            trials.add(new NewTopic(alias, topic.numPartitions(), topic.replicationFactor()).configs(topic.configs()));
        }
        Creation creation = new Creation(
                target.admin()::createTopics, trials, (alias, property) -> work.isListed(real.get(alias), property));
        Map<String, Retention> sources = source.retention(names);
        long largestRequest = new Connectors(work).largestRequest();
        for (NewTopic trial : trials) {
            String name = real.get(trial.name());
            Config config = creation.configs.get(trial.name());
            if (config == null) {
                String why = Trouble.advice(creation.errors.get(trial.name()));
                reasons.add("topic " + name + " cannot be created again: " + why);
                continue;
            }
            // An empty copy takes the cleanup policy of its source.
            Retention policy = work.isListed(name, Retention.POLICY) ? new Retention(config) : sources.get(name);
            topics.put(name, new Acceptance(Limits.of(config), policy.compacts(), largestRequest));
        }
    }

    Inspection inspect(String topic, Log log) {
        return new Inspection(topics.get(topic), log);
    }

    /** A log of the other platform that checks what a comparison reads, so that no record is read twice. Reads must skip none. */
    static final class Inspection implements Log {
        private final Acceptance acceptance;
        private final Log log;
        private Supplier<ConsumerRecord<byte[], byte[]>> latest;
        private long next;
        private Optional<String> refusal = Optional.empty();

        Inspection(Acceptance acceptance, Log log) {
            this.acceptance = acceptance;
            this.log = log;
        }

        @Override
        public long start() {
            return log.start();
        }

        @Override
        public Supplier<ConsumerRecord<byte[], byte[]>> read(long from) {
            var reader = log.read(from);
            latest = () -> {
                var record = reader.get();
                if (record == null || record.offset() < next || refusal.isPresent()) return record;
                next = record.offset() + 1;
                refusal = acceptance.stamps
                        ? Optional.of("would get another timestamp, because the copy has LogAppendTime")
                        : acceptance.refusal(record, System.currentTimeMillis());
                return record;
            };
            return latest;
        }

        /** Reads the rest, and returns the first record that the copy would not take. */
        Optional<String> finish() {
            var reader = latest == null ? read(0) : latest;
            boolean hasMore = true;
            while (hasMore && refusal.isEmpty()) hasMore = reader.get() != null;
            return refusal.map(why -> "at offset " + (next - 1) + " " + why);
        }
    }
}
