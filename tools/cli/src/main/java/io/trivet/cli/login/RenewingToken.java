package io.trivet.cli.login;

import io.trivet.cli.terminal.CliFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Supplies and renews the token of a sign-in. While the provider is down, the token lasts until it expires. */
public final class RenewingToken implements Supplier<Future<String>> {
    private static final long RETRY_MILLIS = 5_000;
    private static final long EXIT_WAIT_MILLIS = 2_000;

    private final LoginFile file;
    private final String advice;
    private volatile Login login;
    private volatile CompletableFuture<Void> renewal = CompletableFuture.completedFuture(null);
    private long nextAttempt;

    /**
     * Blocks only to renew an expired token, so that this does not count towards the timeout of a request. A short
     * command leaves a valid token alone, so that a silent provider cannot delay it.
     *
     * @param advice ends the message about an expired token
     */
    public RenewingToken(LoginFile file, Login saved, String advice) {
        this.file = file;
        this.login = saved;
        this.advice = advice;
        if (saved.hasExpired()) {
            renew();
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::awaitRenewalBriefly));
        nextAttempt = Math.min(System.currentTimeMillis() + RETRY_MILLIS, login.expiresAt());
    }

    @Override
    public synchronized Future<String> get() {
        if (login.needsRenewal() && renewal.isDone() && System.currentTimeMillis() >= nextAttempt) {
            nextAttempt = System.currentTimeMillis() + RETRY_MILLIS;
            renewal = CompletableFuture.runAsync(this::renew, task -> new Thread(task, "token-renewal").start());
        }
        return login.hasExpired()
                ? Future.fromCompletionStage(renewal, Vertx.currentContext()).map(renewed -> login.accessToken())
                : Future.succeededFuture(login.accessToken());
    }

    /** The provider may already have replaced the refresh token, and an exit would lose the new one. */
    private void awaitRenewalBriefly() {
        renewal.copy()
                .exceptionally(failure -> null)
                .completeOnTimeout(null, EXIT_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private void renew() {
        try {
            // Another command may have renewed the token already.
            login = file.update(saved ->
                            saved.map(old -> old.needsRenewal() ? new ProviderClient(old.provider()).renew(old) : old))
                    .orElseThrow(() -> new CliFailure(CliFailure.NOT_DONE, "You have signed out."));
        } catch (CliFailure failure) {
            if (login.hasExpired()) {
                throw new CliFailure(
                        failure.exitCode(),
                        "Your token has expired, and cannot be renewed. " + failure.getMessage()
                                + " Run 'trivet login' to sign in again, or 'trivet logout' to stop using this token."
                                + advice);
            }
        }
    }
}
