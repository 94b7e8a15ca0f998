package io.trivet.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads the DNS names of a certificate. Case does not matter, and a wildcard matches only itself. */
public final class DnsNames {
    /** Marks a certificate as a node's, unless the settings choose another name. */
    public static final String DEFAULT_NODE_NAME = "node.trivet.internal";

    private static final Integer DNS_NAME_TYPE = 2;

    private DnsNames() {}

    public static boolean contain(X509Certificate certificate, String name) throws CertificateParsingException {
        return of(certificate).anyMatch(name::equalsIgnoreCase);
    }

    static Stream<String> of(X509Certificate certificate) throws CertificateParsingException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(entry -> DNS_NAME_TYPE.equals(entry.get(0)))
                .map(entry -> entry.get(1).toString().toLowerCase(Locale.ROOT));
    }
}
