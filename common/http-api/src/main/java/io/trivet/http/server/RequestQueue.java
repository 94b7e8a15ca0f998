package io.trivet.http.server;

import io.trivet.core.Scheduler;
import io.trivet.core.StartLoop;
import io.trivet.core.data.KeyState;
import io.trivet.http.server.Route.Endpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Starts the requests for keys of one event loop, as many at a time as the {@link AdaptiveRequestLimit} allows. The
 * others wait in the order of their arrival.
 *
 * <p>A request is refused only if the queue is full, or once it can no longer finish in time. An earlier refusal would
 * come back at once as a retry, and cost the processor time that the node lacks.
 */
public final class RequestQueue {
    /** Renewals of leases may run beyond the limit, so that other load does not cost a client its locks. */
    static final int RESERVED_FOR_RENEWALS = 64;

    /** An estimate for the objects of a waiting request. */
    static final int BYTES_PER_REQUEST = 2 << 10;

    /**
     * A request stops counting towards the limit after one or two of these periods. Otherwise the requests for an
     * unavailable partition would keep all others waiting.
     */
    static final long PERIOD_MILLIS = 1_000;

    /**
     * A full queue shows that waiting does not slow the clients down. The same number of requests must then be refused
     * with any queue, and a long one only adds delay and garbage collections. So the queue stays this short until it
     * has refused nothing for a period.
     */
    static final int MAX_WAITING_IN_FLOOD = 128;

    private static final long WAKE_MILLIS = 100;

    private final Scheduler scheduler;
    private final AdaptiveRequestLimit limit;
    private final Size maxSize;
    private final ToLongFunction<ApiRequest> timeoutMillis;
    private final Supplier<ProblemException> overloaded;
    private final Set<Waiting> waiting = new LinkedHashSet<>();
    private final StartLoop loop = new StartLoop();
    private Period current = new Period();
    private Period previous = new Period();
    private long periodStart;
    private long floodEnd;
    private long waitingBytes;
    private int running;
    private int renewals;
    private boolean wakeScheduled;

    /** The most requests that may run, the most that may wait, and the memory of those that wait. */
    public record Size(int running, int waiting, long bytes) {}

    /**
     * @param isWanted false once the client has left
     * @param turn completes when the request may start
     */
    private record Waiting(long since, long timeoutMillis, int bytes, BooleanSupplier isWanted, Promise<Void> turn) {}

    /** Counts the running requests that have started in one period. */
    private static final class Period {
        int running;
    }

    public RequestQueue(
            Scheduler scheduler,
            Size maxSize,
            ToLongFunction<ApiRequest> timeoutMillis,
            Supplier<ProblemException> overloaded) {
        this.scheduler = scheduler;
        this.limit = new AdaptiveRequestLimit(maxSize.running);
        this.maxSize = maxSize;
        this.timeoutMillis = timeoutMillis;
        this.overloaded = overloaded;
        this.periodStart = scheduler.nowMillis();
        this.floodEnd = periodStart;
    }

    /** Another thread may see an older value, as with {@link #waiting} and {@link #limit}. */
    public int running() {
        return running;
    }

    public int waiting() {
        return waiting.size();
    }

    public int limit() {
        return limit.current();
    }

    /** Fails with a {@link ProblemException} if the request is refused. The endpoint has not seen it then. */
    Future<ApiResponse> run(Endpoint endpoint, ApiRequest request, BooleanSupplier isWanted) {
        if (request.isAboutLease() && renewals < RESERVED_FOR_RENEWALS) {
            renewals++;
            return call(endpoint, request).andThen(done -> renewals--);
        }
        if (waiting.isEmpty() && hasFreeSlot()) {
            return start(endpoint, request);
        }
        // RequestMemory limits the large bodies.
        int bytes = BYTES_PER_REQUEST + Math.min(request.body().length, KeyState.Content.LARGE_BYTES);
        long now = scheduler.nowMillis();
        int places = now < floodEnd ? Math.min(MAX_WAITING_IN_FLOOD, maxSize.waiting) : maxSize.waiting;
        if (waiting.size() >= places || waitingBytes + bytes > maxSize.bytes) {
            floodEnd = now + PERIOD_MILLIS;
            return Future.failedFuture(overloaded.get());
        }
        long timeout = timeoutMillis.applyAsLong(request);
        Waiting entry = new Waiting(now, timeout, bytes, isWanted, Promise.promise());
        waiting.add(entry);
        waitingBytes += bytes;
        wakeLater();
        Scheduler.Cancellable expiry = scheduler.schedule(maxWaitMillis(timeout), () -> dequeue(entry, false));
        return entry.turn
                .future()
                .andThen(dequeued -> expiry.cancel())
                .compose(turn -> start(endpoint, request.afterQueue(scheduler.nowMillis() - entry.since)));
    }

    private long maxWaitMillis(long timeout) {
        return timeout - DeadlineMargin.millis(timeout, 20, 3 * limit.averageMillis());
    }

    /** Turns an exception into a failed future. */
    private static Future<ApiResponse> call(Endpoint endpoint, ApiRequest request) {
        return Future.succeededFuture(request).compose(endpoint::serve);
    }

    /** Record only served operations. Timeouts on a partition without a quorum must not throttle the others. */
    public void recordLatency(int leader, long millis) {
        limit.record(leader, millis, recentlyStarted());
    }

    private boolean hasFreeSlot() {
        return recentlyStarted() < limit.current() && running < maxSize.running;
    }

    private int recentlyStarted() {
        long now = scheduler.nowMillis();
        if (now - periodStart >= PERIOD_MILLIS) {
            periodStart = now;
            previous = current;
            current = new Period();
        }
        return current.running + previous.running;
    }

    private Future<ApiResponse> start(Endpoint endpoint, ApiRequest request) {
        Period period = current;
        period.running++;
        running++;
        return call(endpoint, request).andThen(done -> {
            period.running--;
            running--;
            startWaiting();
        });
    }

    private void startWaiting() {
        // Every request ends here, so the usual case should not allocate the lambdas below.
        if (waiting.isEmpty()) {
            return;
        }
        loop.runWhile(() -> !waiting.isEmpty() && hasFreeSlot(), () -> {
            Waiting next = waiting.iterator().next();
            boolean inTime = scheduler.nowMillis() - next.since <= maxWaitMillis(next.timeoutMillis);
            dequeue(next, inTime && next.isWanted.getAsBoolean());
        });
    }

    private void dequeue(Waiting entry, boolean mayStart) {
        waiting.remove(entry);
        waitingBytes -= entry.bytes;
        if (mayStart) {
            entry.turn.complete();
        } else {
            entry.turn.fail(overloaded.get());
        }
    }

    /** Starts requests also while none finishes. */
    private void wakeLater() {
        if (!wakeScheduled && !waiting.isEmpty()) {
            wakeScheduled = true;
            scheduler.schedule(WAKE_MILLIS, () -> {
                wakeScheduled = false;
                startWaiting();
                wakeLater();
            });
        }
    }
}
