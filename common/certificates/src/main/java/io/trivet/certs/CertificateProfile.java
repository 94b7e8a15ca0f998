package io.trivet.certs;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.util.IPAddress;

/**
 * The content of a certificate that stays the same when it is renewed.
 *
 * @param name the common name
 * @param hosts all DNS names and IP addresses for which the certificate is valid
 */
public record CertificateProfile(Type type, String name, List<String> hosts) {
    /** By default, only a certificate with this DNS name may join a cluster. */
    public static final String NODE_NAME = "node.trivet.internal";

    /** The side of a connection on which a certificate is valid. A node is on both sides. */
    public enum Type {
        NODE(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
        SERVER(KeyPurposeId.id_kp_serverAuth),
        CLIENT(KeyPurposeId.id_kp_clientAuth);

        private final ExtendedKeyUsage usage;

        Type(KeyPurposeId... purposes) {
            this.usage = new ExtendedKeyUsage(purposes);
        }

        ExtendedKeyUsage usage() {
            return usage;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public CertificateProfile {
        hosts = hosts.stream()
                .map(CertificateProfile::encode)
                .map(CertificateProfile::decode)
                .distinct()
                .toList();
    }

    public static CertificateProfile node(String name) {
        return of(Type.NODE, name);
    }

    /** Returns a profile with the default hosts of its type. */
    static CertificateProfile of(Type type, String name) {
        List<String> hosts = switch (type) {
            case NODE -> List.of(name, "localhost", "127.0.0.1", "::1", NODE_NAME);
            case SERVER -> List.of(name, "localhost", "127.0.0.1", "::1");
            case CLIENT -> List.of();
        };
        return new CertificateProfile(type, name, hosts);
    }

    /** Returns nothing for a certificate that has none of the types, or no common name. */
    static Optional<CertificateProfile> readFrom(X509Certificate certificate) {
        X509CertificateHolder parsed;
        try {
            parsed = new JcaX509CertificateHolder(certificate);
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("The certificate cannot be encoded.", e);
        }
        ExtendedKeyUsage usage = ExtendedKeyUsage.fromExtensions(parsed.getExtensions());
        List<String> hosts = Stream.ofNullable(
                        GeneralNames.fromExtensions(parsed.getExtensions(), Extension.subjectAlternativeName))
                .flatMap(names -> Stream.of(names.getNames()))
                .map(CertificateProfile::decode)
                .toList();
        Optional<String> commonName = Stream.of(parsed.getSubject().getRDNs(BCStyle.CN))
                .map(part -> part.getFirst().getValue().toString())
                .findFirst();
        return Stream.of(Type.values())
                .filter(type -> type.usage.equals(usage))
                .findFirst()
                .flatMap(type -> commonName.map(name -> new CertificateProfile(type, name, hosts)));
    }

    CertificateProfile plusHosts(List<String> more) {
        return new CertificateProfile(
                type, name, Stream.concat(hosts.stream(), more.stream()).toList());
    }

    GeneralNames alternativeNames() {
        return new GeneralNames(hosts.stream().map(CertificateProfile::encode).toArray(GeneralName[]::new));
    }

    private static GeneralName encode(String host) {
        return new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static String decode(GeneralName host) {
        if (host.getName() instanceof ASN1OctetString address) {
            try {
                return InetAddress.getByAddress(address.getOctets()).getHostAddress();
            } catch (UnknownHostException e) {
                throw new IllegalArgumentException(address + " is not an IP address.", e);
            }
        }
        return host.getName().toString().toLowerCase(Locale.ROOT);
    }
}
