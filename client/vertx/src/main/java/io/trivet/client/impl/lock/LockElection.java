package io.trivet.client.impl.lock;

import io.trivet.api.LockStatus;
import io.trivet.client.LeaderElection;
import io.trivet.client.LockRequest;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.ResponseTimes;
import io.trivet.client.impl.call.VertxContext;
import io.trivet.client.impl.lock.LockRequests.Snapshot;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.Objects;
import java.util.Optional;

/** Implements {@link LeaderElection}: the leader holds a lock, and observers follow its holder with long polls. */
public record LockElection(LockManager locks, LockSpec spec) implements LeaderElection {
    @Override
    public LockRequest campaign(String candidate) {
        return new QueuedLock(locks, spec.withOwner(Objects.requireNonNull(candidate, "candidate"))).request();
    }

    @Override
    public Future<Optional<String>> leader() {
        return new QueuedLock(locks, spec).status().map(LockElection::leaderOf);
    }

    @Override
    public Future<Observation> observe(Handler<Optional<String>> observer) {
        Objects.requireNonNull(observer, "observer");
        return locks.dispatcher()
                .call("lock-status", LockRequests.read(spec, null, 0), null)
                .map(first -> new HolderObservation(locks.dispatcher(), spec, observer).start(first));
    }

    private static Optional<String> leaderOf(LockStatus lock) {
        return lock.holders().stream().findFirst().map(LockStatus.Holder::owner);
    }

    /** Polls on the client's event loop, and reports each term once on the caller's context. */
    private static final class HolderObservation implements Observation {
        private final CallDispatcher dispatcher;
        private final LockSpec spec;
        private final Handler<Optional<String>> observer;
        private final VertxContext caller = VertxContext.current();
        private final Promise<Void> ended = Promise.promise();
        private Promise<Problem> abortCall = Promise.promise();

        HolderObservation(CallDispatcher dispatcher, LockSpec spec, Handler<Optional<String>> observer) {
            this.dispatcher = dispatcher;
            this.spec = spec;
            this.observer = observer;
        }

        Observation start(Snapshot first) {
            Closeable closeHook = done -> {
                close();
                done.succeed();
            };
            caller.addCloseHook(closeHook);
            ended.future().onComplete(over -> caller.removeCloseHook(closeHook));
            // Dispatching hands an observer's exception to Vert.x, as for all later reports.
            caller.dispatch(() -> observer.handle(leaderOf(first.status())));
            dispatcher.context().runOnContext(now -> poll(first, 0));
            return this;
        }

        private void poll(Snapshot known, long delayMillis) {
            if (ended.future().isComplete()) {
                return;
            }
            long waitMillis = LockRequests.maxWaitMillis(dispatcher.options());
            NodeRequest<Snapshot> call = LockRequests.read(spec, known, waitMillis);
            abortCall = Promise.promise();
            call.abortedBy = abortCall.future();
            dispatcher
                    .run(call, delayMillis, dispatcher.deadline(null) + waitMillis)
                    .onComplete(answer -> {
                        if (answer.succeeded()) {
                            report(known, answer.result());
                        } else if (call.failure.isTemporary()) {
                            poll(known, ResponseTimes.MAX_BACKOFF_MILLIS);
                        } else if (dispatcher.isClosed()) {
                            ended.tryComplete();
                        } else {
                            ended.tryFail(answer.cause());
                        }
                    });
        }

        /** The next poll waits for the observer, so that reports cannot pile up. */
        private void report(Snapshot known, Snapshot current) {
            caller.runOnContext(now -> {
                if (!current.etag().equals(known.etag()) && !ended.future().isComplete()) {
                    caller.dispatch(() -> observer.handle(leaderOf(current.status())));
                }
                dispatcher.context().runOnContext(later -> poll(current, 0));
            });
        }

        @Override
        public Future<Void> ended() {
            return dispatcher.forCaller(ended.future());
        }

        @Override
        public void close() {
            if (ended.tryComplete()) {
                dispatcher.context().runOnContext(now -> abortCall.complete(Problem.closed()));
            }
        }
    }
}
