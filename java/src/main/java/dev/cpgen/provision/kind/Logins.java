package dev.cpgen.provision.kind;

import dev.cpgen.common.Client;
import dev.cpgen.common.Refusal;
import dev.cpgen.common.Trouble;
import dev.cpgen.provision.run.TriedPasswords;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;

/** Compares passwords. Kafka does not return them, and the record must not reveal them. */
final class Logins {
    /** The default of `kafka-configs`. */
    static final int ITERATIONS = 4096;

    static final String NO_LISTENER = "no listener with SASL is known, so no password can be tried";
    private static final String FAILED_HANDSHAKE = "the TLS handshake with the listener of the users fails";

    private static final long POLL_MILLIS = 5;

    private final Properties client;
    private final Map<String, String> listeners;
    private final Map<List<String>, String> checksums = new HashMap<>();

    /** Takes the client of this run, and files with those of the users' listeners by mechanism. */
    Logins(Properties client, Map<String, String> listeners) {
        this.client = client;
        this.listeners = listeners;
    }

    /**
     * Returns a checksum of a password. It is as slow as SCRAM's own, and its salt has the credentials of this run: whoever
     * could guess passwords with it could set them too.
     */
    String checksum(User.Scram scram, String password) {
        return checksums.computeIfAbsent(List.of(scram.name, password), key -> {
            try {
                String store = client.getProperty("ssl.keystore.location");
                String salt = Json.checksum(
                        scram.name,
                        scram.mechanism,
                        client.get(SaslConfigs.SASL_JAAS_CONFIG),
                        client.get("ssl.keystore.key"),
                        store == null ? null : Files.readAllBytes(Path.of(store)));
                PBEKeySpec spec =
                        new PBEKeySpec(password.toCharArray(), salt.getBytes(StandardCharsets.UTF_8), ITERATIONS, 96);
                return Base64.getEncoder()
                        .encodeToString(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                                .generateSecret(spec)
                                .getEncoded());
            } catch (GeneralSecurityException | IOException error) {
                throw new Refusal("its password cannot be compared: " + error.getMessage());
            }
        });
    }

    /**
     * Tries a password. A listener without SCRAM refuses every one. If the password cannot be tried, `untried` gets the
     * reason, and decides.
     */
    boolean works(User.Scram scram, String password, Predicate<String> untried)
            throws IOException, InterruptedException {
        Properties own = clientOf(scram, password);
        if (own == null) return untried.test(NO_LISTENER);
        try {
            connect(own, Logins::hasLoggedIn);
            return true;
        } catch (SslAuthenticationException error) {
            return untried.test(Trouble.isUntrusted(error) ? Trouble.UNTRUSTED : FAILED_HANDSHAKE);
        } catch (AuthenticationException error) {
            return false;
        }
    }

    /** Like `works`, but without a login if the password has worked lately, and Kafka still has the same salt for it. */
    boolean stillWorks(String name, User.Scram scram, String password, TriedPasswords tried, Predicate<String> untried)
            throws IOException, InterruptedException {
        String salt = salt(scram, password);
        if (!tried.takeTurn(name, salt)) return true;
        List<String> obstacles = new ArrayList<>();
        if (!works(scram, password, obstacles::add)) return false;
        if (!obstacles.isEmpty()) return untried.test(obstacles.get(0));
        tried.worked(name, salt);
        return true;
    }

    /** Returns an empty text if no broker tells the salt. A login then shows why. */
    private String salt(User.Scram scram, String password) throws IOException, InterruptedException {
        Properties own = clientOf(scram, password);
        if (own == null) return "";
        try (SaltQuery query = new SaltQuery(scram.name, scram.mechanism)) {
            own.put("client.id", query.clientId);
            connect(own, user -> !query.salt.isEmpty() || hasLoggedIn(user));
            return query.salt;
        } catch (AuthenticationException refused) {
            return "";
        }
    }

    /** Returns the properties with which a user logs in, or null if no listener is known for that. */
    private Properties clientOf(User.Scram scram, String password) throws IOException {
        String file = listeners.get(scram.mechanism);
        Properties own = new Properties();
        own.putAll(file == null ? client : Client.read(Path.of(file)));
        // Without SASL, every password would seem to work.
        if (!own.getProperty("security.protocol", "").toUpperCase(Locale.ROOT).startsWith("SASL")) return null;
        own.put(SaslConfigs.SASL_MECHANISM, scram.mechanism);
        own.put(
                SaslConfigs.SASL_JAAS_CONFIG,
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=" + quoted(scram.name)
                        + " password=" + quoted(password) + ";");
        return own;
    }

    /**
     * Returns when the client has got far enough with the first broker. The answer itself may never come, because it needs the address that the
     * listener advertises to clients outside. A consumer needs none, but it can only ask for all topics, which costs a broker
     * much CPU, or for one, which logs a denial.
     */
    private static void connect(Properties properties, Predicate<Admin> isFarEnough) throws InterruptedException {
        Admin user = Admin.create(properties);
        try {
            KafkaFuture<String> answer = user.describeCluster().clusterId();
            while (!answer.isDone() && !isFarEnough.test(user)) Thread.sleep(POLL_MILLIS);
            if (!isFarEnough.test(user)) answer.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof KafkaException
                    ? (KafkaException) failure.getCause()
                    : new KafkaException(failure);
        } finally {
            user.close(Duration.ZERO);
        }
    }

    private static boolean hasLoggedIn(Admin user) {
        return user.metrics().values().stream()
                .anyMatch(metric -> metric.metricName().name().equals("successful-authentication-total")
                        && ((Number) metric.metricValue()).doubleValue() > 0);
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
