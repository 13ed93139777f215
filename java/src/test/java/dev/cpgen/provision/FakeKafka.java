package dev.cpgen.provision;

import dev.cpgen.provision.journal.Log;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Topics, ACLs, moves and the record of a cluster, in memory. Any write can be the last one of its process. */
final class FakeKafka {
    /** Ends a process as SIGKILL does: nothing catches it. */
    static final class Killed extends Error {}

    private static final Map<String, String> DEFAULTS = Map.of("retention.ms", "604800000", "cleanup.policy", "delete");

    private static final List<Node> NODES = List.of(new Node(1, "", 0), new Node(2, "", 0));
    /** Every topic has this one partition. */
    private static final TopicPartitionInfo PARTITION =
            new TopicPartitionInfo(0, NODES.get(0), NODES.subList(0, 1), NODES.subList(0, 1));

    final Map<String, Map<String, String>> topics = new TreeMap<>();
    final Set<AclBinding> acls = new HashSet<>();
    /** The dynamic properties of each broker. */
    final Map<String, Map<String, String>> brokers = Map.of("1", new HashMap<>(), "2", new HashMap<>());

    final Set<TopicPartition> moving = new HashSet<>();
    final List<String> deleted = new ArrayList<>();
    final List<String[]> records = new ArrayList<>();
    /** The number of writes before a kill. Negative: no kill. */
    int writesLeft = -1;
    /** As Confluent Cloud, it then names principals only if the filter does. */
    boolean hidesPrincipals;

    boolean ignoresAclDeletion;
    private final Map<String, Uuid> ids = new HashMap<>();
    private int created;

    void create(String name, Map<String, String> config) {
        topics.put(name, new HashMap<>(config));
        ids.put(name, new Uuid(1, ++created));
    }

    private <T> KafkaFuture<T> write(Runnable change) {
        if (writesLeft-- == 0) throw new Killed();
        change.run();
        return KafkaFuture.completedFuture(null);
    }

    /** Returns a new reader and writer of the record. */
    Log log() {
        return new Log() {
            private int position;

            @Override
            public void read(Log.Reader reader) {
                for (; position < records.size(); position++) {
                    String[] record = records.get(position);
                    if (record != null) reader.accept(position, record[0], record[1]);
                }
            }

            @Override
            public void append(Map<String, String> more, Log.Reader reader) {
                each(more.keySet(), key -> write(() -> records.add(new String[] {key, more.get(key)})));
                read(reader);
            }

            @Override
            public boolean isDurable() {
                return true;
            }

            @Override
            public void close() {}
        };
    }

    /** Keeps only the last record of each key. */
    void compact() {
        Set<String> keys = new HashSet<>();
        for (int at = records.size() - 1; at >= 0; at--)
            if (records.get(at) != null && !keys.add(records.get(at)[0])) records.set(at, null);
    }

    Admin admin() {
        return (Admin) java.lang.reflect.Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, args) -> {
                    if (method.getName().equals("describeCluster"))
                        return make(DescribeClusterResult.class, KafkaFuture.completedFuture(NODES), null, null, null);
                    Object answer = answer(method.getName(), args == null ? null : args[0]);
                    boolean hasIds = Set.of("deleteTopics", "describeTopics").contains(method.getName());
                    return hasIds ? make(method.getReturnType(), null, answer) : make(method.getReturnType(), answer);
                });
    }

    @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"}) // The caller puts each future into a result.
    private Object answer(String call, Object request) {
        return switch (call) {
            case "listTopics" ->
                KafkaFuture.completedFuture(
                        each(topics.keySet(), name -> new TopicListing(name, ids.get(name), false)));
            case "createTopics" ->
                ((Collection<NewTopic>) request)
                        .stream()
                                .collect(Collectors.toMap(
                                        NewTopic::name,
                                        topic -> write(() -> create(topic.name(), topic.configs()))
                                                .thenApply(none -> new CreateTopicsResult.TopicMetadataAndConfig(
                                                        ids.get(topic.name()), 1, 1, null))));
            case "deleteTopics" ->
                each(
                        (Collection<String>) request,
                        name -> write(() -> {
                            topics.remove(name);
                            deleted.add(name);
                        }));
            case "describeTopics" ->
                each(
                        (Collection<String>) request,
                        name -> KafkaFuture.completedFuture(new TopicDescription(name, false, List.of(PARTITION))));
            case "describeConfigs" ->
                each((Collection<ConfigResource>) request, topic -> KafkaFuture.completedFuture(config(topic)));
            case "incrementalAlterConfigs" -> {
                var changes = (Map<ConfigResource, Collection<AlterConfigOp>>) request;
                yield each(changes.keySet(), topic -> write(() -> alter(properties(topic), changes.get(topic))));
            }
            case "describeLogDirs" ->
                each((Collection<Integer>) request, broker -> KafkaFuture.completedFuture(Map.of()));
            case "listPartitionReassignments" ->
                KafkaFuture.completedFuture(
                        each(moving, partition -> new PartitionReassignment(List.of(1, 2), List.of(2), List.of())));
            case "alterPartitionReassignments" ->
                each(((Map<TopicPartition, ?>) request).keySet(), partition -> write(() -> moving.add(partition)));
            case "describeAcls" -> {
                AclBindingFilter filter = (AclBindingFilter) request;
                boolean isHidden = hidesPrincipals && filter.entryFilter().principal() == null;
                yield KafkaFuture.completedFuture(acls.stream()
                        .filter(acl -> !isHidden && filter.matches(acl))
                        .toList());
            }
            case "createAcls" -> each((Collection<AclBinding>) request, acl -> write(() -> acls.add(acl)));
            case "deleteAcls" ->
                each(
                        (Collection<AclBindingFilter>) request,
                        one -> write(() -> acls.removeIf(acl -> !ignoresAclDeletion && one.matches(acl))));
            default -> throw new AssertionError(call);
        };
    }

    private static void alter(Map<String, String> config, Collection<AlterConfigOp> operations) {
        for (AlterConfigOp one : operations)
            config.compute(
                    one.configEntry().name(),
                    (name, old) ->
                            one.opType() == OpType.SET ? one.configEntry().value() : null);
    }

    private Map<String, String> properties(ConfigResource resource) {
        return (resource.type() == ConfigResource.Type.TOPIC ? topics : brokers).get(resource.name());
    }

    private Config config(ConfigResource resource) {
        boolean isTopic = resource.type() == ConfigResource.Type.TOPIC;
        List<ConfigEntry> entries = new ArrayList<>();
        properties(resource).forEach((name, value) -> {
            ConfigSynonym usual = make(ConfigSynonym.class, name, DEFAULTS.get(name), ConfigSource.DEFAULT_CONFIG);
            entries.add(new ConfigEntry(
                    name,
                    value,
                    isTopic ? ConfigSource.DYNAMIC_TOPIC_CONFIG : ConfigSource.DYNAMIC_BROKER_CONFIG,
                    false,
                    false,
                    List.of(usual),
                    ConfigEntry.ConfigType.STRING,
                    ""));
        });
        return new Config(entries);
    }

    private static <K, V> Map<K, V> each(Collection<K> keys, Function<K, V> value) {
        return keys.stream().collect(Collectors.toMap(key -> key, value));
    }

    /** Kafka's results have no public constructors. */
    private static <T> T make(Class<T> type, Object... args) {
        var constructor = Stream.of(type.getDeclaredConstructors())
                .filter(one -> one.getParameterCount() == args.length)
                .findFirst()
                .orElseThrow();
        constructor.setAccessible(true);
        try {
            return type.cast(constructor.newInstance(args));
        } catch (ReflectiveOperationException error) {
            throw new LinkageError(type.getName(), error);
        }
    }

    static AclBinding acl(String user, String topic, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(user, "*", AclOperation.READ, permission));
    }
}
