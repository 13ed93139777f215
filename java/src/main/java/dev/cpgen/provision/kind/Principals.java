package dev.cpgen.provision.kind;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.state.SecretFile;
import dev.cpgen.provision.state.User;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/** Finds the principal that brokers give to the owner of a JAAS configuration or certificate. */
final class Principals {
    private Principals() {}

    static String of(User.Identity identity) {
        try {
            return "User:"
                    + (identity.jaasFile == null
                            ? subject(identity)
                            : option(SecretFile.read(identity.jaasFile), "username"));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException | KafkaException error) {
            // The message of the JAAS parser may quote the password.
            String what = identity.jaasFile == null
                    ? "certificate that ssl.principal.mapping.rules match"
                    : "JAAS configuration with a username";
            throw new Refusal(identity.file() + " has no " + what + ". Correct the Secret.");
        }
    }

    /** Returns the password of a SCRAM user. */
    static String password(User.Scram scram) {
        String text = SecretFile.read(scram.passwordFile);
        if (scram.isJaas == null) return text;
        try {
            if (option(text, "username").equals(scram.name)) return option(text, "password");
        } catch (IllegalArgumentException | KafkaException unreadable) {
            // Its message may quote the password.
        }
        throw new Refusal(
                scram.passwordFile + " has no JAAS line for the user " + scram.name + ". Correct the Secret.");
    }

    private static String option(String jaas, String name) {
        Object value = JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaas)))
                .configurationEntries()
                .get(0)
                .getOptions()
                .get(name);
        if (value == null) throw new IllegalArgumentException();
        return value.toString();
    }

    private static String subject(User.Identity identity) throws GeneralSecurityException, IOException {
        X509Certificate certificate = (X509Certificate) certificate(identity);
        return SslPrincipalMapper.fromRules(identity.mappingRules)
                .getName(certificate.getSubjectX500Principal().getName());
    }

    private static Certificate certificate(User.Identity identity) throws GeneralSecurityException, IOException {
        if (identity.storePasswordFile == null) {
            byte[] pem = SecretFile.read(identity.certificateFile).getBytes(StandardCharsets.US_ASCII);
            return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
        }
        char[] password = SecretFile.read(identity.storePasswordFile).toCharArray();
        KeyStore store = KeyStore.getInstance(new File(identity.certificateFile), password);
        Certificate found = null;
        for (String alias : Collections.list(store.aliases())) {
            if (!store.isKeyEntry(alias)) continue;
            // The ACLs must not go to a subject that the component does not show.
            if (found != null) throw new Refusal(identity.file() + " has several keys. Keep one in the Secret.");
            found = store.getCertificate(alias);
        }
        if (found == null) throw new GeneralSecurityException("the store has no key");
        return found;
    }
}
