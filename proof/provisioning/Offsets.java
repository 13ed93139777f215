import java.io.FileInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Creates a topic, and lets many groups commit an offset in each partition. Arguments: the client's file, groups, partitions. */
public class Offsets {
    private static final int AT_ONCE = 100;

    public static void main(String[] args) throws Exception {
        Properties client = new Properties();
        client.load(new FileInputStream(args[0]));
        int groups = Integer.parseInt(args[1]);
        int partitions = Integer.parseInt(args[2]);
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int number = 0; number < partitions; number++)
            offsets.put(new TopicPartition("shop", number), new OffsetAndMetadata(0));
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic("shop", partitions, (short) 1))).all().get();
            // Kafka refuses offsets for a topic that the broker has not heard of yet.
            while (!admin.listTopics().names().get().contains("shop")) Thread.sleep(100);
            List<KafkaFuture<Void>> answers = new ArrayList<>();
            for (int group = 0; group < groups; group++) {
                answers.add(admin.alterConsumerGroupOffsets("group-" + group, offsets).all());
                if (group >= AT_ONCE) answers.get(group - AT_ONCE).get();
            }
            for (KafkaFuture<Void> answer : answers) answer.get();
        }
    }
}
