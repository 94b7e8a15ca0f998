package io.trivet.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the provider's public keys up to date. The last known keys stay in use while the provider is down. */
final class ProviderKeys {
    /** Anyone can send a token with an unknown key, so downloads need a rate limit. */
    static final long MIN_PAUSE_MILLIS = 5_000;

    static final long REFRESH_MILLIS = 300_000;

    private static final long RETRY_MILLIS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(ProviderKeys.class);

    private final OidcDiscovery discovery;
    private final Scheduler scheduler;
    private volatile JWKSet keys = new JWKSet();
    private Future<Void> download = Future.succeededFuture();
    private long earliestDownload = Long.MIN_VALUE;
    private volatile boolean reachable;
    private boolean stopped;

    ProviderKeys(OidcDiscovery discovery, Scheduler scheduler) {
        this.discovery = discovery;
        this.scheduler = scheduler;
    }

    /** Returns the same instance until the keys change. Any thread may call this. */
    JWKSet current() {
        return keys;
    }

    boolean isReachable() {
        return reachable;
    }

    void refreshPeriodically() {
        if (!stopped) {
            refresh()
                    .onComplete(result -> scheduler.schedule(
                            result.succeeded() ? REFRESH_MILLIS : RETRY_MILLIS, this::refreshPeriodically));
        }
    }

    void stop() {
        stopped = true;
    }

    /** Starts a download, or returns the result of a running or recent download. */
    Future<Void> refresh() {
        if (download.isComplete() && scheduler.nowMillis() >= earliestDownload) {
            download = discovery
                    .downloadKeys()
                    .andThen(result -> {
                        earliestDownload = scheduler.nowMillis() + MIN_PAUSE_MILLIS;
                        if (result.succeeded()) {
                            accept(result.result());
                        } else if (!stopped) {
                            report(result.cause());
                        }
                        reachable = result.succeeded();
                    })
                    .mapEmpty();
        }
        return download;
    }

    private void accept(JWKSet downloaded) {
        boolean changed = !Set.copyOf(downloaded.getKeys()).equals(Set.copyOf(keys.getKeys()));
        if (changed) {
            keys = downloaded;
        }
        if (changed || !reachable) {
            LOG.atInfo()
                    .addKeyValue("issuer", discovery.settings().issuer())
                    .addKeyValue("keys", keys.size())
                    .log("Loaded the keys of the OpenID Connect provider");
        }
    }

    private void report(Throwable failure) {
        String cause =
                failure.getCause() == null ? "" : " (" + failure.getCause().getMessage() + ")";
        LOG.warn(
                "Cannot load the keys of the OpenID Connect provider {}: {}. The {} known keys stay in use."
                        + " Check the provider, and its issuer and certificate authority in this node's settings.",
                discovery.settings().issuer(),
                (failure.getMessage() + cause).replaceAll("\\p{Cntrl}", " "),
                keys.size());
    }
}
