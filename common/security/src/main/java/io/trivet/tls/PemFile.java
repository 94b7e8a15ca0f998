package io.trivet.tls;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.X509KeyManager;

/** Parses one PEM file. Invalid content causes an {@link IllegalArgumentException} with a message for operators. */
record PemFile(Path path, String text) {
    private static final String BEGIN_CERTIFICATE = "-----BEGIN CERTIFICATE-----";
    private static final Pattern ENCRYPTED = Pattern.compile("BEGIN ENCRYPTED PRIVATE KEY|Proc-Type: *4,ENCRYPTED");
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

    /** Returns the valid certificates of a bundle. Bundles often keep expired authorities, which Java would trust. */
    List<X509Certificate> authorities(Instant now) {
        List<X509Certificate> all = certificates();
        List<X509Certificate> unexpired = all.stream()
                .filter(authority -> !now.isAfter(authority.getNotAfter().toInstant()))
                .toList();
        if (unexpired.isEmpty()) {
            throw expired(all.get(0));
        }
        return unexpired;
    }

    List<X509Certificate> chain(Instant now) {
        List<X509Certificate> chain = certificates();
        for (int i = 1; i < chain.size(); i++) {
            if (!chain.get(i - 1).getIssuerX500Principal().equals(chain.get(i).getSubjectX500Principal())) {
                throw invalid("is not a chain. Put this node's certificate first, and each issuer after it.", null);
            }
        }
        for (X509Certificate certificate : chain) {
            Instant start = certificate.getNotBefore().toInstant();
            if (now.isBefore(start)) {
                throw invalid("is not valid before " + start + ". Check the clock of this machine.", null);
            }
            if (now.isAfter(certificate.getNotAfter().toInstant())) {
                throw expired(certificate);
            }
        }
        return chain;
    }

    /** Ignores everything between the certificates, such as comments or a key. */
    private List<X509Certificate> certificates() {
        List<X509Certificate> certificates = new ArrayList<>();
        String[] blocks = text.split(BEGIN_CERTIFICATE, -1);
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (int i = 1; i < blocks.length; i++) {
                byte[] block = (BEGIN_CERTIFICATE + blocks[i]).getBytes(StandardCharsets.UTF_8);
                certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
            }
        } catch (CertificateException damaged) {
            throw invalid("contains an incomplete or damaged certificate. Copy the file again.", damaged);
        }
        if (certificates.isEmpty()) {
            throw invalid("contains no certificate. It must be a PEM file with " + BEGIN_CERTIFICATE + ".", null);
        }
        return List.copyOf(certificates);
    }

    /** Returns the key in this file, which must belong to the first certificate of the chain. */
    PrivateKey keyFor(PemFile chain) {
        X509Certificate certificate = chain.certificates().get(0);
        if (!SIGNATURES.containsKey(certificate.getPublicKey().getAlgorithm())) {
            throw chain.invalid("has an unsupported key type. Use RSA, or EC with P-256, P-384 or P-521.", null);
        }
        if (ENCRYPTED.matcher(text).find()) {
            throw invalid("is encrypted. Remove its password with: openssl pkey -in " + path + " -out plain.key", null);
        }
        PrivateKey key = parseKey(chain, certificate.getPublicKey().getAlgorithm());
        if (!matches(key, certificate)) {
            throw invalid("is not the key of " + chain.path + ". Replace both files together.", null);
        }
        return key;
    }

    private PrivateKey parseKey(PemFile chain, String type) {
        PemKeyCertOptions pem =
                new PemKeyCertOptions().setKeyValue(Buffer.buffer(text)).setCertValue(Buffer.buffer(chain.text));
        try {
            // The options need a Vert.x instance only to read files.
            X509KeyManager keys =
                    (X509KeyManager) pem.getKeyManagerFactory(null).getKeyManagers()[0];
            return keys.getPrivateKey(keys.chooseServerAlias(type, null, null));
        } catch (Exception unreadable) {
            throw invalid(
                    "contains no " + type + " private key for " + chain.path
                            + ". It must be a PEM file in the format PKCS#8, PKCS#1 or SEC 1.",
                    unreadable);
        }
    }

    private boolean matches(PrivateKey key, X509Certificate certificate) {
        byte[] signed;
        Signature signature;
        try {
            signature = Signature.getInstance(SIGNATURES.get(key.getAlgorithm()));
            signature.initSign(key);
            signed = signature.sign();
        } catch (GeneralSecurityException unsupported) {
            throw invalid("has an unsupported key. Use RSA, or EC with P-256, P-384 or P-521.", unsupported);
        }
        try {
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (InvalidKeyException | SignatureException otherTypeOrSize) {
            return false;
        }
    }

    private IllegalArgumentException expired(X509Certificate certificate) {
        return invalid(
                "has a certificate that expired at " + certificate.getNotAfter().toInstant() + " ("
                        + certificate.getSubjectX500Principal() + "). Renew it.",
                null);
    }

    private IllegalArgumentException invalid(String problem, Exception cause) {
        return new IllegalArgumentException(path + " " + problem, cause);
    }

    /** Leaves out the text, which may be a private key. */
    @Override
    public String toString() {
        return path.toString();
    }
}
