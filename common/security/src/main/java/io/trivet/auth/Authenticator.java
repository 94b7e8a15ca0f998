package io.trivet.auth;

import io.trivet.core.data.Bytes;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.StoredUsers;
import io.vertx.core.Future;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Finds the user that credentials belong to. The result is immediate, unless a {@link TokenVerifier} needs time. */
public final class Authenticator {
    private static final Identity ANONYMOUS = new Identity(User.ANONYMOUS, "none", Optional.empty());
    private static final Identity OF_TOKEN = new Identity(User.OF_TOKEN, "token", Optional.empty());

    private final Optional<Bytes> operatorTokenHash;
    private final Supplier<UserDirectory> file;
    private final Optional<TokenVerifier> verifier;
    private final LongSupplier wallClock;
    private final boolean enabled;
    private volatile KnownUsers known = KnownUsers.of(UserDirectory.EMPTY, Optional.empty());

    /**
     * Authentication is off only if all three sources are absent. An empty users file admits nobody.
     *
     * @param users supplies the current content of the users file
     * @param verifier gets the tokens that the other two sources do not know
     */
    public Authenticator(
            Optional<String> operatorToken,
            Optional<Supplier<UserDirectory>> users,
            Optional<TokenVerifier> verifier,
            LongSupplier wallClock) {
        this.operatorTokenHash = operatorToken.map(StoredToken::hash);
        this.file = users.orElse(() -> UserDirectory.EMPTY);
        this.verifier = verifier;
        this.wallClock = wallClock;
        this.enabled = operatorToken.isPresent() || users.isPresent() || verifier.isPresent();
    }

    public boolean isEnabled() {
        return enabled;
    }

    /** Counts the users that are configured, whether or not they send requests. */
    public boolean hasSeveralUsers() {
        return users().accepted().size() + (operatorTokenHash.isPresent() ? 1 : 0) > 1;
    }

    public KnownUsers users() {
        if (known.file() != file.get()) {
            synchronized (this) {
                known = KnownUsers.of(file.get(), known.stored());
            }
        }
        return known;
    }

    /** @throws IllegalArgumentException if the users are malformed */
    public synchronized void useCluster(StoredUsers stored) {
        known = KnownUsers.of(file.get(), Optional.of(stored));
    }

    /** Fails with an {@link AuthenticationException} if the credentials are not valid now. */
    public Future<Identity> authenticate(Credentials credentials) {
        KnownUsers users = users();
        Future<Identity> identity = lookUp(credentials, users.accepted());
        if (users.stored().isPresent()
                || users.emergencyOperators().isEmpty()
                || credentials instanceof Credentials.None) {
            return identity;
        }
        // The cluster may have added or removed this user. After a 401, clients would not try another node.
        return identity.transform(found -> {
            List<User> certain = (found.succeeded() ? found.result().users() : List.<User>of())
                    .stream()
                            .filter(user -> user == User.OF_TOKEN
                                    || users.emergencyOperators().contains(user))
                            .toList();
            return certain.isEmpty()
                    ? Future.failedFuture(UnavailableException.noClusterMap())
                    : Future.succeededFuture(found.result().withUsers(certain));
        });
    }

    private Future<Identity> lookUp(Credentials credentials, UserDirectory directory) {
        if (!enabled) {
            return Future.succeededFuture(ANONYMOUS);
        } else if (credentials instanceof Credentials.BearerToken bearer) {
            return byToken(bearer.token(), directory);
        } else if (credentials instanceof Credentials.VerifiedCertificate certificate) {
            return byCertificate(certificate, directory);
        }
        return reject("The request has no token. Send one header 'Authorization: Bearer <token>'.");
    }

    private Future<Identity> byToken(String token, UserDirectory directory) {
        Bytes hash = StoredToken.hash(token);
        // TOKEN may be guessable, so timing must not even reveal its hash.
        if (operatorTokenHash.isPresent()
                && MessageDigest.isEqual(operatorTokenHash.get().array(), hash.array())) {
            return Future.succeededFuture(OF_TOKEN);
        }
        return directory
                .byTokenHash(hash)
                .map(this::unlessExpired)
                .or(() -> verifier.map(other -> other.verify(token, directory)))
                .orElseGet(() -> Future.failedFuture(AuthenticationException.unknownToken()));
    }

    private Future<Identity> byCertificate(Credentials.VerifiedCertificate certificate, UserDirectory directory) {
        return directory
                .byCommonName(certificate.commonName())
                .map(user -> unlessExpired(new Identity(user, "certificate", Optional.of(certificate.expires()))))
                .orElseGet(() -> reject("No user has the common name '" + certificate.commonName()
                        + "' of your client certificate. Send a token, or ask an operator to add this name."));
    }

    private Future<Identity> unlessExpired(Identity identity) {
        Instant expires = identity.expires().orElseThrow();
        return Instant.ofEpochMilli(wallClock.getAsLong()).isBefore(expires)
                ? Future.succeededFuture(identity)
                : reject("The " + identity.method() + " expired at " + expires + ". Ask an operator for a new one.");
    }

    private static Future<Identity> reject(String message) {
        return Future.failedFuture(new AuthenticationException(message));
    }
}
