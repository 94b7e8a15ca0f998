package io.trivet.certs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;

/** Reads and writes PEM files. A concurrent reader sees either the old or the new content of a file. */
final class PemStorage {
    private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private PemStorage() {}

    /** Returns at least one certificate. */
    static List<X509Certificate> readCertificates(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            List<X509Certificate> certificates =
                    CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (certificates.isEmpty()) {
                throw new CertsException(file + " is empty.");
            }
            return certificates;
        } catch (CertificateException e) {
            throw new CertsException(file + " is not a certificate in PEM format.", e);
        } catch (IOException e) {
            throw CertsException.cannot("read", file, e);
        }
    }

    static PrivateKey readKey(Path file) {
        try (PEMParser parser = new PEMParser(Files.newBufferedReader(file))) {
            if (parser.readObject() instanceof PrivateKeyInfo key) {
                return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
            }
            throw new InvalidKeySpecException();
        } catch (GeneralSecurityException | DecoderException e) {
            throw new CertsException(file + " is not an unencrypted ECDSA key in PKCS #8 format.", e);
        } catch (IOException e) {
            throw CertsException.cannot("read", file, e);
        }
    }

    static void writeCertificates(Path file, List<X509Certificate> certificates) {
        try {
            StringBuilder text = new StringBuilder();
            for (X509Certificate certificate : certificates) {
                text.append(pem("CERTIFICATE", certificate.getEncoded()));
            }
            AtomicFiles.replace(file, text.toString(), "rw-r--r--");
        } catch (IOException | CertificateException e) {
            throw CertsException.cannot("write", file, e);
        }
    }

    static void writeKey(Path file, PrivateKey key) {
        try {
            AtomicFiles.replace(file, pem("PRIVATE KEY", key.getEncoded()), "rw-------");
        } catch (IOException e) {
            throw CertsException.cannot("write", file, e);
        }
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n" + BASE64.encodeToString(content) + "\n-----END " + label + "-----\n";
    }
}
