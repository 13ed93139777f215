package dev.cpgen.startup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/**
 * What a server needs before it starts. The settings are `prefix`, that of its Kafka client's properties; `acls`, true if it
 * gets ACLs; `topics`; and `registry.paths`, which Schema Registry must answer to the client with `registry.prefix`.
 */
final class Needs implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Properties settings;
    private final Properties server;
    private final Admin admin;

    Needs(Properties settings, Properties server) {
        this.settings = settings;
        this.server = server;
        admin = Admin.create(connection(server, settings.getProperty("prefix")));
    }

    /** Returns the address and login of the server's client, without its reporters and other plugins. */
    static Properties connection(Properties server, String prefix) {
        Properties client = new Properties();
        for (String name : server.stringPropertyNames()) {
            if (name.matches("bootstrap.servers|config.providers.*")) client.putIfAbsent(name, server.get(name));
            String plain = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
            if (plain.matches("(bootstrap|sasl|security|ssl)[.].*")) client.put(plain, server.get(name));
        }
        client.put("client.id", "cpgen-startup");
        // Each refused login is an error in the log.
        for (String pause : List.of("reconnect.backoff.ms", "retry.backoff.ms")) client.put(pause, "1000");
        return client;
    }

    /** Says what is missing now. */
    Optional<String> missing() throws Exception {
        try {
            Set<AclOperation> rights = admin.describeCluster(
                            new DescribeClusterOptions().includeAuthorizedOperations(true))
                    .authorizedOperations()
                    .get();
            if (Boolean.parseBoolean(settings.getProperty("acls"))
                    && rights != null
                    && !rights.contains(AclOperation.DESCRIBE_CONFIGS))
                return Optional.of("the user of this server has no ACLs");
            Set<String> topics = list("topics").isEmpty()
                    ? Set.of()
                    : admin.listTopics().names().get();
            for (String topic : list("topics"))
                if (!topics.contains(topic)) return Optional.of("there is no topic " + topic);
        } catch (ExecutionException error) {
            if (error.getCause() instanceof SaslAuthenticationException)
                return Optional.of("Kafka refuses the login of this server");
            if (error.getCause() instanceof RetriableException) return Optional.of("Kafka does not answer");
            throw error;
        }
        for (String path : list("registry.paths"))
            if (!registryHas(path)) return Optional.of("Schema Registry does not serve " + path);
        return Optional.empty();
    }

    private List<String> list(String setting) {
        String items = settings.getProperty(setting, "");
        return items.isEmpty() ? List.of() : List.of(items.split(",", -1));
    }

    private String ofRegistry(String property) {
        return server.getProperty(settings.getProperty("registry.prefix") + property);
    }

    private boolean registryHas(String path) throws IOException, GeneralSecurityException {
        HttpURLConnection request =
                (HttpURLConnection) URI.create(ofRegistry("url").replaceAll("/?(,.*)?$", "") + path)
                        .toURL()
                        .openConnection();
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        String login = ofRegistry("basic.auth.user.info");
        if (login != null)
            request.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        String store = ofRegistry("ssl.truststore.location");
        if (store != null && request instanceof HttpsURLConnection) {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(KeyStore.getInstance(new File(store), (char[]) null));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            ((HttpsURLConnection) request).setSSLSocketFactory(context.getSocketFactory());
        }
        try {
            // No wait cures another refusal, such as that of a login.
            int status = request.getResponseCode();
            return status != HttpURLConnection.HTTP_NOT_FOUND && status < HttpURLConnection.HTTP_INTERNAL_ERROR;
        } catch (IOException down) {
            return false;
        } finally {
            request.disconnect();
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ofMillis(TIMEOUT_MILLIS));
    }
}
