package dev.cpgen.operations;

import dev.cpgen.provision.state.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;

/**
 * ZooKeeper has no claim of a KRaft controller. It deletes that claim and the state of the migration in one transaction, so
 * no broker leads beside a state from which a later migration would resume. The claim of a broker stays.
 */
final class ControllerClaim implements Check {
    private static final String CLAIM = "/controller";
    private static final String STATE = "/migration";
    private static final int TIMEOUT_MILLIS = 18_000;

    /** The properties whose names differ between Kafka and ZooKeeper's client, beside those of the stores. */
    private static final Map<String, String> RENAMED = Map.of(
            "zookeeper.ssl.client.enable", "zookeeper.client.secure",
            "zookeeper.ssl.enabled.protocols", "zookeeper.ssl.enabledProtocols",
            "zookeeper.ssl.cipher.suites", "zookeeper.ssl.ciphersuites",
            "zookeeper.ssl.crl.enable", "zookeeper.ssl.crl",
            "zookeeper.ssl.ocsp.enable", "zookeeper.ssl.ocsp");

    private final String servers;
    private final Properties login;

    /** `login` has the `zookeeper.` properties of a broker. */
    ControllerClaim(String servers, Properties login) {
        this.servers = servers;
        this.login = login;
    }

    @Override
    public List<String> reasons() throws IOException, InterruptedException {
        ZooKeeper client = new ZooKeeper(servers, TIMEOUT_MILLIS, event -> {}, settings(login));
        try {
            if (client.exists(CLAIM, false) == null) return List.of();
            Stat claim = new Stat();
            byte[] owner = client.getData(CLAIM, false, claim);
            // The epoch of a broker is -1, or absent.
            if (Json.MAPPER.readTree(owner).path("kraftControllerEpoch").asInt(-1) < 0) return List.of();
            List<Op> deletions = new ArrayList<>(List.of(Op.delete(CLAIM, claim.getVersion())));
            Stat state = client.exists(STATE, false);
            if (state != null) deletions.add(Op.delete(STATE, state.getVersion()));
            client.multi(deletions);
            System.out.println("Deleted " + CLAIM + " and " + STATE + " in ZooKeeper.");
            return List.of();
        } catch (KeeperException error) {
            return List.of("the claim of the controllers may still be in ZooKeeper: " + error.getMessage());
        } finally {
            client.close();
        }
    }

    static ZKClientConfig settings(Properties login) {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, String.valueOf(TIMEOUT_MILLIS));
        for (String name : login.stringPropertyNames()) {
            String ofStore = name.replace(".keystore.", ".keyStore.").replace(".truststore.", ".trustStore.");
            settings.setProperty(RENAMED.getOrDefault(name, ofStore), login.getProperty(name));
        }
        String algorithm = login.getProperty("zookeeper.ssl.endpoint.identification.algorithm");
        if (algorithm != null)
            settings.setProperty(
                    "zookeeper.ssl.hostnameVerification", String.valueOf(algorithm.equalsIgnoreCase("HTTPS")));
        return settings;
    }
}
