package io.trivet.http.service;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import io.trivet.http.backend.WatchService;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Watches keys for waiting requests, and reads them again after a change or at an expiry. One read runs at a time. It
 * may miss the changes that arrive meanwhile, so those changes cause one more read.
 */
public final class RereadLoop {
    private final Scheduler scheduler;
    private final BooleanSupplier hasWaiters;
    private final Supplier<Future<?>> read;
    private final List<WatchHub.Subscription> subscriptions = new ArrayList<>();

    private Scheduler.Cancellable timer = () -> {};
    private boolean needsRead = true;
    private boolean isReading;
    private boolean isClosed;

    /** @param read handles its own result and its own failure */
    public RereadLoop(Scheduler scheduler, BooleanSupplier hasWaiters, Supplier<Future<?>> read) {
        this.scheduler = scheduler;
        this.hasWaiters = hasWaiters;
        this.read = read;
    }

    /** Watches until this loop closes. Returns empty if the node accepts no more watchers of this user. */
    public Optional<WatchHub.Subscription> watch(
            WatchService watches, Caller caller, Bytes prefix, WatchListener listener) {
        return watch(watches, caller, new WatchFilter(prefix, false, false), listener);
    }

    Optional<WatchHub.Subscription> watch(
            WatchService watches, Caller caller, WatchFilter filter, WatchListener listener) {
        Optional<WatchHub.Subscription> subscription =
                watches.watch(caller.user().name(), filter, Optional.empty(), listener);
        subscription.ifPresent(subscriptions::add);
        return subscription;
    }

    /** Explains why {@link WatchService#watch} has returned empty. */
    public static ProblemException cannotWatch(WatchService watches) {
        return watches.hub().acceptsWatchers()
                ? ProblemException.overloaded(
                        LimitName.HTTP_WATCHERS.label(),
                        "Your user holds its whole share of this node's MAX_WATCHERS."
                                + " Close some watches, retry later, or use another node.")
                : new ProblemException(
                        ProblemType.UNAVAILABLE,
                        "This node is stopping, or has not joined the cluster yet. Use another node.");
    }

    public void requestRead() {
        needsRead = true;
        readIfNeeded();
    }

    /** Requests a read after this time, unless another read starts before then. */
    public void requestReadIn(long millis) {
        timer.cancel();
        if (!isClosed) {
            timer = scheduler.schedule(millis, this::requestRead);
        }
    }

    /** Starts the first read, or a read that was requested while nobody waited. */
    public void readIfNeeded() {
        if (needsRead && !isReading && !isClosed && hasWaiters.getAsBoolean()) {
            needsRead = false;
            isReading = true;
            timer.cancel();
            read.get().onComplete(handled -> {
                isReading = false;
                readIfNeeded();
            });
        }
    }

    public boolean isClosed() {
        return isClosed;
    }

    public void close() {
        isClosed = true;
        timer.cancel();
        subscriptions.forEach(WatchHub.Subscription::cancel);
    }
}
