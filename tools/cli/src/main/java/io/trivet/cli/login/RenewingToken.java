package io.trivet.cli.login;

import io.trivet.cli.terminal.CliFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Supplies and renews the token of a sign-in. While the provider is down, the token lasts until it expires. */
public final class RenewingToken implements Supplier<Future<String>> {
    private static final long RETRY_MILLIS = 5_000;

    private final LoginFile file;
    private volatile Login login;
    private CompletableFuture<Void> renewal = CompletableFuture.completedFuture(null);
    private long nextAttempt;

    /** Blocks for the first renewal, so that the renewal does not count towards the timeout of a request. */
    public RenewingToken(LoginFile file, Login saved) {
        this.file = file;
        this.login = saved;
        if (saved.needsRenewal()) {
            renew();
            nextAttempt = System.currentTimeMillis() + RETRY_MILLIS;
        }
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
                                + " Run 'trivet login' to sign in again, or 'trivet logout' to stop using this token.");
            }
        }
    }
}
