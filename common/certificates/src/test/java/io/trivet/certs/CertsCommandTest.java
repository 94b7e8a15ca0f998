package io.trivet.certs;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class CertsCommandTest {
    @TempDir
    private Path out;

    @Test
    void eachTypeHasOnlyItsOwnNamesAndUses() throws Exception {
        run("create w1=10.0.0.1,W1.example server:db client:alice --host *.all");

        assertEquals(
                List.of(
                        "w1",
                        "localhost",
                        "127.0.0.1",
                        "0:0:0:0:0:0:0:1",
                        "node.trivet.internal",
                        "10.0.0.1",
                        "w1.example",
                        "*.all"),
                hosts("w1"));
        assertEquals(List.of("db", "localhost", "127.0.0.1", "0:0:0:0:0:0:0:1", "*.all"), hosts("db"));
        assertNull(certificate("alice").getSubjectAlternativeNames());
        Snapshot node = snapshot("w1");
        assertTrue(node.worksWith(node));
        assertTrue(node.acceptsServer(certificate("db")) && !node.acceptsClient(certificate("db")));
        assertTrue(node.acceptsClient(certificate("alice")) && !node.acceptsServer(certificate("alice")));
        assertEquals(-1, certificate("w1").getBasicConstraints());
        certificate("w1").checkValidity(Date.from(Instant.now().minus(Duration.ofMinutes(30))));
    }

    @Test
    void keysArePrivateUnlessTheUserSharesThem() throws IOException {
        Files.writeString(out.resolve(".gitignore"), "mine");
        run("create w1 w2");
        Files.setPosixFilePermissions(out.resolve("w2/tls.key"), PosixFilePermissions.fromString("rw-r-----"));

        run("renew --new-keys");

        assertEquals("rw-------", permissions("ca.key"));
        assertEquals("rw-------", permissions("w1/tls.key"));
        assertEquals("rw-r-----", permissions("w2/tls.key"));
        assertTrue(Files.readAllLines(out.resolve(".gitignore")).containsAll(List.of("mine", "*.key")));
    }

    @Test
    void aSecondCreateAddsOnlyWhatIsMissing() {
        run("create w1=fd00::1 w2=old.example");
        Snapshot first = snapshot("w1");
        Snapshot second = snapshot("w2");

        run("create w1=FD00:0::1 w2=new.example w3");

        assertEquals(first, snapshot("w1"));
        assertEquals(second.key(), snapshot("w2").key());
        assertTrue(run("list").contains("old.example,new.example"));
        assertTrue(first.worksWith(snapshot("w3")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"renew --within 30", "renew w1", "create w1 w2 --renew-within 30"})
    void renewsOnlyTheSelectedCertificates(String command) throws Exception {
        run("create w1=10.0.0.1 --days 10");
        run("create w2");
        Snapshot expiring = snapshot("w1");
        Snapshot lasting = snapshot("w2");
        List<?> hosts = hosts("w1");

        run(command);

        certificate("w1").checkValidity(Date.from(Instant.now().plus(Duration.ofDays(700))));
        assertEquals(hosts, hosts("w1"));
        assertEquals(expiring.key(), snapshot("w1").key());
        assertEquals(lasting, snapshot("w2"));
    }

    @Test
    void aReaderSeesValidFilesDuringRenewals() {
        run("create w1");
        CompletableFuture<Void> renewals =
                CompletableFuture.runAsync(() -> IntStream.range(0, 10).forEach(round -> run("renew")));
        while (!renewals.isDone()) {
            snapshot("w1");
        }
        renewals.join();
    }

    @Test
    void nodesThatAreOneStepApartWorkTogetherWhileTheAuthorityIsReplaced() {
        run("create w1");
        Snapshot original = snapshot("w1");

        for (String step : List.of("prepare", "prepare", "switch", "switch", "finish")) {
            Snapshot behind = snapshot("w1");
            run("replace-ca " + step);
            run("create added-after-" + step);
            assertTrue(behind.worksWith(snapshot("w1")), step);
            assertTrue(behind.worksWith(snapshot("added-after-" + step)), step);
        }

        assertFalse(snapshot("w1").acceptsClient(original.certificate()));
        assertNotEquals(original.key(), snapshot("w1").key());
        assertEquals(1, snapshot("w1").trusted().size());
    }

    @Test
    void noStepOfAReplacementCanBeSkipped() {
        run("create w1");
        assertFails("replace-ca switch", "replace-ca prepare");
        assertFails("replace-ca finish", "replace-ca prepare");
        run("replace-ca prepare");
        assertFails("replace-ca finish", "replace-ca switch");
        assertTrue(run("list").contains("replace-ca switch"));
    }

    @Test
    void replacesALostAuthorityAndKeepsWhatTheUserHasAdded() throws IOException {
        run("create w1");
        CertificateAuthority company = CertificateAuthority.create();
        company.node("foreign").writeTo(out.resolve("foreign"));
        Snapshot foreign = snapshot("foreign");
        Files.write(
                out.resolve("w1/ca.crt"), Files.readAllBytes(out.resolve("foreign/ca.crt")), StandardOpenOption.APPEND);
        Files.delete(out.resolve("ca.key"));
        assertFails("create w2", "ca.key does not exist");

        List.of("prepare", "switch", "finish").forEach(step -> run("replace-ca " + step));

        assertTrue(snapshot("w1").trusted().contains(company.certificate()));
        assertEquals(foreign, snapshot("foreign"));
        assertFails("renew foreign", "Another authority");
    }

    @Test
    void neverOverwritesAKeyUnasked() throws IOException {
        run("create w1 w2");
        assertFails("create client:w1", "is a node certificate");
        Files.delete(out.resolve("w1/tls.crt"));
        assertFails("create w1", "has a key but no certificate");
        Files.copy(out.resolve("w1/tls.key"), out.resolve("w2/tls.key"), StandardCopyOption.REPLACE_EXISTING);
        assertFails("renew w2", "--new-keys w2");
        Files.delete(out.resolve("ca.crt"));
        assertFails("create w3", "no ca.crt");
    }

    @Test
    void signsNothingWithAWrongKey() throws IOException {
        run("create w1");
        String before = Files.readString(out.resolve("w1/tls.crt"));
        Files.copy(out.resolve("w1/tls.key"), out.resolve("ca.key"), StandardCopyOption.REPLACE_EXISTING);
        assertFails("renew", "Restore the matching file");
        assertEquals(before, Files.readString(out.resolve("w1/tls.crt")));
    }

    @Test
    void reportsExpiry() {
        CertificateAuthority authority = CertificateAuthority.create(Duration.ofDays(5));
        PemStorage.writeKey(out.resolve("ca.key"), authority.key());
        PemStorage.writeCertificates(out.resolve("ca.crt"), List.of(authority.certificate()));
        authority.issue(CertificateProfile.node("w1"), Duration.ofDays(-1)).writeTo(out.resolve("w1"));

        assertTrue(run("list").contains("EXPIRED"));
        assertTrue(run("renew").contains("replace-ca prepare"));
        assertEquals(authority.certificate().getNotAfter(), certificate("w1").getNotAfter());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../w2",
                "ca.key",
                "w2=",
                "w2=a:8000",
                "w2=10.0.0.256",
                "db:w2",
                "client:a=b",
                "server:NODE.trivet.internal",
                "--days 0"
            })
    void anInvalidArgumentCreatesNothing(String argument) {
        run(2, "create w1 " + argument);

        assertEquals(0, out.toFile().list().length);
    }

    private String run(String command) {
        return run(0, command);
    }

    private String run(int exitCode, String command) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text);
        String[] arguments = Stream.concat(Stream.of(command.split(" ")), Stream.of("--out=" + out))
                .toArray(String[]::new);
        assertEquals(
                exitCode,
                new CommandLine(new CertsCommand())
                        .setOut(writer)
                        .setErr(writer)
                        .execute(arguments),
                text::toString);
        return text.toString();
    }

    private void assertFails(String command, String expected) {
        String text = run(1, command);
        assertTrue(text.contains(expected), text);
    }

    private String permissions(String file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve(file)));
    }

    private X509Certificate certificate(String name) {
        return PemStorage.readCertificates(out.resolve(name + "/tls.crt")).get(0);
    }

    private List<?> hosts(String name) throws CertificateException {
        return certificate(name).getSubjectAlternativeNames().stream()
                .map(entry -> entry.get(1))
                .toList();
    }

    private Snapshot snapshot(String name) {
        return new Snapshot(
                certificate(name),
                PemStorage.readKey(out.resolve(name + "/tls.key")),
                PemStorage.readCertificates(out.resolve(name + "/ca.crt")));
    }

    /** The files that a node has loaded. Java's own TLS checks decide which certificates it accepts. */
    private record Snapshot(X509Certificate certificate, PrivateKey key, List<X509Certificate> trusted) {
        Snapshot {
            assertTrue(CertificateAuthority.isKeyOf(key, certificate));
        }

        boolean worksWith(Snapshot other) {
            return acceptsClient(other.certificate) && other.acceptsServer(certificate);
        }

        boolean acceptsClient(X509Certificate client) {
            try {
                trustManager().checkClientTrusted(new X509Certificate[] {client}, "EC");
                return true;
            } catch (CertificateException e) {
                return false;
            }
        }

        boolean acceptsServer(X509Certificate server) {
            try {
                trustManager().checkServerTrusted(new X509Certificate[] {server}, "ECDHE_ECDSA");
                return true;
            } catch (CertificateException e) {
                return false;
            }
        }

        private X509TrustManager trustManager() {
            return assertDoesNotThrow(() -> {
                KeyStore store = KeyStore.getInstance("PKCS12");
                store.load(null, null);
                for (X509Certificate authority : trusted) {
                    store.setCertificateEntry(authority.getSerialNumber().toString(), authority);
                }
                TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
                factory.init(store);
                return (X509TrustManager) factory.getTrustManagers()[0];
            });
        }
    }
}
