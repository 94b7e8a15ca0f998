package io.trivet.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import io.trivet.auth.AuthenticationException;
import io.trivet.auth.Identity;
import io.trivet.auth.OidcSettings;
import io.trivet.auth.StoredToken;
import io.trivet.auth.TokenVerifier;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the user of a provider's token. A known token costs only one hash, on any event loop. New tokens wait on the
 * event loop that created this verifier. One other thread checks them, so forged tokens cannot delay other clients.
 */
public final class OidcVerifier implements TokenVerifier {
    static final int MAX_WAITING_REQUESTS = 2_048;

    /** A request with a longer token counts several times. */
    private static final int BYTES_PER_REQUEST = 2 << 10;

    private static final long DOWNLOAD_TIMEOUT_MILLIS = 5_000;

    private final Context home;
    private final Scheduler scheduler;
    private final ProviderKeys keys;
    private final JwtValidator validator;
    private final WorkerExecutor thread;
    private final VerifiedTokens verified;
    private final Map<Bytes, Future<OidcIdentity>> checks = new HashMap<>();
    private final Limit waiting;

    public OidcVerifier(Vertx vertx, Scheduler scheduler, OidcSettings settings, LimitRegistry limits) {
        this.verified = new VerifiedTokens(limits);
        this.waiting = limits.open(LimitName.OIDC_CHECKS, MAX_WAITING_REQUESTS);
        this.home = vertx.getOrCreateContext();
        this.scheduler = scheduler;
        this.keys = new ProviderKeys(new OidcDiscovery(vertx, settings, DOWNLOAD_TIMEOUT_MILLIS), scheduler);
        this.validator = new JwtValidator(settings);
        this.thread = vertx.createSharedWorkerExecutor("trivet-oidc", 1);
    }

    /** Loads the keys in the background, so that a node can start while the provider is down. */
    public void start() {
        keys.refreshPeriodically();
    }

    public void stop() {
        keys.stop();
    }

    /** Returns whether the last download of the keys succeeded. Any thread may call this. */
    public boolean isProviderUp() {
        return keys.isReachable();
    }

    @Override
    public Future<Identity> verify(String token, UserDirectory users) {
        if (token.indexOf('.') == token.lastIndexOf('.')) {
            return Future.failedFuture(AuthenticationException.unknownToken());
        }
        Bytes hash = StoredToken.hash(token);
        return verified.find(hash, keys.current(), scheduler.wallClockMillis())
                .map(Future::succeededFuture)
                .orElseGet(() -> awaitCheckAtHome(token, hash))
                .map(owner -> identify(owner, users));
    }

    private static Identity identify(OidcIdentity owner, UserDirectory users) {
        Optional<String> subject = Optional.of(owner.subject());
        User user = users.byOidcNames(owner.subject(), owner.groups())
                .orElseThrow(() -> new AuthenticationException(
                        "The token is valid, but no user has its subject '" + owner.subject()
                                + "' or one of its groups. Ask an operator to add them with 'trivet users'.",
                        subject));
        return new Identity(user, "oidc", Optional.of(Instant.ofEpochMilli(owner.validUntil())), subject);
    }

    private Future<OidcIdentity> awaitCheckAtHome(String token, Bytes hash) {
        return Future.future(
                result -> home.runOnContext(turn -> awaitCheck(token, hash).onComplete(result)));
    }

    /** Concurrent requests with the same token share one check. */
    private Future<OidcIdentity> awaitCheck(String token, Bytes hash) {
        int weight = 1 + token.length() / BYTES_PER_REQUEST;
        if (!waiting.hasRoom(weight)) {
            return Future.failedFuture(waiting.refuse().reached());
        }
        Future<OidcIdentity> check = checks.computeIfAbsent(hash, first -> check(token, hash));
        waiting.add(weight);
        return check.andThen(done -> {
            waiting.release(weight);
            checks.remove(hash, check);
        });
    }

    /** An unknown key may be a new key. If the provider cannot tell, the token is neither valid nor invalid. */
    private Future<OidcIdentity> check(String token, Bytes hash) {
        return validate(token, hash)
                .compose(owner -> owner.isPresent()
                        ? Future.succeededFuture(owner)
                        : keys.refresh().compose(fresh -> validate(token, hash)))
                .map(owner -> owner.orElseThrow(() -> new AuthenticationException(
                        "The token is signed with a key that OIDC_ISSUER does not publish.")));
    }

    private Future<Optional<OidcIdentity>> validate(String token, Bytes hash) {
        JWKSet current = keys.current();
        long now = scheduler.wallClockMillis();
        return thread.executeBlocking(() -> validator.validate(token, current, now), false)
                .onSuccess(owner -> owner.ifPresent(identity -> verified.add(hash, current, identity)));
    }
}
