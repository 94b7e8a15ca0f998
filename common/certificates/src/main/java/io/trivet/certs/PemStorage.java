package io.trivet.certs;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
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
        return parseCertificates(read(file), file.toString());
    }

    /** @param source names the text in error messages */
    static List<X509Certificate> parseCertificates(String text, String source) {
        try {
            InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
            List<X509Certificate> certificates =
                    CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (certificates.isEmpty()) {
                throw new CertsException(source + " is empty.");
            }
            return certificates;
        } catch (CertificateException e) {
            throw new CertsException(source + " is not a certificate in PEM format.", e);
        }
    }

    static PrivateKey readKey(Path file) {
        return parseKey(read(file), file.toString());
    }

    static PrivateKey parseKey(String text, String source) {
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            if (parser.readObject() instanceof PrivateKeyInfo key) {
                return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
            }
            throw new InvalidKeySpecException();
        } catch (GeneralSecurityException | DecoderException | IOException e) {
            throw new CertsException(source + " is not an unencrypted ECDSA key in PKCS #8 format.", e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw CertsException.cannot("read", file, e);
        }
    }

    static void writeCertificates(Path file, List<X509Certificate> certificates) {
        write(file, format(certificates), "rw-r--r--");
    }

    static void writeKey(Path file, PrivateKey key) {
        write(file, format(key), "rw-------");
    }

    private static void write(Path file, String text, String permissions) {
        try {
            AtomicFiles.replace(file, text, permissions);
        } catch (IOException e) {
            throw CertsException.cannot("write", file, e);
        }
    }

    static String format(List<X509Certificate> certificates) {
        try {
            StringBuilder text = new StringBuilder();
            for (X509Certificate certificate : certificates) {
                text.append(pem("CERTIFICATE", certificate.getEncoded()));
            }
            return text.toString();
        } catch (CertificateException e) {
            throw new CertsException("A certificate cannot be encoded.", e);
        }
    }

    static String format(PrivateKey key) {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n" + BASE64.encodeToString(content) + "\n-----END " + label + "-----\n";
    }
}
