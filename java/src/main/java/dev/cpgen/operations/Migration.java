package dev.cpgen.operations;

import dev.cpgen.common.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/**
 * A stage of the migration from ZooKeeper to KRaft is complete. Every stage needs brokers with all replicas in sync, no moves
 * and no failed disk. A node that does not answer is always a reason to wait.
 *
 * <p>Only the rollback changes something. Controllers that have stopped leave their claim in ZooKeeper, which keeps every
 * broker from leading. The rollback deletes it when no broker leads and each controller is known to have stopped.
 */
public final class Migration implements Check {
    // Kafka's numbers for the state of the migration.
    private static final String COPIED = "1";
    private static final String WAITING = "2";
    private static final String OVER = "3";

    private static final String REPLICAS = "kafka.server:type=ReplicaManager,name=";
    private static final String CONTROLLER = "kafka.controller:type=KafkaController,name=";

    /** The field `migration` of `operation.json`. Addresses are `HOST:PORT`. */
    public static final class Spec {
        public String stage;
        public String clusterId;
        public List<String> brokers = new ArrayList<>();
        public List<String> controllers = new ArrayList<>();
        /** `zookeeper.connect` of the brokers. */
        public String zookeeper;
        /** The share of each disk that must be free. */
        public double freeShare;
    }

    interface Metrics {
        String read(String host, String bean) throws IOException;
    }

    private final Spec spec;
    private final Metrics metrics;
    private final Predicate<String> hasStopped;
    private final Check disks;
    private final Check claim;

    Migration(Spec spec, Metrics metrics, Predicate<String> hasStopped, Check disks, Check claim) {
        if (spec.brokers.isEmpty() || (spec.controllers.isEmpty() && !spec.stage.equals("migration-check")))
            throw new Refusal("The stage " + spec.stage + " has no address of a broker or of a controller");
        this.spec = spec;
        this.metrics = metrics;
        this.hasStopped = hasStopped;
        this.disks = disks;
        this.claim = claim;
    }

    /** `login` is that for the brokers in the first stage, and that for ZooKeeper in a rollback. */
    static Migration of(Operation operation, Properties login) {
        Spec spec = operation.migration;
        return new Migration(
                spec,
                (host, bean) ->
                        Jolokia.read(host, operation.jolokiaPort, bean, "Value").asText(),
                address ->
                        Ports.isGone(host(address), Integer.parseInt(address.substring(address.lastIndexOf(':') + 1))),
                new FreeSpace(login, spec.freeShare),
                // Only a rollback loads ZooKeeper's client.
                () -> new ControllerClaim(spec.zookeeper, login).reasons());
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException, IOException {
        List<String> reasons = new ArrayList<>();
        reasons.addAll(ofBrokers(REPLICAS + "UnderReplicatedPartitions", "0", "{} partitions lack a replica"));
        reasons.addAll(ofBrokers(REPLICAS + "ReassigningPartitions", "0", "{} partitions move to other brokers"));
        reasons.addAll(
                ofBrokers("kafka.log:type=LogManager,name=OfflineLogDirectoryCount", "0", "{} disks have failed"));
        String all = String.valueOf(spec.brokers.size());
        switch (spec.stage) {
            case "migration-check":
                String sentence = "has the cluster id {}, and kraft.clusterId is " + spec.clusterId;
                reasons.addAll(ofBrokers("kafka.server:type=KafkaServer,name=ClusterId", spec.clusterId, sentence));
                if (reasons.isEmpty()) reasons.addAll(disks.reasons());
                break;
            case "migration-controllers":
                reasons.addAll(ofControllers("ZkMigrationState", "is not ready to copy the metadata", COPIED, WAITING));
                break;
            case "migration-copy":
                reasons.addAll(ofControllers("ZkMigrationState", "the metadata is not copied yet", COPIED));
                reasons.addAll(ofControllers("MigratingZkBrokerCount", "{} of " + all + " brokers take part", all));
                break;
            case "migration-brokers":
                reasons.addAll(ofControllers("MigratingZkBrokerCount", "{} brokers still use ZooKeeper", "0"));
                reasons.addAll(ofControllers("ActiveBrokerCount", "{} of " + all + " brokers are there", all));
                break;
            case "migration-final":
                reasons.addAll(ofControllers("ZkMigrationState", "still writes to ZooKeeper", OVER));
                break;
            case "migration-back":
                reasons.addAll(takeBack());
                break;
            default:
                throw new Refusal("There is no stage " + spec.stage);
        }
        return List.copyOf(new LinkedHashSet<>(reasons));
    }

    private List<String> takeBack() throws ExecutionException, InterruptedException, IOException {
        int notLeading = ofBrokers(CONTROLLER + "ActiveControllerCount", "1", "does not lead")
                .size();
        if (notLeading < spec.brokers.size()) return List.of();
        List<String> running = new ArrayList<>();
        for (String address : spec.controllers)
            if (!hasStopped.test(address)) running.add(host(address) + " still runs, or cannot be reached");
        if (!running.isEmpty()) return running;
        List<String> obstacles = claim.reasons();
        return obstacles.isEmpty() ? List.of("no broker leads yet") : obstacles;
    }

    private List<String> ofBrokers(String bean, String wanted, String sentence) {
        return expect(spec.brokers, bean, Set.of(wanted), sentence);
    }

    private List<String> ofControllers(String metric, String sentence, String... wanted) {
        return expect(spec.controllers, CONTROLLER + metric, Set.of(wanted), sentence);
    }

    /** Returns one reason for each node without a wanted value. `{}` in the sentence stands for the value that it has. */
    private List<String> expect(List<String> addresses, String bean, Set<String> wanted, String sentence) {
        List<String> reasons = new ArrayList<>();
        for (String address : addresses) {
            String host = host(address);
            try {
                String found = metrics.read(host, bean);
                if (!wanted.contains(found)) reasons.add(host + ": " + sentence.replace("{}", found));
            } catch (IOException error) {
                reasons.add(host + " does not answer");
            }
        }
        return reasons;
    }

    private static String host(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }
}
