package io.trivet.certs;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates with ECDSA P-256 keys. Bouncy Castle only encodes them; the JDK does the cryptography. */
public final class CertificateAuthority {
    /** Apple's systems reject server certificates that are valid for more than 825 days. */
    static final int DEFAULT_DAYS = 730;

    static final int AUTHORITY_DAYS = 3650;

    /** Certificates are backdated, so that a machine with a slow clock accepts them. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final String SIGNATURE = "SHA256withECDSA";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X509Certificate certificate;
    private final PrivateKey key;

    CertificateAuthority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    public static CertificateAuthority create() {
        return create(Duration.ofDays(AUTHORITY_DAYS));
    }

    static CertificateAuthority create(Duration lifetime) {
        KeyPair keys = newKeys();
        // A unique name tells the authorities in a bundle apart.
        X500Name name = commonName("Trivet CA %08x".formatted(RANDOM.nextInt()));
        try {
            X509v3CertificateBuilder builder = builder(
                            name, name, keys.getPublic(), Instant.now().plus(lifetime))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new CertificateAuthority(sign(builder, keys.getPrivate()), keys.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("Cannot create a certificate authority.", e);
        }
    }

    public X509Certificate certificate() {
        return certificate;
    }

    PrivateKey key() {
        return key;
    }

    /** Issues a certificate that may join the cluster and serve HTTPS. */
    public IssuedCertificate node(String name, String... moreHosts) {
        return issue(CertificateProfile.Type.NODE, name, moreHosts);
    }

    /** Issues a certificate for a server that may not join the cluster, such as PostgreSQL. */
    public IssuedCertificate server(String name, String... moreHosts) {
        return issue(CertificateProfile.Type.SERVER, name, moreHosts);
    }

    public IssuedCertificate client(String name) {
        return issue(CertificateProfile.Type.CLIENT, name);
    }

    private IssuedCertificate issue(CertificateProfile.Type type, String name, String... moreHosts) {
        return issue(CertificateProfile.of(type, name).plusHosts(List.of(moreHosts)), Duration.ofDays(DEFAULT_DAYS));
    }

    /** Issues a certificate with a new key. A negative lifetime gives an expired certificate. */
    public IssuedCertificate issue(CertificateProfile profile, Duration lifetime) {
        KeyPair keys = newKeys();
        return new IssuedCertificate(
                certify(profile, keys.getPublic(), lifetime), keys.getPrivate(), List.of(certificate));
    }

    /** Issues a certificate for an existing key. The certificate expires no later than this authority. */
    X509Certificate certify(CertificateProfile profile, PublicKey publicKey, Duration lifetime) {
        X500Name issuer =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        Instant expiry =
                earlier(Instant.now().plus(lifetime), certificate.getNotAfter().toInstant());
        try {
            X509v3CertificateBuilder builder = builder(issuer, commonName(profile.name()), publicKey, expiry)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(
                            Extension.extendedKeyUsage, false, profile.type().usage())
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
            if (!profile.hosts().isEmpty()) {
                builder.addExtension(Extension.subjectAlternativeName, false, profile.alternativeNames());
            }
            return sign(builder, key);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("Cannot create the certificate of " + profile.name() + ".", e);
        }
    }

    static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    static boolean isKeyOf(PrivateKey key, X509Certificate certificate) {
        try {
            Signature signature = Signature.getInstance(SIGNATURE);
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, PublicKey publicKey, Instant expiry)
            throws IOException, GeneralSecurityException {
        BigInteger serial = new BigInteger(127, RANDOM).add(BigInteger.ONE);
        Date start = Date.from(earlier(Instant.now(), expiry).minus(CLOCK_SKEW));
        return new JcaX509v3CertificateBuilder(issuer, serial, start, Date.from(expiry), subject, publicKey)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(publicKey));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder(SIGNATURE).build(key)));
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime cannot create P-256 keys.", e);
        }
    }

    private static X500Name commonName(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, name).build();
    }

    private static Instant earlier(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }
}
