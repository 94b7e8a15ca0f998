package io.trivet.certs;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The content of a certificate directory.
 *
 * @param trusted the authorities whose certificates the owner accepts
 */
public record IssuedCertificate(X509Certificate certificate, PrivateKey key, List<X509Certificate> trusted) {
    static final String TRUSTED_FILE = "ca.crt";
    static final String CERTIFICATE_FILE = "tls.crt";
    static final String KEY_FILE = "tls.key";

    public IssuedCertificate alsoTrusting(X509Certificate authority) {
        return new IssuedCertificate(
                certificate,
                key,
                Stream.concat(trusted.stream(), Stream.of(authority)).toList());
    }

    /** Creates or replaces the three files, and returns the directory. */
    public Path writeTo(Path directory) {
        PemStorage.writeCertificates(directory.resolve(TRUSTED_FILE), trusted);
        PemStorage.writeKey(directory.resolve(KEY_FILE), key);
        PemStorage.writeCertificates(directory.resolve(CERTIFICATE_FILE), List.of(certificate));
        return directory;
    }
}
