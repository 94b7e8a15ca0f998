package io.trivet.worker.store.connection;

import io.trivet.postgres.OwnPostgres;
import io.trivet.settings.Configuration;
import io.trivet.settings.ReloadingFiles;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsFiles;
import io.vertx.pgclient.PgConnectOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The address of a worker's database, and how the worker logs in. */
public final class PostgresSettings {
    /** The path of a Unix socket has at most 103 bytes. */
    private static final int MAX_DATA_DIR_BYTES = 80;

    private static final Setting<Optional<Path>> DATA_DIR = Setting.optional(
            "DATA_DIR",
            SettingType.PATH.where(
                    path -> path.toAbsolutePath().toString().getBytes(StandardCharsets.UTF_8).length
                            <= MAX_DATA_DIR_BYTES,
                    "a path of up to " + MAX_DATA_DIR_BYTES + " bytes, counted from the root"),
            "If set, the worker runs its own PostgreSQL in this directory. Never copy the directory, or restore it"
                    + " from a backup. Otherwise the next settings name an external server.");
    private static final Setting<String> POSTGRES_HOST = Setting.of(
            "POSTGRES_HOST",
            SettingType.TEXT,
            "127.0.0.1",
            "The host of this worker's PostgreSQL server, or the directory of its Unix socket.");
    private static final Setting<Integer> POSTGRES_PORT =
            Setting.of("POSTGRES_PORT", SettingType.PORT, "5432", "The port of PostgreSQL.");
    private static final Setting<String> POSTGRES_DATABASE =
            Setting.of("POSTGRES_DATABASE", SettingType.TEXT, "trivet", "The database that holds `POSTGRES_SCHEMA`.");
    private static final Setting<String> POSTGRES_USER = Setting.of(
            "POSTGRES_USER",
            SettingType.TEXT,
            "trivet",
            "The PostgreSQL user, which must own the database or the schema.");
    private static final Setting<Optional<String>> POSTGRES_PASSWORD = Setting.optional(
                    "POSTGRES_PASSWORD", SettingType.TEXT, "The password of the PostgreSQL user.")
            .asSecret();
    private static final Setting<Optional<Path>> POSTGRES_PASSWORD_FILE = Setting.optional(
            "POSTGRES_PASSWORD_FILE",
            SettingType.PATH,
            "A file that contains the password. The worker reads it again when it changes.");
    private static final Setting<Optional<Path>> POSTGRES_CA = Setting.optional(
            "POSTGRES_CA",
            SettingType.PATH,
            "Turns TLS on. An authority in this PEM file must have signed PostgreSQL's certificate"
                    + " for `POSTGRES_HOST`.");
    private static final Setting<Optional<Path>> POSTGRES_CERT = Setting.optional(
            "POSTGRES_CERT",
            SettingType.PATH,
            "A PEM file with the client certificate that the worker shows to PostgreSQL.");
    private static final Setting<Optional<Path>> POSTGRES_KEY =
            Setting.optional("POSTGRES_KEY", SettingType.PATH, "A PEM file with the key of `POSTGRES_CERT`.");

    public static final List<Setting<?>> ALL = List.of(
            DATA_DIR,
            POSTGRES_HOST,
            POSTGRES_PORT,
            POSTGRES_DATABASE,
            POSTGRES_USER,
            POSTGRES_PASSWORD,
            POSTGRES_PASSWORD_FILE,
            POSTGRES_CA,
            POSTGRES_CERT,
            POSTGRES_KEY);

    public static final List<SettingGroup.Rule> RULES = List.of(
            new SettingGroup.Rule(
                    ALL,
                    given -> given.get(DATA_DIR).isEmpty()
                            || ALL.stream()
                                            .map(Setting::name)
                                            .filter(given.explicitValues()::containsKey)
                                            .count()
                                    == 1,
                    "With DATA_DIR, the worker runs its own PostgreSQL. Remove either DATA_DIR, or the address and"
                            + " the login of the external server."),
            new SettingGroup.Rule(
                    List.of(POSTGRES_PASSWORD, POSTGRES_PASSWORD_FILE),
                    given -> given.get(POSTGRES_PASSWORD).isEmpty()
                            || given.get(POSTGRES_PASSWORD_FILE).isEmpty(),
                    "Set only one of POSTGRES_PASSWORD and POSTGRES_PASSWORD_FILE."),
            new SettingGroup.Rule(
                    List.of(POSTGRES_CERT, POSTGRES_KEY),
                    given -> given.get(POSTGRES_CERT).isPresent()
                            == given.get(POSTGRES_KEY).isPresent(),
                    "Set POSTGRES_CERT and POSTGRES_KEY together."),
            new SettingGroup.Rule(
                    List.of(POSTGRES_CERT, POSTGRES_CA),
                    given -> given.get(POSTGRES_CERT).isEmpty()
                            || given.get(POSTGRES_CA).isPresent(),
                    "POSTGRES_CERT needs POSTGRES_CA, which turns TLS on."),
            new SettingGroup.Rule(
                    List.of(POSTGRES_HOST, POSTGRES_CA),
                    given -> given.get(POSTGRES_CA).isEmpty()
                            || !given.get(POSTGRES_HOST).startsWith("/"),
                    "POSTGRES_CA needs a network address in POSTGRES_HOST. A Unix socket has no TLS."));

    private final Configuration configuration;

    public PostgresSettings(Configuration configuration) {
        this.configuration = configuration;
    }

    /** Returns the directory of the worker's own server, unless the server is external. */
    public Optional<Path> dataDir() {
        return configuration.get(DATA_DIR);
    }

    /** Returns the options that need no file. The empty password replaces the driver's default password. */
    public PgConnectOptions options() {
        PgConnectOptions options = new PgConnectOptions();
        dataDir().ifPresent(own -> options.addProperty(PostgresServerCheck.LOCK_HOLDER_SETTING, "true"));
        return options.setHost(
                        dataDir().map(own -> OwnPostgres.home(own).toString()).orElse(configuration.get(POSTGRES_HOST)))
                .setPort(configuration.get(POSTGRES_PORT))
                .setDatabase(configuration.get(POSTGRES_DATABASE))
                .setUser(configuration.get(POSTGRES_USER))
                .setPassword(configuration.get(POSTGRES_PASSWORD).orElse(""));
    }

    Optional<ReloadingFiles<String>> loadPasswordFile() {
        return configuration
                .get(POSTGRES_PASSWORD_FILE)
                .map(file -> ReloadingFiles.load(
                        POSTGRES_PASSWORD_FILE.name(),
                        List.of(file),
                        content -> parsePassword(file, content.get(file))));
    }

    private static String parsePassword(Path file, String content) {
        List<String> lines = content.lines().filter(line -> !line.isEmpty()).toList();
        if (lines.size() != 1) {
            throw new IllegalArgumentException(file + " must contain the password as its only line.");
        }
        return lines.get(0);
    }

    Optional<ReloadingTls> loadAuthorities() {
        return configuration
                .get(POSTGRES_CA)
                .map(file -> ReloadingTls.load(
                        new TlsFiles(POSTGRES_CA.name(), Optional.of(file), Optional.empty(), Optional.empty())));
    }

    Optional<ReloadingTls> loadClientCertificate() {
        return configuration
                .get(POSTGRES_CERT)
                .map(file -> ReloadingTls.load(new TlsFiles(
                        POSTGRES_CERT.name(), Optional.empty(), Optional.of(file), configuration.get(POSTGRES_KEY))));
    }
}
