package io.trivet.certs;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Issues and renews a certificate without a directory, as for a Kubernetes Secret. Each map leads from the usual file
 * name to its text.
 */
public final class CertificateTexts {
    private static final String AUTHORITY_KEY_FILE = "ca.key";
    private static final Duration LIFETIME = Duration.ofDays(CertificateAuthority.DEFAULT_DAYS);

    private CertificateTexts() {}

    public static Map<String, String> createAuthority() {
        CertificateAuthority authority = CertificateAuthority.create();
        return Map.of(
                IssuedCertificate.TRUSTED_FILE,
                PemStorage.format(List.of(authority.certificate())),
                AUTHORITY_KEY_FILE,
                PemStorage.format(authority.key()));
    }

    public static Instant expiryOfAuthority(Map<String, String> files) {
        return certificate(files, IssuedCertificate.TRUSTED_FILE).getNotAfter().toInstant();
    }

    /**
     * Returns the current files if they fit the authority and the profile, and have half of their lifetime left.
     * Otherwise it returns a new certificate with a new key.
     *
     * @param current empty if no certificate exists
     */
    public static Map<String, String> renewIfDue(
            Map<String, String> authorityFiles, CertificateProfile profile, Map<String, String> current, Instant now) {
        CertificateAuthority authority = new CertificateAuthority(
                certificate(authorityFiles, IssuedCertificate.TRUSTED_FILE),
                PemStorage.parseKey(authorityFiles.getOrDefault(AUTHORITY_KEY_FILE, ""), AUTHORITY_KEY_FILE));
        if (!CertificateAuthority.isKeyOf(authority.key(), authority.certificate())) {
            throw new CertsException(
                    "ca.key does not match ca.crt. No certificate was changed. Restore the matching key.");
        }
        if (!current.isEmpty()) {
            X509Certificate old = certificate(current, IssuedCertificate.CERTIFICATE_FILE);
            boolean due = old.getNotAfter().toInstant().isBefore(now.plus(LIFETIME.dividedBy(2)))
                    // No certificate outlives its authority, so another renewal would gain nothing.
                    && old.getNotAfter().before(authority.certificate().getNotAfter());
            if (!due
                    && CertificateAuthority.isSignedBy(old, authority.certificate())
                    && CertificateProfile.readFrom(old).equals(Optional.of(profile))) {
                return current;
            }
        }
        IssuedCertificate issued = authority.issue(profile, LIFETIME);
        return Map.of(
                IssuedCertificate.TRUSTED_FILE, PemStorage.format(issued.trusted()),
                IssuedCertificate.CERTIFICATE_FILE, PemStorage.format(List.of(issued.certificate())),
                IssuedCertificate.KEY_FILE, PemStorage.format(issued.key()));
    }

    private static X509Certificate certificate(Map<String, String> files, String name) {
        return PemStorage.parseCertificates(files.getOrDefault(name, ""), name).get(0);
    }
}
