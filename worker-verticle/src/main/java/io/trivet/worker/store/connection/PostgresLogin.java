package io.trivet.worker.store.connection;

import io.trivet.settings.InvalidSettingsException;
import io.trivet.settings.ReloadingFiles;
import io.trivet.telemetry.Metrics;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsPolicy;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.SslMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives each new connection the newest password and certificates. Any thread may use it. */
public final class PostgresLogin implements Supplier<PgConnectOptions> {
    private final PgConnectOptions options;
    private final Optional<ReloadingFiles<String>> password;
    private final List<ReloadingTls> tlsFiles = new ArrayList<>();

    /**
     * Blocks while it reads the files.
     *
     * @throws InvalidSettingsException if a file is unreadable or invalid
     */
    public PostgresLogin(PostgresSettings settings) {
        this.options = settings.options();
        this.password = settings.loadPasswordFile();
        settings.loadAuthorities().ifPresent(authorities -> requireTls(authorities, settings.loadClientCertificate()));
    }

    private void requireTls(ReloadingTls authorities, Optional<ReloadingTls> clientCertificate) {
        ClientSSLOptions tls = TlsPolicy.restrict(new ClientSSLOptions())
                .setHostnameVerificationAlgorithm("HTTPS")
                .setTrustOptions(authorities.trustOptions());
        clientCertificate.map(ReloadingTls::keyCertOptions).ifPresent(tls::setKeyCertOptions);
        options.setSslMode(SslMode.VERIFY_FULL).setSslOptions(tls);
        tlsFiles.add(authorities);
        clientCertificate.ifPresent(tlsFiles::add);
    }

    /** Follows the files until the calling verticle is undeployed. */
    public void watch(Vertx vertx) {
        password.ifPresent(file -> file.watch(vertx));
        tlsFiles.forEach(files -> files.watch(vertx));
    }

    public void registerMetrics(Metrics metrics) {
        tlsFiles.forEach(files -> files.registerMetrics(metrics));
    }

    @Override
    public PgConnectOptions get() {
        PgConnectOptions current = new PgConnectOptions(options);
        password.map(ReloadingFiles::get).ifPresent(current::setPassword);
        return current;
    }
}
