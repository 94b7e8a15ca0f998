package io.trivet.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import io.trivet.auth.AuthenticationException;
import io.trivet.auth.Identity;
import io.trivet.auth.OidcProvider;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Finds the users of a provider's token. A known token costs only one hash, on any event loop. New tokens wait on the
 * event loop that created this verifier. One other thread checks them, so forged tokens cannot delay other clients.
 */
public final class OidcVerifier implements TokenVerifier {
    static final int MAX_WAITING_REQUESTS = 2_048;

    /** A request with a longer token counts several times. */
    private static final int BYTES_PER_REQUEST = 2 << 10;

    private static final long DOWNLOAD_TIMEOUT_MILLIS = 5_000;

    private final Context home;
    private final Scheduler scheduler;
    private final Map<String, Source> byIssuer = new HashMap<>();
    private final WorkerExecutor thread;
    private final Map<Bytes, Future<OidcIdentity>> checks = new HashMap<>();
    private final Limit waitingForIssuer;

    /** One provider. Its keys verify only the tokens with its issuer. */
    private record Source(ProviderKeys keys, JwtValidator validator, VerifiedTokens verified, Limit waiting) {}

    public OidcVerifier(Vertx vertx, Scheduler scheduler, List<OidcProvider> providers, LimitRegistry limits) {
        this.waitingForIssuer = limits.open(LimitName.OIDC_CHECKS, MAX_WAITING_REQUESTS);
        this.home = vertx.getOrCreateContext();
        this.scheduler = scheduler;
        for (OidcProvider provider : providers) {
            ProviderKeys keys =
                    new ProviderKeys(new OidcDiscovery(vertx, provider, DOWNLOAD_TIMEOUT_MILLIS), scheduler);
            Limit waiting = limits.open(LimitName.OIDC_CHECKS, MAX_WAITING_REQUESTS);
            byIssuer.put(
                    provider.issuer().toString(),
                    new Source(keys, new JwtValidator(provider), new VerifiedTokens(limits), waiting));
        }
        this.thread = vertx.createSharedWorkerExecutor("trivet-oidc", 1);
    }

    /** Loads the keys in the background, so that a node can start while the provider is down. */
    public void start() {
        byIssuer.values().forEach(source -> source.keys.refreshPeriodically());
    }

    public void stop() {
        byIssuer.values().forEach(source -> source.keys.stop());
    }

    /** Returns whether the last download of each provider's keys succeeded. Any thread may call this. */
    public boolean areProvidersUp() {
        return byIssuer.values().stream().allMatch(source -> source.keys.isReachable());
    }

    @Override
    public Future<Identity> verify(String token, UserDirectory users) {
        if (token.indexOf('.') == token.lastIndexOf('.')) {
            return Future.failedFuture(AuthenticationException.unknownToken());
        }
        Bytes hash = StoredToken.hash(token);
        for (Source source : byIssuer.values()) {
            Optional<OidcIdentity> known =
                    source.verified.find(hash, source.keys.current(), scheduler.wallClockMillis());
            if (known.isPresent()) {
                return Future.succeededFuture(known.get()).map(owner -> identify(owner, users));
            }
        }
        return awaitCheckAtHome(token, hash).map(owner -> identify(owner, users));
    }

    private static Identity identify(OidcIdentity owner, UserDirectory users) {
        Identity.Person person = owner.person();
        List<User> matching = users.byOidcNames(person.subject(), person.groups());
        if (matching.isEmpty()) {
            String groups = person.groups().isEmpty()
                    ? "no groups"
                    : "the groups '" + String.join("', '", new TreeSet<>(person.groups())) + "'";
            throw new AuthenticationException(
                    person.name() + " is signed in, but has no rights here. The token has the subject '"
                            + person.subject() + "' and " + groups + ", which match no user."
                            + " Ask an operator to add one of these with 'trivet users' or 'trivet apply'.",
                    Optional.of(person.subject()));
        }
        return new Identity(
                matching, "oidc", Optional.of(Instant.ofEpochMilli(owner.validUntil())), Optional.of(owner.person()));
    }

    private Future<OidcIdentity> awaitCheckAtHome(String token, Bytes hash) {
        return Future.future(
                result -> home.runOnContext(turn -> awaitCheck(token, hash).onComplete(result)));
    }

    /** Each provider has its own places, because its requests may wait long for a download of its keys. */
    private Future<OidcIdentity> awaitCheck(String token, Bytes hash) {
        Callable<Source> findSource = () -> byIssuer.get(JwtValidator.unverifiedIssuer(token));
        return withPlace(waitingForIssuer, token, () -> thread.executeBlocking(findSource, false))
                .compose(source -> source == null
                        ? Future.failedFuture(new AuthenticationException(JwtValidator.UNKNOWN_ISSUER))
                        : withPlace(source.waiting, token, () -> shareCheck(source, token, hash)));
    }

    private static <T> Future<T> withPlace(Limit places, String token, Supplier<Future<T>> work) {
        int weight = 1 + token.length() / BYTES_PER_REQUEST;
        return places.tryTake(weight)
                ? Future.succeededFuture().compose(now -> work.get()).andThen(done -> places.release(weight))
                : Future.failedFuture(places.name().reached());
    }

    /** Concurrent requests with the same token share one check. */
    private Future<OidcIdentity> shareCheck(Source source, String token, Bytes hash) {
        Future<OidcIdentity> check = checks.computeIfAbsent(hash, first -> check(source, token, hash));
        return check.andThen(done -> checks.remove(hash, check));
    }

    /** An unknown key may be a new key. If the provider cannot tell, the token is neither valid nor invalid. */
    private Future<OidcIdentity> check(Source source, String token, Bytes hash) {
        return validate(source, token, hash)
                .compose(owner -> owner.isPresent()
                        ? Future.succeededFuture(owner)
                        : source.keys.refresh().compose(fresh -> validate(source, token, hash)))
                .map(owner -> owner.orElseThrow(() -> new AuthenticationException(
                        "The token is signed with a key that its issuer does not publish.")));
    }

    private Future<Optional<OidcIdentity>> validate(Source source, String token, Bytes hash) {
        JWKSet current = source.keys.current();
        long now = scheduler.wallClockMillis();
        return thread.executeBlocking(() -> source.validator.validate(token, current, now), false)
                .onSuccess(owner -> owner.ifPresent(identity -> source.verified.add(hash, current, identity)));
    }
}
