package io.trivet.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.IssuedCertificate;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.telemetry.Metrics;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadingTlsTest {
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create();

    @TempDir
    private Path directory;

    private ReloadingTls load() {
        return ReloadingTls.load(TlsFiles.directory("CERTS", directory));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private void assertRejected(String problem) {
        String message =
                assertThrows(InvalidSettingsException.class, this::load).getMessage();
        assertTrue(message.startsWith("CERTS: " + directory) && message.contains(problem), message);
    }

    private static String pem(String label, byte[] content) {
        return "A comment\r\n-----BEGIN " + label + "-----\r\n"
                + Base64.getMimeEncoder().encodeToString(content) + "\r\n-----END " + label + "-----\r\n";
    }

    private static String certificate(String name, KeyPair keys, String issuer, KeyPair issuerKeys) throws Exception {
        return pem(
                "CERTIFICATE",
                new JcaX509v3CertificateBuilder(
                                new X500Name("CN=" + issuer),
                                BigInteger.ONE,
                                new Date(0),
                                Date.from(Instant.now().plus(Duration.ofDays(99))),
                                new X500Name("CN=" + name),
                                keys.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKeys.getPrivate()))
                        .getEncoded());
    }

    @ParameterizedTest
    @CsvSource({
        "RSA,1024,PRIVATE KEY",
        "RSA,1024,RSA PRIVATE KEY",
        "EC,256,PRIVATE KEY",
        "EC,256,EC PRIVATE KEY",
        "EC,384,EC PRIVATE KEY"
    })
    void readsEachKeyFormatWithAChainAndABundle(String type, int bits, String label) throws Exception {
        // Bouncy Castle names the curve inside an EC key, as OpenSSL does.
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type, new BouncyCastleProvider());
        generator.initialize(bits);
        KeyPair own = generator.generateKeyPair();
        KeyPair root = KeyPairGenerator.getInstance("EC").generateKeyPair();
        KeyPair middle = KeyPairGenerator.getInstance("EC").generateKeyPair();
        byte[] wrapped = own.getPrivate().getEncoded();
        write(
                "tls.key",
                pem(
                        label,
                        label.startsWith(type)
                                ? PrivateKeyInfo.getInstance(wrapped)
                                        .getPrivateKey()
                                        .getOctets()
                                : wrapped));
        write("tls.crt", certificate("own", own, "middle", middle) + certificate("middle", middle, "root", root));
        write(
                "ca.crt",
                pem("CERTIFICATE", AUTHORITY.certificate().getEncoded()) + certificate("root", root, "root", root));

        TlsCredentials loaded = load().current();

        loaded.trustManager().checkClientTrusted(loaded.chain().toArray(X509Certificate[]::new), type);
        assertEquals(
                loaded.authorities().get(1),
                CertificateExpiry.ofAuthorities(directory, loaded).certificate());
    }

    @Test
    void pointsToTheDirectoryOfANodeWithoutAStackTrace() {
        assertRejected("ca.crt does not exist.");
        Path own = AUTHORITY.node("w1").writeTo(directory.resolve("w1"));

        assertRejected("Use the node's directory, such as " + own);
        assertEquals(0, assertThrows(InvalidSettingsException.class, this::load).getStackTrace().length);
    }

    @Test
    void explainsBadKeys() throws IOException {
        AUTHORITY.node("w1").writeTo(directory);

        write("tls.key", pem("PRIVATE KEY", AUTHORITY.node("w2").key().getEncoded()));
        assertRejected("tls.key is not the key of");
        write("tls.key", pem("ENCRYPTED PRIVATE KEY", new byte[9]));
        assertRejected("tls.key is encrypted");
        write("tls.key", "");
        assertRejected("tls.key contains no EC private key");
    }

    @Test
    void explainsBadCertificates() throws IOException {
        AUTHORITY.issue(CertificateProfile.node("w1"), Duration.ofMinutes(-1)).writeTo(directory);
        String own = Files.readString(directory.resolve("tls.crt"));

        assertRejected("tls.crt has a certificate that expired");
        write("tls.crt", Files.readString(directory.resolve("ca.crt")) + own);
        assertRejected("tls.crt is not a chain");
        write("tls.crt", own + own.substring(0, 200));
        assertRejected("tls.crt contains an incomplete");
        write("tls.crt", "");
        assertRejected("tls.crt contains no certificate");
    }

    @Test
    void managersFollowAReloadWithoutMixingVersions() throws CertificateException {
        IssuedCertificate old = AUTHORITY.node("w1");
        IssuedCertificate renewed = CertificateAuthority.create().node("w1");
        old.writeTo(directory);
        ReloadingTls tls = load();
        X509ExtendedKeyManager keys = tls.keyManager();
        X509ExtendedTrustManager trust = tls.trustManager();
        String oldAlias = keys.chooseEngineServerAlias("EC", null, null);

        renewed.writeTo(directory);
        tls.reload();

        X509Certificate[] chain = keys.getCertificateChain(keys.chooseEngineServerAlias("EC", null, null));
        assertEquals(renewed.certificate(), chain[0]);
        assertEquals(old.key(), keys.getPrivateKey(oldAlias));
        trust.checkClientTrusted(chain, "EC");
        assertThrows(
                CertificateException.class, () -> trust.checkClientTrusted(keys.getCertificateChain(oldAlias), "EC"));
    }

    @ParameterizedTest
    @CsvSource({"730,30", "8,2"})
    void reportsTheExpiryOfARenewedCertificate(int lifetimeDays, int noticeDays) {
        AUTHORITY.issue(CertificateProfile.node("w1"), Duration.ofDays(1)).writeTo(directory);
        ReloadingTls tls = load();
        Metrics metrics = new Metrics("w1");
        tls.registerMetrics(metrics);

        AUTHORITY
                .issue(CertificateProfile.node("w1"), Duration.ofDays(lifetimeDays))
                .writeTo(directory);
        tls.reload();

        CertificateExpiry expiry = CertificateExpiry.ofChain(directory, tls.current());
        assertTrue(metrics.scrape()
                .contains("setting=\"CERTS\"} " + (double) expiry.time().getEpochSecond()));
        assertTrue(expiry.warning(expiry.time().minus(Duration.ofDays(noticeDays + 1)))
                .isEmpty());
        assertTrue(
                expiry.warning(expiry.time().minus(Duration.ofDays(noticeDays))).isPresent());
    }
}
