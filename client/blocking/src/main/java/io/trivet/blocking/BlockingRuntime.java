package io.trivet.blocking;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.client.TrivetClientOptions;
import io.trivet.client.impl.ClusterClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the Vert.x client on one event loop of its own, and keeps the application's code off that loop. */
final class BlockingRuntime {
    private static final System.Logger LOG = System.getLogger(Trivet.class.getName());
    private static final long CLOSE_SECONDS = 10;
    private static final String CANCELLED = "The call was cancelled.";

    private final Vertx vertx;
    private final ClusterClient client;
    private final CallObserver observer;

    /** Has as many threads as callbacks are running, so that a slow callback delays no other. Idle threads end. */
    private final Executor callbacks = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "trivet-callback");
        thread.setDaemon(true);
        return thread;
    });

    /** @param tokenSupplier null for a fixed token or none */
    BlockingRuntime(TrivetClientOptions options, @Nullable Supplier<String> tokenSupplier, CallObserver observer) {
        this.observer = observer;
        VertxOptions oneLoop = new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true);
        oneLoop.getFileSystemOptions().setClassPathResolvingEnabled(false);
        vertx = Vertx.vertx(oneLoop);
        if (tokenSupplier != null) {
            options.setTokenSupplier(() -> Future.fromCompletionStage(
                    CompletableFuture.supplyAsync(tokenSupplier, callbacks), vertx.getOrCreateContext()));
        }
        try {
            client = new ClusterClient(vertx, options);
        } catch (RuntimeException invalid) {
            vertx.close();
            throw invalid;
        }
    }

    ClusterClient client() {
        return client;
    }

    /** Starts a call that ends if it is cancelled. */
    <T> PendingCall<T> start(String operation, String subject, Function<ClusterClient, Future<T>> call) {
        Promise<Void> cancelled = Promise.promise();
        return track(operation, subject, call.apply(client.cancelledBy(cancelled.future())), cancelled::tryComplete);
    }

    /** @param cancel must make the result complete promptly */
    <T> PendingCall<T> track(String operation, String subject, Future<T> result, Runnable cancel) {
        return new PendingCall<>(this, operation, subject, result, cancel);
    }

    /** Waits for a read that cannot be cancelled. An interrupt only ends the wait. */
    <T> T await(String operation, String subject, Future<T> read) {
        return open(operation, subject, read, unwanted -> {});
    }

    /** Waits for the start of a watch. An interrupt ends the wait, and closes the watch as soon as it has started. */
    <T> T open(String operation, String subject, Future<T> opening, Consumer<T> close) {
        return open(operation, subject, opening, close, () -> new NotDoneException("cancelled", CANCELLED));
    }

    /** Like {@link #open}, for a call that writes a key. That write goes on after an interrupt. */
    <T> T own(String operation, String key, Future<T> writing, Consumer<T> release) {
        String message = CANCELLED + " The key may exist for a moment, but nobody renews it.";
        return open(
                operation,
                key,
                writing,
                release,
                () -> new OutcomeUnknownException("cancelled", message, Map.of(), null));
    }

    private <T> T open(
            String operation, String subject, Future<T> opening, Consumer<T> close, Supplier<Throwable> interrupted) {
        Promise<T> result = Promise.promise();
        opening.onComplete(
                opened -> {
                    if (!result.tryComplete(opened)) {
                        close.accept(opened);
                    }
                },
                result::tryFail);
        return track(operation, subject, result.future(), () -> result.tryFail(interrupted.get()))
                .await();
    }

    CallObserver observer() {
        return observer;
    }

    /** Runs the application's code on another thread, and logs its exceptions. */
    void runCallback(Runnable callback) {
        callbacks.execute(() -> logFailureOf(callback));
    }

    static void logFailureOf(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException | Error failure) {
            warn("A listener of Trivet has failed.", failure);
        }
    }

    static void warn(String message, Throwable cause) {
        LOG.log(System.Logger.Level.WARNING, message, cause);
    }

    void close() {
        client.close()
                .toCompletionStage()
                .toCompletableFuture()
                .exceptionally(failure -> null)
                .join();
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
