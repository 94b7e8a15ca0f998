package io.trivet.worker.store.connection;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.PgException;
import io.vertx.pgclient.impl.PgConnectionFactory;
import io.vertx.pgclient.impl.PgConnectionImpl;
import java.io.FileNotFoundException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.PKIXReason;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;

/** Opens one connection, and tells an operator what to do if the login fails. */
final class PostgresLoginAttempt {
    private static final String LOGIN_NOT_ALLOWED = "28000";

    private final PgConnectOptions options;
    private volatile Optional<CertificateException> rejection = Optional.empty();

    PostgresLoginAttempt(PgConnectOptions options) {
        this.options = new PgConnectOptions(options);
    }

    /**
     * Does the same as {@link PgConnection#connect}, but closes the socket after a failure. The driver leaves it open
     * if the server has no TLS, so each retry would occupy another PostgreSQL process for a minute.
     */
    Future<PgConnection> connect(Vertx vertx) {
        ContextInternal context = (ContextInternal) vertx.getOrCreateContext();
        PgConnectionFactory factory;
        try {
            recordRejection(vertx);
            factory = new PgConnectionFactory(context.owner());
        } catch (Exception e) {
            return context.failedFuture(e);
        }
        return factory.connect((Context) context, options)
                .<PgConnection>map(socket -> {
                    PgConnectionImpl connection = new PgConnectionImpl(factory, context, socket, true);
                    socket.init(connection);
                    return connection;
                })
                .onFailure(cause -> factory.close());
    }

    private void recordRejection(Vertx vertx) throws Exception {
        if (usesTls()) {
            ClientSSLOptions tls = options.getSslOptions().copy();
            X509ExtendedTrustManager verifier = (X509ExtendedTrustManager)
                    tls.getTrustOptions().getTrustManagerFactory(vertx).getTrustManagers()[0];
            tls.setTrustOptions(
                    TrustOptions.wrap(new RecordingTrustManager(verifier, cause -> rejection = Optional.of(cause))));
            options.setSslOptions(tls);
        }
    }

    private boolean usesTls() {
        return options.getSslOptions() != null;
    }

    /** Returns nothing if the failure explains itself. */
    Optional<String> explain(Throwable failure) {
        if (rejection.isPresent()) {
            return rejection.map(PostgresLoginAttempt::explainRejection);
        }
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof PgException error && LOGIN_NOT_ALLOWED.equals(error.getSqlState())) {
            return Optional.of(
                    error.getErrorMessage() + ". Check POSTGRES_USER and pg_hba.conf. If PostgreSQL requires "
                            + (usesTls()
                                    ? "a client certificate, set POSTGRES_CERT to one for this user."
                                    : "TLS, set POSTGRES_CA."));
        }
        if (failure instanceof SSLException || message.contains("SSL handshake failed")) {
            return Optional.of(
                    message + ". See PostgreSQL's log, and check that its ssl_ca_file trusts POSTGRES_CERT.");
        }
        if (failure instanceof FileNotFoundException) {
            return Optional.of("this directory has no socket for this port. Start PostgreSQL, or check POSTGRES_HOST.");
        }
        if (message.contains("does not handle SSL")) {
            return Optional.of(
                    "PostgreSQL does not offer TLS, which POSTGRES_CA requires. Set ssl = on in postgresql.conf.");
        }
        if (message.contains("password") && options.getPassword().isEmpty()) {
            return Optional.of("PostgreSQL requires a password. Set POSTGRES_PASSWORD or POSTGRES_PASSWORD_FILE.");
        }
        return Optional.empty();
    }

    private static String explainRejection(CertificateException rejection) {
        for (Throwable cause = rejection; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return "PostgreSQL's certificate has expired (" + cause.getMessage()
                        + "). Renew it, and reload PostgreSQL.";
            }
            if (cause instanceof CertPathBuilderException
                    || cause instanceof CertPathValidatorException invalid
                            && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR) {
                return "PostgreSQL's certificate is not signed by an authority in POSTGRES_CA."
                        + " Add the server's authority to that file.";
            }
        }
        return "PostgreSQL's certificate was rejected (" + rejection.getMessage()
                + "). It must be a valid server certificate for the name or address in POSTGRES_HOST.";
    }
}
