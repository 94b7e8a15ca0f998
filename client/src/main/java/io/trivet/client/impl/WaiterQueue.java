package io.trivet.client.impl;

import io.trivet.client.WriteOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One request's place among the waiters of a lock. The queue gives the order, and has no part in exclusion. So while
 * the waiters cannot be listed, a request acts as if nobody were ahead of it.
 */
final class WaiterQueue {
    /** A waiter must call {@link #predecessor} this often, which keeps the ticket key alive. */
    static final long REFRESH_MILLIS = 30_000;

    private static final long MAX_RELIST_MILLIS = 4_000;
    private static final Duration TICKET_TTL = Duration.ofMillis(4 * REFRESH_MILLIS);

    private final LockStore store;
    private final LockSpec spec;
    private final Consumer<KeyLease> onJoined;
    private KeyLease place;
    private boolean first;
    private int failedLists;
    private long refreshedAt;

    WaiterQueue(LockStore store, LockSpec spec, Consumer<KeyLease> onJoined) {
        this.store = store;
        this.spec = spec;
        this.onJoined = onJoined;
    }

    /** Reads the ticket key first, because a list has to ask every worker. */
    Future<Boolean> isEmpty() {
        return store.get(spec.ticketKey())
                .compose(tickets -> tickets.isEmpty()
                        ? Future.succeededFuture(true)
                        : waiterAfter(null).map(Optional::isEmpty));
    }

    /** Joins the queue if necessary, and returns the key of the waiter directly ahead. */
    Future<Optional<String>> predecessor() {
        return keepPlace()
                .compose(queued -> first
                        ? Future.succeededFuture(Optional.empty())
                        : waiterAfter(place.key()).map(ahead -> {
                            first = ahead.isEmpty() && failedLists == 0;
                            return ahead;
                        }));
    }

    private Future<Optional<String>> waiterAfter(String key) {
        return store.firstKey(spec.waiterPrefix(), key)
                .andThen(listed -> failedLists = listed.failed() ? failedLists + 1 : 0)
                .recover(cause -> LockStore.isTemporary(cause)
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    /**
     * Returns how long the waiter may rely on its watch. While lists fail, watches are likely to fail too. The pause
     * grows, because an overload may be the reason.
     */
    long pauseMillis() {
        return failedLists == 0 ? REFRESH_MILLIS : ResponseTimes.backoffMillis(failedLists + 2, MAX_RELIST_MILLIS);
    }

    private Future<?> keepPlace() {
        if (place == null || !place.isHeld()) {
            return takeTicket().compose(this::join);
        }
        return ResponseTimes.now() - refreshedAt > REFRESH_MILLIS / 2 ? takeTicket() : Future.succeededFuture();
    }

    private Future<Long> takeTicket() {
        return store.put(spec.ticketKey(), Buffer.buffer(), new WriteOptions().setTtl(TICKET_TTL))
                .map(written -> {
                    refreshedAt = ResponseTimes.now();
                    return written.fencingNumber();
                });
    }

    private Future<Void> join(long ticket) {
        return store.claim(spec, spec.waiterKey(ticket), 0).map(claimed -> {
            // Only a recovery from a lost quorum can repeat a ticket.
            place = claimed.orElseThrow(() -> Problem.local("unavailable", "Another waiter has the same ticket.")
                    .toNotDone());
            first = false;
            onJoined.accept(place);
            return null;
        });
    }

    Future<Void> leave() {
        return place == null ? Future.succeededFuture() : place.end();
    }
}
