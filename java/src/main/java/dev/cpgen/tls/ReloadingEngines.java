package dev.cpgen.tls;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * An `ssl.engine.factory.class` that follows the mounted Secrets. Kafka's own reload misses the Raft client (KAFKA-20025).
 * The name of the trust store's file is its property, and so tells which files belong to this listener or client.
 */
public final class ReloadingEngines implements SslEngineFactory {
    private static final String LISTENER = "listener.name.";

    private final long pauseNanos;
    private Map<String, Object> configs;
    /** Null if the trust store is not one of the mounted Secrets. */
    private String prefix;

    private DefaultSslEngineFactory engines;
    private Credentials served;
    private String complaint = "";
    private long checkedAt;
    private boolean isPublished;

    public ReloadingEngines() {
        this(Duration.ofSeconds(2));
    }

    ReloadingEngines(Duration pause) {
        pauseNanos = pause.toNanos();
    }

    /** When the certificate that a listener serves expires, in seconds since 1970. */
    public interface Expiry {
        long getValue() throws GeneralSecurityException;
    }

    @Override
    public synchronized void configure(Map<String, ?> given) {
        configs = new HashMap<>(given);
        engines = new DefaultSslEngineFactory();
        engines.configure(configs);
        checkedAt = System.nanoTime() - pauseNanos;
        Object location = configs.get(Credentials.TRUST);
        String file = location == null
                ? ""
                : Path.of(location.toString()).getFileName().toString();
        if (!file.endsWith(Credentials.TRUST) || !(configs.get(Credentials.CHAIN) instanceof Password)) return;
        prefix = file.substring(0, file.length() - Credentials.TRUST.length());
        try {
            // The start script may have read the pair long ago.
            served = new Credentials(
                    text(Credentials.CHAIN), text(Credentials.KEY), Credentials.read(prefix).authorities);
            // The folder outlives the container.
            Files.deleteIfExists(refusal());
        } catch (IOException error) {
            throw new KafkaException("cannot read the mounted Secrets", error);
        }
    }

    private String listener() {
        return prefix.substring(LISTENER.length(), prefix.length() - 1).toUpperCase(Locale.ROOT);
    }

    private String text(String property) {
        return ((Password) configs.get(property)).value();
    }

    private synchronized DefaultSslEngineFactory current() {
        if (prefix == null || System.nanoTime() - checkedAt < pauseNanos) return engines;
        checkedAt = System.nanoTime();
        try {
            Credentials now = Credentials.read(prefix);
            if (!now.isLike(served)) renew(now);
            complain("");
        } catch (IOException | GeneralSecurityException | RuntimeException error) {
            complain(String.valueOf(error.getMessage()));
        }
        return engines;
    }

    /** Says why the Secret is not used, in the log and in a file for `cpgen status`. An empty reason takes that back. */
    private void complain(String reason) {
        if (reason.isEmpty() && complaint.isEmpty()) return;
        if (!reason.isEmpty() && !reason.equals(complaint))
            System.out.println(
                    "WARNING: " + prefix + "ssl keeps its certificate, because the Secret is unusable: " + reason);
        complaint = reason;
        try {
            // It is written each time, because one that is older than the Secret does not count.
            if (reason.isEmpty()) Files.deleteIfExists(refusal());
            else Files.writeString(refusal(), prefix + "\t" + reason.replace('\n', ' ') + "\n");
        } catch (IOException error) {
            // The log has it.
        }
    }

    private Path refusal() {
        return Path.of(System.getProperty("java.io.tmpdir"), "cpgen-certificate-refused-v1." + prefix + "txt");
    }

    private void renew(Credentials now) throws GeneralSecurityException {
        boolean isIdentity = !prefix.startsWith(LISTENER) || !"none".equals(configs.get("ssl.client.auth"));
        now.checkRenews(served, isIdentity);
        if (prefix.startsWith(LISTENER))
            for (String host : Hosts.advertised(configs, listener())) now.checkKeeps(served, host);
        Map<String, Object> next = new HashMap<>(configs);
        next.put(Credentials.CHAIN, new Password(now.chain));
        next.put(Credentials.KEY, new Password(Pem.text(Pem.key(now.key, now.certificate()))));
        next.put("ssl.truststore.certificates", new Password(now.authorities));
        next.remove(Credentials.TRUST);
        DefaultSslEngineFactory renewed = new DefaultSslEngineFactory();
        renewed.configure(next);
        if (!now.certificate().equals(served.certificate()))
            System.out.println(prefix + "ssl has a renewed certificate, valid until "
                    + now.certificate().getNotAfter().toInstant());
        engines = renewed;
        served = now;
    }

    private synchronized long expiry() throws GeneralSecurityException {
        current();
        return served.certificate().getNotAfter().toInstant().getEpochSecond();
    }

    /** Clients of a listener have factories too. Only that of the server tells what it serves. */
    private synchronized void publish() {
        if (isPublished || prefix == null || !prefix.startsWith(LISTENER)) return;
        isPublished = true;
        String listener = listener();
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            ObjectName name = new ObjectName("kafka.server:type=CertificateMetrics,name=NotAfter,listener=" + listener);
            if (server.isRegistered(name)) server.unregisterMBean(name);
            server.registerMBean(new StandardMBean(this::expiry, Expiry.class), name);
        } catch (JMException error) {
            System.out.println("WARNING: there is no metric for the certificate of " + listener + ": " + error);
        }
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String endpointIdentification) {
        return current().createClientSslEngine(host, port, endpointIdentification);
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
        publish();
        return current().createServerSslEngine(host, port);
    }

    @Override
    public synchronized boolean shouldBeRebuilt(Map<String, Object> next) {
        return !next.equals(configs);
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return current().reconfigurableConfigs();
    }

    @Override
    public KeyStore keystore() {
        return current().keystore();
    }

    @Override
    public KeyStore truststore() {
        return current().truststore();
    }

    @Override
    public synchronized void close() {
        if (engines != null) engines.close();
    }
}
