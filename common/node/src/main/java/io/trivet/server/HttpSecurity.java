package io.trivet.server;

import io.trivet.audit.AuditLog;
import io.trivet.auth.AuthSettings;
import io.trivet.auth.Authenticator;
import io.trivet.auth.NodeAuthentication;
import io.trivet.auth.OidcProvider;
import io.trivet.auth.TokenVerifier;
import io.trivet.core.Scheduler;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.trivet.http.server.HttpAuditor;
import io.trivet.oidc.OidcVerifier;
import io.trivet.telemetry.Metrics;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;

/** Starts and stops the services that guard a node's HTTP API: users, OpenID Connect and the audit log. */
final class HttpSecurity {
    private static final Duration AUDIT_CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final Metrics metrics;
    private final AuthSettings auth;
    private final Optional<OidcVerifier> oidc;
    private final NodeAuthentication authentication;
    private final Optional<HttpAuditor> auditor;

    HttpSecurity(Vertx vertx, Scheduler scheduler, ServerSettings settings, Metrics metrics, LimitRegistry limits) {
        this.vertx = vertx;
        this.metrics = metrics;
        this.auth = settings.api().access().auth();
        this.oidc = Optional.of(auth.oidc().providers())
                .filter(providers -> !providers.isEmpty())
                .map(providers -> new OidcVerifier(vertx, scheduler, providers, limits));
        this.authentication = new NodeAuthentication(vertx, auth, oidc.map(TokenVerifier.class::cast));
        this.auditor = settings.audit()
                .map(audit -> new HttpAuditor(new AuditLog(audit, settings.name(), System::currentTimeMillis, limits)));
        registerMetrics();
    }

    private void registerMetrics() {
        authentication.registerMetrics(metrics);
        metrics.gauge(
                "oidc.provider.down",
                "1 while this node cannot load the keys of an OpenID Connect provider, otherwise 0",
                () -> oidc.map(OidcVerifier::areProvidersUp).orElse(true) ? 0 : 1);
        for (AuditLog.Loss reason : AuditLog.Loss.values()) {
            metrics.functionCounter(
                    "audit.lost",
                    "Lines that are missing from the audit log",
                    () -> auditor.map(active -> active.log().lost(reason)).orElse(0L),
                    "reason",
                    reason.label());
        }
    }

    void useUsersOf(ClusterMap map) {
        authentication.useCluster(map.users());
    }

    Authenticator authenticator() {
        return authentication.authenticator();
    }

    Optional<HttpAuditor> auditor() {
        return auditor;
    }

    /** Fails with an {@link InvalidSettingsException} if the node must not listen. */
    Future<Void> load(String httpHost, boolean https) {
        return authentication
                .start(httpHost, https)
                .compose(loaded -> vertx.<Void>executeBlocking(() -> {
                    auth.oidc().providers().forEach(this::watchAuthorities);
                    return null;
                }));
    }

    Future<Void> start() {
        return vertx.<Void>executeBlocking(() -> {
                    auditor.ifPresent(active -> active.log().start());
                    return null;
                })
                .onSuccess(opened -> oidc.ifPresent(OidcVerifier::start));
    }

    String usersFileHash() {
        return authentication.fileHash();
    }

    /** Otherwise a wrong or expired file would look like an outage of the provider. */
    private void watchAuthorities(OidcProvider provider) {
        if (provider.authorities().isPresent()) {
            String setting = provider.prefix() + "OIDC_CA";
            ReloadingTls.load(new TlsFiles(setting, provider.authorities(), Optional.empty(), Optional.empty()))
                    .watch(vertx)
                    .registerMetrics(metrics);
        }
    }

    /** Call this after the HTTP server has stopped. Completes when the audit log is written. */
    Future<Void> stop() {
        oidc.ifPresent(OidcVerifier::stop);
        if (auditor.isEmpty()) {
            return Future.succeededFuture();
        }
        auditor.get().stop();
        return vertx.executeBlocking(
                () -> {
                    auditor.get().log().close(AUDIT_CLOSE_TIMEOUT);
                    return null;
                },
                false);
    }
}
