import java.io.FileInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates a topic with a large and a small partition, prints `ready`, and writes with acks=all while another program moves
 * them. It fails if a write times out, if an ISR loses a replica, or if the throttle lets the large partition arrive.
 * Arguments: the client's file, the topic, `brokers` or `disks`, and the replicas of both partitions, such as `1,2`.
 */
public class Writes {
    private static final int LARGE = 0;
    private static final int SMALL = 1;

    private static Admin admin;
    private static KafkaProducer<byte[], byte[]> producer;
    private static String topic;
    private static final Map<Integer, List<Integer>> inSync = new HashMap<>();
    private static long slowest;
    private static int writes;
    /** The size of the large partition on broker 3, and when it last grew. */
    private static long copied;

    private static long grewAt;

    public static void main(String[] args) throws Exception {
        Properties client = new Properties();
        try (FileInputStream text = new FileInputStream(args[0])) {
            client.load(text);
        }
        topic = args[1];
        admin = Admin.create(client);
        // A replica leaves the ISR after 30 s, so a write that waits for that times out.
        client.putAll(Map.of("acks", "all", "linger.ms", "0", "request.timeout.ms", "25000", "delivery.timeout.ms", "25000"));
        producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
        while (admin.describeCluster().nodes().get().size() < 3) Thread.sleep(100);
        admin.createTopics(List.of(new NewTopic(topic, Map.of(LARGE, ids(args[3]), SMALL, ids(args[4]))))).all().get();
        for (int record = 0; record < 200; record++) producer.send(new ProducerRecord<>(topic, LARGE, null, new byte[100_000])).get();
        System.out.println("ready");
        if (args[2].equals("disks")) {
            writeUntil(Writes::isCopiedToDisk);
            write(50);
            if (!isCopiedToDisk()) throw new AssertionError("the throttle of disks has let the large partition arrive");
        } else {
            writeUntil(() -> isSaturated() && !moves(SMALL) && !ids(info(SMALL).replicas()).equals(ids(args[4])));
            write(20);
            for (int changes = 0; changes < 2; changes++) {
                changeLeader();
                write(15);
            }
            if (!moves(LARGE)) throw new AssertionError("the throttle has let the large partition arrive");
        }
        System.out.println("the slowest of " + writes + " writes took " + slowest + " ms");
        System.exit(0);
    }

    private static List<Integer> ids(String text) {
        return List.of(text.split(",")).stream().map(Integer::valueOf).toList();
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    private static TopicPartitionInfo info(int partition) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(partition);
    }

    private static boolean moves(int partition) throws Exception {
        return admin.listPartitionReassignments().reassignments().get().containsKey(new TopicPartition(topic, partition));
    }

    /** True if the large partition has just used up the quotas on its way to broker 3. They stay used up for a minute. */
    private static boolean isSaturated() throws Exception {
        for (var disk : admin.describeLogDirs(List.of(3)).allDescriptions().get().get(3).values()) {
            var replica = disk.replicaInfos().get(new TopicPartition(topic, LARGE));
            if (replica == null || replica.size() <= copied) continue;
            copied = replica.size();
            grewAt = System.nanoTime();
        }
        return copied > 0 && System.nanoTime() - grewAt < TimeUnit.SECONDS.toNanos(15);
    }

    private static boolean isCopiedToDisk() throws Exception {
        return admin.describeLogDirs(List.of(1, 2, 3)).allDescriptions().get().values().stream()
                .flatMap(disks -> disks.values().stream())
                .map(disk -> disk.replicaInfos().get(new TopicPartition(topic, LARGE)))
                .anyMatch(replica -> replica != null && replica.isFuture());
    }

    /** Starts a new leader epoch of the small partition, as the restart of a broker does. */
    private static void changeLeader() throws Exception {
        TopicPartition small = new TopicPartition(topic, SMALL);
        List<Integer> replicas = new ArrayList<>(ids(info(SMALL).replicas()));
        Collections.rotate(replicas, 1);
        admin.alterPartitionReassignments(Map.of(small, Optional.of(new NewPartitionReassignment(replicas)))).all().get();
        admin.electLeaders(ElectionType.PREFERRED, Set.of(small)).all().get();
    }

    private static void writeUntil(Callable<Boolean> isDone) throws Exception {
        for (int left = 2000; !isDone.call(); write(1)) if (--left == 0) throw new AssertionError("nothing has moved");
    }

    private static void write(int count) throws Exception {
        for (int left = count; left > 0; left--) {
            for (int partition : List.of(LARGE, SMALL)) {
                long begin = System.nanoTime();
                producer.send(new ProducerRecord<>(topic, partition, null, new byte[100])).get();
                slowest = Math.max(slowest, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
                writes++;
                checkIsr(info(partition));
            }
            Thread.sleep(100);
        }
    }

    /** Any broker may answer, also one that has not seen the latest member yet. So only a second answer counts as a loss. */
    private static void checkIsr(TopicPartitionInfo info) throws Exception {
        if (hasLost(info)) {
            Thread.sleep(3000);
            TopicPartitionInfo later = info(info.partition());
            if (hasLost(later)) throw new AssertionError("the ISR has shrunk from " + inSync.get(info.partition()) + ": " + later);
        } else {
            inSync.put(info.partition(), ids(info.isr()));
        }
    }

    private static boolean hasLost(TopicPartitionInfo info) {
        return inSync.getOrDefault(info.partition(), List.of()).stream()
                .anyMatch(id -> ids(info.replicas()).contains(id) && !ids(info.isr()).contains(id));
    }
}
