package dev.cpgen.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The certificate, key and CAs of one listener or client, as the mounted Secrets have them at one moment. */
final class Credentials {
    static final String CHAIN = "ssl.keystore.certificate.chain";
    static final String KEY = "ssl.keystore.key";
    static final String TRUST = "ssl.truststore.location";

    final String chain;
    final String key;
    final String authorities;

    Credentials(String chain, String key, String authorities) {
        this.chain = chain;
        this.key = key;
        this.authorities = authorities;
    }

    /** Reads the files of the properties with this prefix. One that is not mounted is empty. */
    static Credentials read(String prefix) throws IOException {
        return new Credentials(mounted(prefix + CHAIN), mounted(prefix + KEY), mounted(prefix + TRUST));
    }

    /** Each file is `SECRET/KEY/PROPERTY`. While a CA is replaced, a trust store has two. */
    private static String mounted(String property) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path secret : entries(Path.of(System.getProperty("cpgen.secrets", "/etc/cpgen/secrets"))))
            for (Path key : entries(secret))
                if (Files.exists(key.resolve(property)))
                    text.append(Files.readString(key.resolve(property))).append('\n');
        return text.toString();
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            // The kubelet keeps its versions of a volume in folders that begin with two dots.
            return all.filter(one -> !one.getFileName().toString().startsWith(".."))
                    .sorted()
                    .collect(Collectors.toList());
        }
    }

    boolean isLike(Credentials other) {
        return chain.strip().equals(other.chain.strip())
                && key.strip().equals(other.key.strip())
                && authorities.equals(other.authorities);
    }

    X509Certificate certificate() throws GeneralSecurityException {
        return Pem.certificates(chain).get(0);
    }

    /** Fails unless these can take the place of `old`. With `isIdentity`, peers know their owner by the subject. */
    void checkRenews(Credentials old, boolean isIdentity) throws GeneralSecurityException {
        X509Certificate certificate = certificate();
        Pem.key(key, certificate);
        certificate.checkValidity();
        if (!isIdentity) return;
        if (!certificate.getSubjectX500Principal().equals(old.certificate().getSubjectX500Principal()))
            throw new GeneralSecurityException("it has another subject, which needs a restart");
        // Peers get the new CA at other moments, and would refuse each other meanwhile.
        if (old.isSignedBy(old) && !(isSignedBy(this) && isSignedBy(old) && old.isSignedBy(this)))
            throw new GeneralSecurityException("old and new pairs do not trust each other; a new CA needs a plan");
    }

    /** Fails if clients that have reached `host` with the old certificate would refuse this one. */
    void checkKeeps(Credentials old, String host) throws GeneralSecurityException {
        if (Hosts.covers(old.certificate(), host) && !Hosts.covers(certificate(), host))
            throw new GeneralSecurityException("it lacks the name " + host + ", which this node advertises");
    }

    private boolean isSignedBy(Credentials other) throws GeneralSecurityException {
        for (X509Certificate authority : Pem.certificates(other.authorities)) {
            for (X509Certificate link : Pem.certificates(chain)) {
                try {
                    link.verify(authority.getPublicKey());
                    return true;
                } catch (GeneralSecurityException notThisOne) {
                    // Another one may have signed it.
                }
            }
        }
        return false;
    }
}
