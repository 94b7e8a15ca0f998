package io.trivet.worker.store;

import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.certs.CertificateAuthority;
import io.trivet.certs.CertificateProfile;
import io.trivet.certs.IssuedCertificate;
import io.trivet.postgres.PostgresServer;
import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.settings.SettingGroup;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.PostgresLogin;
import io.trivet.worker.store.connection.PostgresSettings;
import io.trivet.worker.store.connection.StoreContext;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in to a real PostgreSQL, whose certificate each test chooses. */
final class PostgresLoginIT {
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create();
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int TLS_REQUEST_BYTES = 8;
    private static final String ACCESS_RULES = """
            hostssl all certified all cert
            host    all trivet    all scram-sha-256
            host    all postgres  all scram-sha-256
            """;

    @AutoClose
    private static final PostgresServer SERVER = PostgresServer.temporary(
            Map.of("ssl_cert_file", "tls.crt", "ssl_key_file", "tls.key", "ssl_ca_file", "ca.crt"));

    @AutoClose
    private final TestDatabase database = new TestDatabase(SERVER);

    @AutoClose
    private final StoreTestLoop loop = new StoreTestLoop();

    @TempDir
    private Path files;

    @BeforeAll
    static void addAUserWithoutPassword() throws IOException {
        Files.writeString(SERVER.home().resolve("data/pg_hba.conf"), ACCESS_RULES);
        try (TestDatabase database = new TestDatabase(SERVER)) {
            database.sql("create user certified");
        }
    }

    @BeforeEach
    void writeClientFiles() {
        AUTHORITY.client("certified").writeTo(files);
    }

    @Test
    void everyConnectionOfAWorkerIsEncrypted() throws IOException {
        serve(AUTHORITY.server("db"));

        database.start(login(withTls()).get()).connect();

        List<Boolean> encrypted = database
                .sql("select ssl from pg_stat_ssl join pg_stat_activity using (pid)"
                        + " where application_name like 'trivet%'")
                .stream()
                .map(row -> row.getBoolean(0))
                .toList();
        assertTrue(encrypted.size() >= 4 && !encrypted.contains(false), encrypted.toString());
    }

    @Test
    void neverFallsBackToAPlainConnection() {
        database.configure("ssl", "'off'");

        assertRefused(withTls(), "PostgreSQL does not offer TLS");
    }

    @Test
    void sendsNothingToAServerWithoutTlsAndClosesTheSocket() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(TIMEOUT_MILLIS);
            connect(login(withTls().put("POSTGRES_PORT", listener.getLocalPort())));
            try (Socket socket = listener.accept()) {
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.getInputStream().skipNBytes(TLS_REQUEST_BYTES);
                socket.getOutputStream().write('N');
                assertEquals(-1, socket.getInputStream().read());
            }
        }
    }

    @Test
    void rejectsAForeignOrExpiredServer() throws IOException {
        serve(CertificateAuthority.create().server("db"));
        assertRefused(withTls(), "not signed by an authority in POSTGRES_CA");

        serve(AUTHORITY.issue(CertificateProfile.node("db"), Duration.ofMinutes(-1)));
        assertRefused(withTls(), "has expired");
    }

    @Test
    void verifiesTheHostAsItIsConfigured() throws IOException {
        serve(certificateFor("localhost"));
        await(connect(login(withTls().put("POSTGRES_HOST", "localhost"))));
        assertRefused(withTls(), "POSTGRES_HOST");

        serve(certificateFor("127.0.0.1"));
        assertRefused(withTls().put("POSTGRES_HOST", "localhost"), "POSTGRES_HOST");
    }

    @Test
    void logsInOnlyWithATrustedClientCertificate() throws IOException {
        serve(AUTHORITY.server("db"));
        await(connect(login(withClientCertificate())));

        assertRefused(withTls().put("POSTGRES_USER", "certified"), "set POSTGRES_CERT");
        assertRefused(plain().put("POSTGRES_USER", "certified"), "set POSTGRES_CA");
        CertificateAuthority.create()
                .client("certified")
                .alsoTrusting(AUTHORITY.certificate())
                .writeTo(files);
        // The message varies, because PostgreSQL may reset the connection before its TLS alert arrives.
        assertRefused(withClientCertificate(), "cannot connect");
    }

    @Test
    void newConnectionsUseRenewedFilesAndOldConnectionsStay() throws IOException {
        serve(AUTHORITY.server("db"));
        PostgresLogin login = login(withClientCertificate());
        PgConnection old = await(connect(login));

        CertificateAuthority next = CertificateAuthority.create();
        serve(next.server("db"));
        StoreTestLoop.failure(connect(login));
        next.client("certified").writeTo(files);

        awaitReload(login);
        assertEquals(1, loop.get(() -> old.query("select 1").execute()).size());
    }

    @Test
    void followsThePasswordFile() throws IOException {
        Path file = Files.writeString(files.resolve("password"), "\n");
        JsonObject settings = plain().put("POSTGRES_PASSWORD_FILE", file.toString());
        assertThrows(InvalidSettingsException.class, () -> login(settings));

        Files.writeString(file, "wrong");
        assertRefused(settings, "password authentication failed");
        PostgresLogin login = login(settings);

        Files.writeString(file, SERVER.access().password() + "\r\n");
        awaitReload(login);
    }

    @Test
    void hasNoDefaultPassword() {
        assertRefused(plain(), "Set POSTGRES_PASSWORD");
    }

    private static IssuedCertificate certificateFor(String host) {
        return AUTHORITY.issue(
                new CertificateProfile(CertificateProfile.Type.SERVER, "db", List.of(host)), Duration.ofDays(1));
    }

    /** Turns TLS off and on, because the setting shows when PostgreSQL has read the new files. */
    private void serve(IssuedCertificate certificate) throws IOException {
        database.configure("ssl", "'off'");
        Path data = certificate.writeTo(SERVER.home().resolve("data"));
        Files.setOwner(data.resolve("tls.key"), Files.getOwner(data));
        database.configure("ssl", "'on'");
    }

    private static JsonObject plain() {
        return new JsonObject().put("POSTGRES_PORT", SERVER.access().port());
    }

    private JsonObject withTls() {
        return plain().put("POSTGRES_PASSWORD", SERVER.access().password()).put("POSTGRES_CA", files + "/ca.crt");
    }

    private JsonObject withClientCertificate() {
        return plain().put("POSTGRES_USER", "certified")
                .put("POSTGRES_CA", files + "/ca.crt")
                .put("POSTGRES_CERT", files + "/tls.crt")
                .put("POSTGRES_KEY", files + "/tls.key");
    }

    private static PostgresLogin login(JsonObject settings) {
        SettingGroup group = new SettingGroup("PostgreSQL", PostgresSettings.ALL, PostgresSettings.RULES);
        return new PostgresLogin(new PostgresSettings(Configuration.read(settings, Map.of(), List.of(group))));
    }

    private Future<PgConnection> connect(PostgresLogin login) {
        StoreContext context = new StoreContext(loop.vertx(), login, StoreSettings.DEFAULT, loop.scheduler());
        return loop.onLoop(() -> PostgresConnections.open(context, "test", 1));
    }

    private void awaitReload(PostgresLogin login) {
        login.watch(loop.vertx());
        loop.awaitThat(() ->
                loop.vertx().timer(200).compose(due -> connect(login)).map(true).otherwise(false));
    }

    private void assertRefused(JsonObject settings, String expected) {
        String message = StoreTestLoop.failure(connect(login(settings))).getMessage();
        assertTrue(message.contains(expected), message);
    }
}
