package dev.cpgen.provision.kind;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.Endpoint;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Mount;
import dev.cpgen.provision.state.SecretFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A server with a REST interface: Connect, Schema Registry or ksqlDB. */
public final class Server {
    private static final Duration TIMEOUT = Duration.ofSeconds(100);

    private final String url;
    private final Endpoint endpoint;
    private HttpClient client;

    public Server(Endpoint endpoint) {
        this.endpoint = endpoint;
        url = endpoint.url.replaceAll("/$", "");
    }

    /** Returns the servers of one kind by name. */
    static Map<String, Server> all(Map<String, Endpoint> endpoints) {
        Map<String, Server> servers = new TreeMap<>();
        endpoints.forEach((name, endpoint) -> servers.put(name, new Server(endpoint)));
        return servers;
    }

    /** Creates the client when it is needed, so that a wrong Secret fails only the entries of this server. */
    private HttpClient client() {
        if (client != null) return client;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(10));
        try {
            if (endpoint.truststoreFile != null) builder.sslContext(trusting(new File(endpoint.truststoreFile)));
        } catch (IOException | GeneralSecurityException error) {
            throw new Refusal(endpoint.truststoreFile + " is no trust store. Correct the Secret that is mounted there");
        }
        client = builder.build();
        return client;
    }

    private static SSLContext trusting(File certificates) throws IOException, GeneralSecurityException {
        if (!certificates.exists())
            throw new Refusal(certificates + " is not there. Create the Secret that is mounted there");
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        // Certificates are not secret: Java reads them without a password.
        trust.init(isPem(certificates) ? ofPem(certificates) : KeyStore.getInstance(certificates, (char[]) null));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static boolean isPem(File file) throws IOException {
        return new String(Files.readAllBytes(file.toPath()), StandardCharsets.ISO_8859_1).contains("-----BEGIN CERTIFICATE-----");
    }

    private static KeyStore ofPem(File file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (InputStream text = Files.newInputStream(file.toPath())) {
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(text))
                store.setCertificateEntry("ca-" + store.size(), authority);
        }
        return store;
    }

    /** The answer to a request. */
    public static final class Answer {
        public final int status;
        public final JsonNode body;

        Answer(int status, JsonNode body) {
            this.status = status;
            this.body = body;
        }

        boolean isGood() {
            return status < 300;
        }

        /** Returns the code of an error of Schema Registry or ksqlDB. */
        int code() {
            return body.path("error_code").asInt();
        }

        String message() {
            return body.path("message").asText("the server answers with HTTP status " + status);
        }

        /** Returns the answer, or refuses to go on with an error. */
        public Answer good() {
            if (isGood()) return this;
            String remedy = status == 401 || status == 403 ? "Correct the login of this Job" : "Correct the values";
            throw new Refusal(message().strip().replaceAll("\\.$", "") + ". " + remedy);
        }
    }

    /** Sends a request. Errors that may pass are thrown as an IOException. */
    public Answer send(String method, String path, Object body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .header("Accept", "application/json")
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(Json.MAPPER.writeValueAsString(body)));
        if (endpoint.loginFile != null) {
            String login = SecretFile.read(endpoint.loginFile);
            request.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        }
        HttpResponse<String> response;
        try {
            response = client().send(request.build(), BodyHandlers.ofString());
        } catch (IOException error) {
            throw new IOException(
                    url + " does not answer" + (error.getMessage() == null ? "" : ": " + error.getMessage()), error);
        }
        Answer answer = new Answer(response.statusCode(), parsed(response.body()));
        boolean mayPass = answer.status > 500
                || answer.status == 429
                || answer.status == 500
                        && (answer.code() > 50000
                                || answer.message().matches("(?s).*(timed out|forward|Could not write|newer producer).*"));
        if (mayPass) throw new IOException(url + ": " + answer.message());
        return answer;
    }

    private static JsonNode parsed(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (JsonProcessingException error) {
            // A proxy answers with a page.
            return Json.MAPPER.createObjectNode();
        }
    }

    /** Returns a name as a part of a path. */
    static String path(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
