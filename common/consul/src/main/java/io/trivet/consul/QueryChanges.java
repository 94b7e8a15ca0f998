package io.trivet.consul;

import java.util.function.Predicate;
import java.util.function.Consumer;
import java.util.Optional;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.ProblemException;
import io.trivet.http.endpoint.WatchEndpoint;
import io.trivet.http.HttpApi;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.Change;
import io.trivet.core.data.Bytes;
import io.trivet.core.Scheduler;

/** Reports when the result of a query may have changed: after a write, an expiry, or the end of a holder (I6). */
final class QueryChanges {
    private static final long MIN_TIMER_MILLIS = 200;

    /** Bounds the memory of a query. With more holders, the end of any session counts as a change. */
    private static final int MAX_HOLDERS = 64;

    private final HttpApi.Services services;
    private final Runnable onChange;
    private final Consumer<ProblemException> onEnd;
    private final WatchHub.Subscription keys;
    private Optional<WatchHub.Subscription> sessions = Optional.empty();
    private Predicate<Bytes> mayBeHolder = record -> true;
    private Scheduler.Cancellable timer = () -> {};

    /** Throws a {@link ProblemException} if this node has too many watchers. */
    QueryChanges(HttpApi.Services services, ConsulQuery query, Runnable onChange, Consumer<ProblemException> onEnd) {
        this.services = services;
        this.onChange = onChange;
        this.onEnd = onEnd;
        this.keys = watch(query.key(), change -> query.isPrefix() || change.key().equals(query.key())).orElseThrow(WatchEndpoint::cannotWatch);
    }

    /** The read may find new holders. */
    void beforeRead() {
        mayBeHolder = record -> true;
        timer.cancel();
    }

    void afterRead(ConsulQuery.Result result) {
        if (result.holders().size() <= MAX_HOLDERS) {
            mayBeHolder = result.holders()::contains;
        }
        long millis = Math.min(result.changesAt() - services.keys().wallClock(), Integer.MAX_VALUE);
        timer = services.scheduler().schedule(Math.max(MIN_TIMER_MILLIS, millis), onChange);
        if (sessions.isEmpty() && !result.holders().isEmpty()) {
            sessions = watch(ConsulSession.PREFIX, change -> change.metadata().contentType().equals(ConsulSession.ENDED) && mayBeHolder.test(change.key()));
            if (sessions.isEmpty()) {
                onEnd.accept(WatchEndpoint.cannotWatch());
            }
        }
    }

    private Optional<WatchHub.Subscription> watch(Bytes prefix, Predicate<Change> matters) {
        return services.watches().watchers().watch(new WatchFilter(prefix, false, false), Optional.empty(), event -> {
            if (event instanceof WatchEvent.End || event instanceof WatchEvent.Unavailable) {
                onEnd.accept(new ProblemException(ProblemType.UNAVAILABLE, "This node is not ready. Use another node."));
            } else if (event instanceof WatchEvent.Changed changed ? changed.changes().stream().anyMatch(matters) : event instanceof WatchEvent.Ready || event.mayChange(prefix)) {
                onChange.run();
            }
        });
    }

    void cancel() {
        keys.cancel();
        sessions.ifPresent(WatchHub.Subscription::cancel);
        timer.cancel();
    }
}
