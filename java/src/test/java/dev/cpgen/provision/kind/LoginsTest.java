package dev.cpgen.provision.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.mirror.Broker;
import dev.cpgen.mirror.Ports;
import dev.cpgen.provision.run.TriedPasswords;
import dev.cpgen.provision.state.User;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How often an inspection logs in. */
@Timeout(180)
class LoginsTest {
    private long now;
    private final TriedPasswords tried = new TriedPasswords(() -> now);
    private final Properties client = new Properties();
    private final Logins logins = new Logins(client, Map.of());
    private final User.Scram scram = new User.Scram();

    LoginsTest() {
        scram.name = "shop=a,b";
        scram.mechanism = "SCRAM-SHA-512";
    }

    private boolean inspect() throws Exception {
        return logins.stillWorks("User:shop", scram, "declared", tried, Assertions::fail);
    }

    private void set(Broker broker, String password) throws Exception {
        var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, Logins.ITERATIONS);
        broker.admin
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(scram.name, info, password)))
                .all()
                .get();
        while (!logins.works(scram, password, Assertions::fail)) Thread.sleep(50);
    }

    /** Returns the successful and the failed logins that the broker has counted. */
    private static int attempts() throws Exception {
        var name = new ObjectName("kafka.server:type=socket-server-metrics,listener=SASL_PLAINTEXT,*");
        var server = ManagementFactory.getPlatformMBeanServer();
        int sum = 0;
        for (ObjectName processor : server.queryNames(name, null)) {
            if (processor.getKeyProperty("networkProcessor") == null
                    || processor.getKeyPropertyList().size() > 3) continue;
            for (String result : List.of("successful", "failed"))
                sum += ((Number) server.getAttribute(processor, result + "-authentication-total")).intValue();
        }
        return sum;
    }

    @Test
    void theSaltShowsAChangeWithoutALogin(@TempDir Path folder) throws Exception {
        String address = "127.0.0.1:" + Ports.reserve();
        client.putAll(Map.of("bootstrap.servers", address, "security.protocol", "SASL_PLAINTEXT"));
        try (Broker broker = new Broker(
                folder,
                "listeners={listeners},SASL_PLAINTEXT://" + address,
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "num.network.threads=1",
                "sasl.enabled.mechanisms=SCRAM-SHA-512",
                "listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config="
                        + "org.apache.kafka.common.security.scram.ScramLoginModule required;")) {
            set(broker, "declared");
            // After the second, the broker's only thread has counted the login of the first.
            for (int turn = 0; turn < 2; turn++) assertTrue(inspect());
            int before = attempts();
            assertTrue(before >= 2);
            for (int turn = 0; turn < 10; turn++) assertTrue(inspect());
            assertEquals(before, attempts());

            set(broker, "by hand");
            for (int turn = 0; turn < 2; turn++) assertFalse(inspect());
            set(broker, "declared");
            assertTrue(inspect());
        }
    }

    @Test
    void aPasswordThatCannotBeTriedStaysUnchecked() throws Exception {
        List<String> reasons = new ArrayList<>();
        for (int turn = 0; turn < 2; turn++) logins.stillWorks("User:shop", scram, "declared", tried, reasons::add);
        assertEquals(2, reasons.size());
    }

    @Test
    void anUnchangedPasswordIsTriedHourlyAndOnRequestAndThenUntilItWorks() {
        tried.worked("a", "salt");
        now = 3599;
        assertFalse(tried.takeTurn("a", "salt"));
        now = 3600;
        assertTrue(tried.takeTurn("a", "salt"));
        tried.worked("a", "salt");
        tried.begin(true);
        assertTrue(tried.takeTurn("a", "salt"));
        tried.begin(false);
        assertTrue(tried.takeTurn("a", "salt"));
    }

    @Test
    void changedSecretsAreTriedOutOfTurnTenAtATime() {
        Map<String, String> versions = new HashMap<>();
        for (int number = 0; number < 15; number++) versions.put("u" + number, "old");
        assertEquals(Set.of(), tried.changed(versions));
        tried.worked("u1", "salt");
        versions.replaceAll((name, old) -> "new");
        for (int expected : List.of(10, 5, 0))
            assertEquals(expected, tried.changed(versions).size());
        assertTrue(tried.takeTurn("u1", "salt"));
    }
}
