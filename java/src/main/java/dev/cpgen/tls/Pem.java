package dev.cpgen.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and keys. Kafka's own parser is not on the class path of every server. */
final class Pem {
    private static final Pattern KEY = Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([^-]+)-----END");

    private Pem() {}

    static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        List<X509Certificate> all = new ArrayList<>();
        ByteArrayInputStream bytes = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(bytes))
            all.add((X509Certificate) one);
        if (all.isEmpty()) throw new GeneralSecurityException("there is no certificate");
        return all;
    }

    /** Returns the key of a certificate, and fails if it is that of another one. */
    static PrivateKey key(String text, X509Certificate certificate) throws GeneralSecurityException {
        Matcher block = KEY.matcher(text);
        if (!block.find())
            throw new GeneralSecurityException(
                    "tls.key is no unencrypted key in PEM: convert it with `openssl pkcs8 -topk8 -nocrypt`");
        String algorithm = certificate.getPublicKey().getAlgorithm();
        byte[] encoded = Base64.getMimeDecoder().decode(block.group(2));
        if (block.group(1) != null)
            encoded = pkcs8(encoded, certificate.getPublicKey().getEncoded());
        PrivateKey key = KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        Signature signature = Signature.getInstance(
                algorithm.equals("EC") ? "SHA256withECDSA" : algorithm.equals("RSA") ? "SHA256withRSA" : algorithm);
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        if (!signature.verify(signed)) throw new GeneralSecurityException("tls.key does not belong to tls.crt");
        return key;
    }

    /** Returns a key in PKCS#8, the only format that Kafka reads. */
    static String text(PrivateKey key) {
        return "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key.getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
    }

    /** Wraps a key in PKCS#1 or SEC1: version 0, the algorithm with which the public key begins, and the key as octets. */
    private static byte[] pkcs8(byte[] key, byte[] publicKey) {
        int algorithm = 2 + (publicKey[1] < 0 ? publicKey[1] & 0x7f : 0);
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        fields.writeBytes(der(0x02, new byte[1]));
        fields.write(publicKey, algorithm, 2 + publicKey[algorithm + 1]);
        fields.writeBytes(der(0x04, key));
        return der(0x30, fields.toByteArray());
    }

    private static byte[] der(int tag, byte[] content) {
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.length > 0x7f) value.write(content.length > 0xff ? 0x82 : 0x81);
        if (content.length > 0xff) value.write(content.length >> 8);
        value.write(content.length);
        value.writeBytes(content);
        return value.toByteArray();
    }
}
