package dev.cpgen.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrationTest {
    /** By host and name. Others are 0. */
    private final Map<String, String> metrics = new HashMap<>();

    private final Set<String> down = new HashSet<>();
    private List<String> controllers = List.of("c:1");
    private List<String> fullDisks = List.of();
    private int releases;

    private List<String> reasons(String stage) throws Exception {
        Migration.Spec spec = new Migration.Spec();
        spec.stage = "migration-" + stage;
        spec.clusterId = "id";
        spec.brokers = List.of("a:1", "b:1");
        spec.controllers = controllers;
        Migration.Metrics nodes = (host, bean) -> {
            if (down.contains(host + ":1")) throw new IOException();
            return metrics.getOrDefault(host + " " + bean.substring(bean.lastIndexOf('=') + 1), "0");
        };
        Check claim = () -> {
            releases++;
            return List.of();
        };
        return new Migration(spec, nodes, down::contains, () -> fullDisks, claim).reasons();
    }

    @Test
    void eachStageSaysWhatItWaitsFor() throws Exception {
        metrics.put("a ClusterId", "id");
        assertEquals(List.of("b: has the cluster id 0, and kraft.clusterId is id"), reasons("check"));
        metrics.put("b ClusterId", "id");
        assertEquals(List.of(), reasons("check"));
        fullDisks = List.of("full");
        assertEquals(fullDisks, reasons("check"));

        assertEquals(List.of("c: is not ready to copy the metadata"), reasons("controllers"));
        metrics.putAll(Map.of("c ZkMigrationState", "2", "c MigratingZkBrokerCount", "1"));
        assertEquals(List.of(), reasons("controllers"));
        assertEquals(List.of("c: the metadata is not copied yet", "c: 1 of 2 brokers take part"), reasons("copy"));
        metrics.putAll(Map.of("c ZkMigrationState", "1", "c MigratingZkBrokerCount", "2"));
        assertEquals(List.of(), reasons("copy"));
        assertEquals(List.of("c: 2 brokers still use ZooKeeper", "c: 0 of 2 brokers are there"), reasons("brokers"));
        metrics.putAll(Map.of("c ActiveBrokerCount", "2", "c MigratingZkBrokerCount", "0"));
        assertEquals(List.of(), reasons("brokers"));
        assertEquals(List.of("c: still writes to ZooKeeper"), reasons("final"));
        metrics.put("c ZkMigrationState", "3");
        assertEquals(List.of(), reasons("final"));
        assertEquals(0, releases);
    }

    @Test
    void noStagePassesWithoutHealthyBrokers() throws Exception {
        down.add("a:1");
        metrics.putAll(Map.of(
                "b UnderReplicatedPartitions", "4", "b ReassigningPartitions", "3", "b OfflineLogDirectoryCount", "2"));
        List<String> expected = List.of(
                "a does not answer",
                "b: 4 partitions lack a replica",
                "b: 3 partitions move to other brokers",
                "b: 2 disks have failed");
        for (String stage : List.of("check", "controllers", "copy", "brokers", "final", "back"))
            assertTrue(reasons(stage).containsAll(expected), stage);
    }

    @Test
    void aCheckThatCannotBeMadeIsRefused() {
        assertThrows(Refusal.class, () -> reasons("other"));
        controllers = List.of();
        assertThrows(Refusal.class, () -> reasons("final"));
        assertThrows(Refusal.class, () -> reasons("back"));
    }

    @Test
    void aRollbackReleasesTheClaimOnlyWhenNobodyLeadsAndTheControllersHaveStopped() throws Exception {
        assertEquals(List.of("c still runs, or cannot be reached"), reasons("back"));
        assertEquals(0, releases);
        down.add("c:1");
        assertEquals(List.of("no broker leads yet"), reasons("back"));
        metrics.put("b ActiveControllerCount", "1");
        assertEquals(List.of(), reasons("back"));
        assertEquals(1, releases);
    }

    @Test
    void claimAndStateLeaveZooKeeperTogetherOrNotAtAll(@TempDir File folder) throws Exception {
        ServerCnxnFactory server =
                ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        server.startup(new ZooKeeperServer(folder, folder, 2000));
        String address = "127.0.0.1:" + server.getLocalPort();
        ZooKeeper client = new ZooKeeper(address, 30_000, event -> {});
        try {
            byte[] ofBroker = "{\"brokerid\":1,\"kraftControllerEpoch\":-1}".getBytes(UTF_8);
            for (String path : List.of("", "/brokers", "/controller", "/migration", "/migration/obstacle"))
                client.create("/kafka" + path, ofBroker, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            ControllerClaim claim = new ControllerClaim(address + "/kafka", new Properties());
            assertEquals(List.of(), claim.reasons());
            client.setData("/kafka/controller", "{\"kraftControllerEpoch\":3}".getBytes(UTF_8), -1);
            assertEquals(1, claim.reasons().size());
            assertEquals(3, client.getChildren("/kafka", false).size());
            client.delete("/kafka/migration/obstacle", -1);
            for (int run = 0; run < 2; run++) {
                assertEquals(List.of(), claim.reasons());
                assertEquals(List.of("brokers"), client.getChildren("/kafka", false));
            }
        } finally {
            client.close();
            server.shutdown();
        }
    }

    @Test
    void theTlsSettingsOfBrokersGetTheNamesOfZooKeeper() {
        try (ClientX509Util names = new ClientX509Util()) {
            Map.of(
                            "client.enable",
                            ZKClientConfig.SECURE_CLIENT,
                            "keystore.location",
                            names.getSslKeystoreLocationProperty(),
                            "truststore.password",
                            names.getSslTruststorePasswdProperty(),
                            "protocol",
                            names.getSslProtocolProperty(),
                            "enabled.protocols",
                            names.getSslEnabledProtocolsProperty(),
                            "cipher.suites",
                            names.getCipherSuitesProperty(),
                            "crl.enable",
                            names.getSslCrlEnabledProperty(),
                            "ocsp.enable",
                            names.getSslOcspEnabledProperty(),
                            "endpoint.identification.algorithm",
                            names.getSslHostnameVerificationEnabledProperty())
                    .forEach((ofKafka, ofZooKeeper) -> {
                        Properties login = new Properties();
                        login.setProperty("zookeeper.ssl." + ofKafka, "false");
                        assertEquals("false", ControllerClaim.settings(login).getProperty(ofZooKeeper), ofKafka);
                    });
        }
    }
}
