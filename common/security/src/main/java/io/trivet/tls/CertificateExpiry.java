package io.trivet.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The certificate in a file that decides how long TLS keeps working. */
record CertificateExpiry(Path file, X509Certificate certificate) {
    private static final Duration MAX_NOTICE = Duration.ofDays(30);

    /** cert-manager renews a certificate when a third of its lifetime is left, so a quarter means trouble. */
    private static final int NOTICE_DIVISOR = 4;

    private static final Comparator<X509Certificate> BY_EXPIRY = Comparator.comparing(X509Certificate::getNotAfter);

    static CertificateExpiry ofChain(Path file, TlsCredentials credentials) {
        return new CertificateExpiry(file, Collections.min(credentials.chain(), BY_EXPIRY));
    }

    /** A bundle may keep retired authorities. The issuer of this node counts, or else the last authority to expire. */
    static CertificateExpiry ofAuthorities(Path file, TlsCredentials credentials) {
        Comparator<X509Certificate> issuersLast = Comparator.comparing(
                authority -> credentials.chain().stream().anyMatch(own -> isSignedBy(own, authority)));
        return new CertificateExpiry(
                file, Collections.max(credentials.authorities(), issuersLast.thenComparing(BY_EXPIRY)));
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
        if (!certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    Instant time() {
        return certificate.getNotAfter().toInstant();
    }

    Optional<String> warning(Instant now) {
        Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), time());
        Duration notice = Collections.min(List.of(MAX_NOTICE, lifetime.dividedBy(NOTICE_DIVISOR)));
        if (now.isBefore(time().minus(notice))) {
            return Optional.empty();
        }
        return Optional.of("the certificate %s in %s %s at %s. Renew it; this node reloads the file without a restart."
                .formatted(
                        certificate.getSubjectX500Principal(),
                        file,
                        now.isAfter(time()) ? "expired" : "expires",
                        time()));
    }
}
