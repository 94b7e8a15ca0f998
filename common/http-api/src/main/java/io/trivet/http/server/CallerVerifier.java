package io.trivet.http.server;

import io.trivet.auth.AuthenticationException;
import io.trivet.auth.Authenticator;
import io.trivet.auth.Credentials;
import io.trivet.auth.Identity;
import io.trivet.auth.OidcSettings.SignIn;
import io.trivet.auth.Privilege;
import io.trivet.core.routing.UnavailableException;
import io.trivet.http.connection.ClientConnection;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Authenticates the caller of a request, and again while the request stays open. Runs on the server's event loop. */
record CallerVerifier(Vertx vertx, Authenticator authenticator, CredentialsReader reader, Optional<SignIn> signIn) {
    /** The field of a refusal that names the owner of a valid token without a user. */
    static final String SUBJECT = "subject";

    static final long RECHECK_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(CallerVerifier.class);
    private static final long TIMEOUT_SECONDS = 10;

    /** Without credentials, every client is a user. */
    boolean isEnabled() {
        return authenticator.isEnabled();
    }

    /** Fails with a {@link ProblemException}. The future is already complete, unless a token verifier needs time. */
    Future<Caller> identify(MultiMap headers, HttpConnection connection, Privilege privilege) {
        Credentials credentials = reader.read(headers, connection);
        Caller.Origin origin = new Caller.Origin(ClientConnection.of(connection)::isOpen, this::recheck);
        return authenticate(credentials).map(identity -> new Caller(credentials, identity, privilege, origin));
    }

    /** Fails with a {@link ProblemException} if the same request would be refused now. */
    Future<Void> recheck(Caller caller) {
        return Future.succeededFuture(caller.credentials())
                .compose(this::authenticate)
                .map(identity -> {
                    caller.recheck(identity);
                    return null;
                });
    }

    /** Repeats {@link #recheck} until the response has ended, or until a check fails. */
    void recheckUntil(Future<Void> ended, Caller caller, Consumer<Throwable> onRefusal) {
        if (!authenticator.isEnabled() || ended.isComplete()) {
            return;
        }
        vertx.setTimer(
                RECHECK_MILLIS,
                timer -> recheck(caller).onComplete(result -> {
                    if (result.succeeded()) {
                        recheckUntil(ended, caller, onRefusal);
                    } else if (!ended.isComplete()) {
                        onRefusal.accept(result.cause());
                    }
                }));
    }

    private Future<Identity> authenticate(Credentials credentials) {
        Future<Identity> identity = authenticator.authenticate(credentials);
        if (identity.succeeded()) {
            // A verifier's own future may be bound to another thread.
            return Future.succeededFuture(identity.result());
        }
        if (identity.failed()) {
            return refuse(identity.cause());
        }
        return Future.fromCompletionStage(identity.toCompletionStage(), vertx.getOrCreateContext())
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .recover(this::refuse);
    }

    private Future<Identity> refuse(Throwable cause) {
        if (cause instanceof AuthenticationException invalid) {
            ProblemException problem = new ProblemException(ProblemType.UNAUTHENTICATED, cause.getMessage())
                    .withHeader("WWW-Authenticate", "Bearer realm=\"trivet\"");
            if (invalid.subject().isPresent()) {
                problem = problem.withField(SUBJECT, invalid.subject().get());
            }
            return Future.failedFuture(
                    signIn.isPresent()
                            ? problem.withField("sign_in", signIn.get().toJson())
                            : problem);
        }
        if (cause instanceof UnavailableException) {
            return Future.failedFuture(new ProblemException(
                    ProblemType.UNAVAILABLE,
                    "This node has not joined the cluster yet, so it admits only emergency operators."
                            + " Nothing was changed. Use another node, or see /health/ready."));
        }
        LOG.debug("cannot verify a token", cause);
        return Future.failedFuture(ProblemException.unavailable(
                cause,
                "This node cannot verify the token, because it is busy or cannot load the keys of the token's provider."
                        + " Nothing was changed. Retry later, or see the node's log."));
    }
}
