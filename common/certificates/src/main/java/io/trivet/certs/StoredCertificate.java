package io.trivet.certs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An existing certificate directory. */
record StoredCertificate(Path directory, X509Certificate certificate) {
    static Optional<StoredCertificate> find(Path directory) {
        Path file = directory.resolve(IssuedCertificate.CERTIFICATE_FILE);
        // A directory that cannot be entered gives an error, so that no renewal skips it silently.
        return !Files.isDirectory(directory) || Files.notExists(file)
                ? Optional.empty()
                : Optional.of(new StoredCertificate(
                        directory, PemStorage.readCertificates(file).get(0)));
    }

    CertificateProfile profile() {
        return CertificateProfile.readFrom(certificate)
                .orElseThrow(() -> new CertsException("Another program created " + directory + ". Move it elsewhere."));
    }

    boolean isSignedByOneOf(List<X509Certificate> authorities) {
        return authorities.stream().anyMatch(authority -> CertificateAuthority.isSignedBy(certificate, authority));
    }

    boolean expiresWithin(Duration time) {
        return certificate.getNotAfter().toInstant().isBefore(Instant.now().plus(time));
    }

    /** Keeps the key. Only one file changes, so a node never reads a certificate that does not match its key. */
    X509Certificate renew(CertificateAuthority authority, CertificateProfile profile, Duration lifetime) {
        Path key = directory.resolve(IssuedCertificate.KEY_FILE);
        if (Files.notExists(key) || !CertificateAuthority.isKeyOf(PemStorage.readKey(key), certificate)) {
            throw new CertsException(
                    key + " is missing or does not match its certificate. To replace both, run 'renew --new-keys "
                            + directory.getFileName() + "'.");
        }
        return store(authority.certify(profile, certificate.getPublicKey(), lifetime));
    }

    /** The two files do not match for a moment. A running node keeps its previous pair meanwhile. */
    X509Certificate renewWithNewKey(CertificateAuthority authority, Duration lifetime) {
        IssuedCertificate issued = authority.issue(profile(), lifetime);
        PemStorage.writeKey(directory.resolve(IssuedCertificate.KEY_FILE), issued.key());
        return store(issued.certificate());
    }

    private X509Certificate store(X509Certificate renewed) {
        PemStorage.writeCertificates(directory.resolve(IssuedCertificate.CERTIFICATE_FILE), List.of(renewed));
        return renewed;
    }

    List<X509Certificate> trusted() {
        return PemStorage.readCertificates(directory.resolve(IssuedCertificate.TRUSTED_FILE));
    }

    /** Keeps authorities that the user has added, such as the issuer of a company's client certificates. */
    void changeTrust(List<X509Certificate> added, List<X509Certificate> removed) {
        Set<X509Certificate> trusted = new LinkedHashSet<>(trusted());
        trusted.addAll(added);
        trusted.removeAll(removed);
        PemStorage.writeCertificates(directory.resolve(IssuedCertificate.TRUSTED_FILE), List.copyOf(trusted));
    }
}
