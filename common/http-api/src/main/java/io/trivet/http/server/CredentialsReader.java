package io.trivet.http.server;

import io.trivet.auth.Credentials;
import io.trivet.http.backend.HttpApiSettings;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Takes the credentials from a request. The client certificate counts only if there is no Authorization header. */
final class CredentialsReader {
    private static final String SCHEME = "Bearer ";
    private static final Credentials NONE = new Credentials.None();

    private final String nodeCertificateName;
    private final boolean certificateRequired;

    CredentialsReader(HttpApiSettings.Access access) {
        this.nodeCertificateName = access.nodeCertificateName();
        this.certificateRequired = access.certificateRequired();
    }

    /** Throws a {@link ProblemException} if the request lacks a certificate that this node requires. */
    Credentials read(MultiMap requestHeaders, HttpConnection connection) {
        if (certificateRequired && !hasValidCertificate(connection)) {
            throw new ProblemException(
                            ProblemType.UNAUTHENTICATED,
                            "This node requires a valid client certificate. Nothing was changed."
                                    + " Connect again with one, such as: curl --cert tls.crt --key tls.key")
                    .withHeader("WWW-Authenticate", "Bearer realm=\"trivet\"");
        }
        List<String> headers = requestHeaders.getAll(HttpHeaders.AUTHORIZATION);
        if (headers.isEmpty()) {
            return connection.isSsl() ? readCertificate(connection) : NONE;
        }
        if (headers.size() > 1 || !headers.get(0).regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return NONE;
        }
        // ISO-8859-1 restores the raw bytes of the header.
        byte[] token = headers.get(0).substring(SCHEME.length()).strip().getBytes(StandardCharsets.ISO_8859_1);
        return new Credentials.BearerToken(new String(token, StandardCharsets.UTF_8));
    }

    /** The handshake has verified the certificate, but a connection or a resumed session can outlive it. */
    private static boolean hasValidCertificate(HttpConnection connection) {
        try {
            return connection.isSsl()
                    && connection.sslSession().getPeerCertificates()[0] instanceof X509Certificate certificate
                    && certificate.getNotAfter().getTime() >= System.currentTimeMillis();
        } catch (SSLPeerUnverifiedException missing) {
            return false;
        }
    }

    private Credentials readCertificate(HttpConnection connection) {
        try {
            X509Certificate certificate =
                    (X509Certificate) connection.sslSession().getPeerCertificates()[0];
            List<Object> commonNames = new LdapName(
                            certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(Rdn::getValue)
                            .toList();
            return commonNames.size() == 1 && commonNames.get(0) instanceof String name && !isOfNode(certificate)
                    ? new Credentials.VerifiedCertificate(
                            name, certificate.getNotAfter().toInstant())
                    : NONE;
        } catch (SSLPeerUnverifiedException | InvalidNameException | CertificateParsingException unusable) {
            return NONE;
        }
    }

    /** A node may happen to have the same common name as a user. */
    private boolean isOfNode(X509Certificate certificate) throws CertificateParsingException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .anyMatch(entry -> entry.get(1) instanceof String name && name.equalsIgnoreCase(nodeCertificateName));
    }
}
