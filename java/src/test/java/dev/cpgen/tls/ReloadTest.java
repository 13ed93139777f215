package dev.cpgen.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.cpgen.common.Client;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificates come from openssl, as those of many users do. */
class ReloadTest {
    private static final String PREFIX = "listener.name.quorum.";

    @TempDir
    Path folder;

    @BeforeEach
    void issue() throws Exception {
        System.setProperty("cpgen.secrets", folder.resolve("secrets").toString());
        openssl("ca", "/CN=ca", "");
        openssl("foreign-ca", "/CN=ca", "");
        for (String name : List.of("first", "second")) openssl(name, "/CN=node", "-CA ca.crt -CAkey ca.key");
        openssl("renamed", "/CN=other", "-CA ca.crt -CAkey ca.key");
        openssl("foreign", "/CN=node", "-CA foreign-ca.crt -CAkey foreign-ca.key");
        // The renewal has a key in SEC1.
        run("openssl pkey -traditional -in second.key -out sec1.key && mv sec1.key second.key");
        mount("first", "first", "ca");
    }

    private void openssl(String name, String subject, String signer) throws Exception {
        String line = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj " + subject
                + " -keyout " + name + ".key -out " + name + ".crt " + signer;
        run(line);
    }

    private void run(String line) throws Exception {
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", line)
                        .directory(folder.toFile())
                        .start()
                        .waitFor());
    }

    private Path mounted(String key, String property) throws Exception {
        return Files.createDirectories(folder.resolve("secrets/tls/" + key)).resolve(PREFIX + property);
    }

    private void mount(String certificate, String key, String authority) throws Exception {
        Files.writeString(mounted("tls.crt", Credentials.CHAIN), read(certificate + ".crt"));
        Files.writeString(mounted("tls.key", Credentials.KEY), read(key + ".key"));
        Files.writeString(mounted("ca.crt", Credentials.TRUST), read(authority + ".crt"));
    }

    private String read(String file) throws Exception {
        return Files.readString(folder.resolve(file));
    }

    private void assertHolds(String name, KeyStore store) throws Exception {
        Certificate served = store.getCertificate(store.aliases().nextElement());
        assertEquals(Pem.certificates(read(name + ".crt")).get(0), served);
    }

    private Map<String, Object> configs() throws Exception {
        Map<String, Object> configs = new HashMap<>(new ConfigDef()
                .withClientSslSupport()
                .parse(Map.of(
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.truststore.type",
                        "PEM",
                        Credentials.CHAIN,
                        read("first.crt"),
                        Credentials.KEY,
                        read("first.key"),
                        Credentials.TRUST,
                        mounted("ca.crt", Credentials.TRUST).toString())));
        configs.put("ssl.client.auth", "required");
        return configs;
    }

    @Test
    void aListenerKeepsItsCertificateIfTheNewOneDropsAnAdvertisedName() throws Exception {
        String issued = "-CA ca.crt -CAkey ca.key -addext subjectAltName=";
        openssl("first", "/CN=node", issued + "'DNS:*.brokers.test,IP:fd00::1,DNS:spare.test'");
        openssl("nameless", "/CN=node", issued + "'DNS:kafka.example.com,DNS:*.test,IP:fd00::1'");
        openssl("addressless", "/CN=node", issued + "DNS:A.brokers.test");
        openssl("second", "/CN=node", issued + "DNS:A.brokers.test,IP:fd00:0::1");
        mount("first", "first", "ca");
        Map<String, Object> configs = configs();
        configs.put("advertised.listeners", "OTHER://spare.test:1, QUORUM://a.brokers.test:9090");
        configs.put("controller.listener.names", List.of("QUORUM"));
        configs.put("controller.quorum.voters", List.of("1@spare.test:9090", "10@[fd00::1]:9090"));
        configs.put("node.id", 10);
        Path refusal = Path.of(System.getProperty("java.io.tmpdir"), "cpgen-certificate-refused-v1." + PREFIX + "txt");
        try (ReloadingEngines engines = new ReloadingEngines(Duration.ZERO)) {
            engines.configure(configs);
            for (var dropped : Map.of("nameless", "a.brokers.test", "addressless", "fd00::1")
                    .entrySet()) {
                mount(dropped.getKey(), dropped.getKey(), "ca");
                assertHolds("first", engines.keystore());
                assertEquals(
                        PREFIX + "\tit lacks the name " + dropped.getValue() + ", which this node advertises\n",
                        Files.readString(refusal));
            }
            mount("second", "second", "ca");
            assertHolds("second", engines.keystore());
            assertFalse(Files.exists(refusal));
        }
    }

    @Test
    void aListenerTakesARenewalAndNothingElse() throws Exception {
        try (ReloadingEngines engines = new ReloadingEngines(Duration.ZERO)) {
            engines.configure(configs());
            for (String broken : List.of(
                    "second first ca",
                    "renamed renamed ca",
                    "foreign foreign foreign-ca",
                    "second second foreign-ca")) {
                String[] files = broken.split(" ", -1);
                mount(files[0], files[1], files[2]);
                assertHolds("first", engines.keystore());
            }
            mount("second", "second", "ca");
            assertHolds("second", engines.keystore());
        }
    }

    @Test
    void keysInPkcs1AndSec1AreReadAndTheStartScriptWrapsThemAlike() throws Exception {
        Path functions = Path.of("../templates/part/functions.sh").toAbsolutePath();
        String curve = "ec -pkeyopt ec_paramgen_curve:";
        for (String kind : List.of("rsa:2048", curve + "prime256v1", curve + "secp384r1", curve + "secp521r1")) {
            run("openssl req -x509 -nodes -subj /CN=a -keyout a.key -out a.crt -newkey " + kind);
            run("openssl pkey -traditional -in a.key -out old.key");
            run("bash -euc '. \"$0\"; pkcs8 \"$(<old.key)\"' '" + functions + "' >wrapped.key");
            assertFalse(read("old.key").contains("BEGIN PRIVATE KEY"));
            assertEquals(0, read("wrapped.key").indexOf("-----BEGIN PRIVATE KEY"), kind);
            X509Certificate certificate = Pem.certificates(read("a.crt")).get(0);
            assertEquals(Pem.key(read("old.key"), certificate), Pem.key(read("wrapped.key"), certificate), kind);
        }
    }

    @Test
    void aServerGetsKeyStoresThatFollowTheSecret() throws Exception {
        Properties given = new Properties();
        given.setProperty(PREFIX + Credentials.CHAIN, read("first.crt"));
        given.setProperty(PREFIX + Credentials.KEY, read("first.key"));
        given.setProperty(
                PREFIX + Credentials.TRUST, mounted("ca.crt", Credentials.TRUST).toString());
        given.setProperty("kafka.ssl.truststore.type", "PEM");
        Path ofClient = Files.writeString(folder.resolve("kafka." + Credentials.TRUST), read("ca.crt"));
        given.setProperty("kafka." + Credentials.TRUST, ofClient.toString());
        Path file = folder.resolve("server.properties");
        try (OutputStream text = Files.newOutputStream(file)) {
            given.store(text, null);
        }
        KeyStores.convert(file);
        Properties made = Client.read(file);
        assertFalse(made.containsKey(PREFIX + Credentials.KEY));
        assertEquals(given.get("kafka." + Credentials.TRUST), made.get("kafka." + Credentials.TRUST));
        assertHolds("ca", KeyStore.getInstance(new File(made.getProperty(PREFIX + Credentials.TRUST)), new char[0]));

        File store = new File(made.getProperty(PREFIX + "ssl.keystore.location"));
        char[] password = made.getProperty(PREFIX + "ssl.keystore.password").toCharArray();
        KeyStores agent = new KeyStores(folder.resolve("stores"));
        mount("second", "first", "ca");
        agent.run();
        assertHolds("first", KeyStore.getInstance(store, password));
        mount("second", "second", "ca");
        agent.run();
        assertHolds("second", KeyStore.getInstance(store, password));
        assertNotNull(KeyStore.getInstance(store, password).getKey("server", password));
    }
}
