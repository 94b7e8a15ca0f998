package io.trivet.blocking;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** A call in progress. Its result goes to a waiting thread or into a {@link CompletableFuture}. */
final class PendingCall<T> {
    private static final int MAX_SUBJECT_CHARS = 200;

    private final BlockingRuntime runtime;
    private final String operation;
    private final String subject;
    private final CompletableFuture<T> result;
    private final Runnable cancel;
    private final long startNanos = System.nanoTime();

    /** @param subject the key, prefix or lock that a failure names; may be empty */
    PendingCall(BlockingRuntime runtime, String operation, String subject, Future<T> result, Runnable cancel) {
        this.runtime = runtime;
        this.operation = operation;
        this.subject = subject;
        this.result = result.toCompletionStage().toCompletableFuture();
        this.cancel = cancel;
    }

    /** An interrupt cancels the call, and the thread stays interrupted. The result still says what has happened. */
    T await() {
        try {
            result.get();
        } catch (InterruptedException interrupted) {
            cancel.run();
            Thread.currentThread().interrupt();
        } catch (ExecutionException failed) {
            // The line below throws this failure.
        }
        return join();
    }

    /** Ignores interrupts. Every call of the Vert.x client has a time limit of its own. */
    T join() {
        Throwable failure = result.handle((value, cause) -> cause).join();
        report(failure);
        if (failure != null) {
            throw describe(failure);
        }
        return result.join();
    }

    CompletableFuture<T> toFuture() {
        Throwable caller = new Throwable();
        CompletableFuture<T> future = new CompletableFuture<>();
        result.whenComplete((value, failure) -> runtime.runCallback(() -> {
            report(failure);
            if (failure == null) {
                future.complete(value);
            } else {
                RuntimeException described = describe(failure);
                described.setStackTrace(caller.getStackTrace());
                future.completeExceptionally(described);
            }
        }));
        // This also covers a future that its user has given up with orTimeout or completeOnTimeout.
        future.whenComplete((value, failure) -> {
            if (failure != null || !result.isDone() || !result.isCompletedExceptionally() && value != result.join()) {
                cancel.run();
            }
        });
        return future;
    }

    private void report(Throwable failure) {
        CallObserver.Outcome outcome = failure == null
                ? CallObserver.Outcome.DONE
                : failure instanceof OutcomeUnknownException
                        ? CallObserver.Outcome.UNKNOWN
                        : CallObserver.Outcome.NOT_DONE;
        Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
        BlockingRuntime.logFailureOf(() -> runtime.observer().onCall(operation, outcome, time));
    }

    /** Creates a new exception, so that it has the present thread's stack. */
    private RuntimeException describe(Throwable failure) {
        String shown = subject.length() > MAX_SUBJECT_CHARS ? subject.substring(0, MAX_SUBJECT_CHARS) + "..." : subject;
        String message =
                "Trivet " + operation + (shown.isEmpty() ? "" : " '" + shown + "'") + ": " + failure.getMessage();
        return failure instanceof TrivetException known
                ? known.withMessage(message)
                : new IllegalStateException(message, failure);
    }
}
