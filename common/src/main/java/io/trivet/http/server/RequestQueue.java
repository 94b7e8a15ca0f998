package io.trivet.http.server;

import io.trivet.core.Scheduler;
import io.trivet.core.data.KeyState;
import io.trivet.http.server.Route.Endpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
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

    private static final long SWEEP_MILLIS = 50;

    private final Scheduler scheduler;
    private final AdaptiveRequestLimit limit;
    private final Size maxSize;
    private final ToLongFunction<ApiRequest> timeoutMillis;
    private final Supplier<ProblemException> overloaded;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private Period current = new Period();
    private Period previous = new Period();
    private long periodStart;
    private long waitingBytes;
    private int running;
    private int renewals;
    private boolean starting;
    private boolean sweeping;

    /** The limits for the requests that wait. */
    public record Size(int requests, long bytes) {}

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
            AdaptiveRequestLimit limit,
            Size maxSize,
            ToLongFunction<ApiRequest> timeoutMillis,
            Supplier<ProblemException> overloaded) {
        this.scheduler = scheduler;
        this.limit = limit;
        this.maxSize = maxSize;
        this.timeoutMillis = timeoutMillis;
        this.overloaded = overloaded;
        this.periodStart = scheduler.nowMillis();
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
        if (request.renewsLease() && renewals < RESERVED_FOR_RENEWALS) {
            renewals++;
            return call(endpoint, request).andThen(done -> renewals--);
        }
        if (waiting.isEmpty() && hasFreeSlot()) {
            return start(endpoint, request);
        }
        // RequestMemory limits the large bodies.
        int bytes = BYTES_PER_REQUEST + Math.min(request.body().length, KeyState.Content.LARGE_BYTES);
        if (waiting.size() >= maxSize.requests || waitingBytes + bytes > maxSize.bytes) {
            return Future.failedFuture(overloaded.get());
        }
        long since = scheduler.nowMillis();
        Promise<Void> turn = Promise.promise();
        waiting.add(new Waiting(since, timeoutMillis.applyAsLong(request), bytes, isWanted, turn));
        waitingBytes += bytes;
        sweepSoon();
        return turn.future().compose(now -> start(endpoint, request.afterQueue(scheduler.nowMillis() - since)));
    }

    /** Turns an exception into a failed future. */
    private static Future<ApiResponse> call(Endpoint endpoint, ApiRequest request) {
        return Future.succeededFuture(request).compose(endpoint::serve);
    }

    private boolean hasFreeSlot() {
        long now = scheduler.nowMillis();
        if (now - periodStart >= PERIOD_MILLIS) {
            periodStart = now;
            previous = current;
            current = new Period();
        }
        int recent = current.running + previous.running;
        return recent < limit.update(now, recent) && running < limit.max();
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

    /** Loops instead of recursing, because thousands of requests may fail synchronously. */
    private void startWaiting() {
        if (starting) {
            return;
        }
        starting = true;
        try {
            while (!waiting.isEmpty() && hasFreeSlot()) {
                Waiting next = waiting.remove();
                dequeue(next, isHopeless(next));
            }
        } finally {
            starting = false;
        }
    }

    private void dequeue(Waiting next, boolean refuse) {
        waitingBytes -= next.bytes;
        if (refuse) {
            next.turn.fail(overloaded.get());
        } else {
            next.turn.complete();
        }
    }

    /** A write that started just before its deadline would end with an unknown outcome, which is worse than a 503. */
    private boolean isHopeless(Waiting entry) {
        long timeout = entry.timeoutMillis;
        long needed = Math.max(timeout / 5, Math.min(timeout / 2, 3 * limit.averageMillis()));
        return scheduler.nowMillis() - entry.since > timeout - needed || !entry.isWanted.getAsBoolean();
    }

    /** One timer serves the whole queue. It also starts requests while none finishes. */
    private void sweepSoon() {
        if (sweeping || waiting.isEmpty()) {
            return;
        }
        sweeping = true;
        scheduler.schedule(SWEEP_MILLIS, () -> {
            sweeping = false;
            List<Waiting> hopeless = new ArrayList<>();
            waiting.removeIf(entry -> isHopeless(entry) && hopeless.add(entry));
            hopeless.forEach(entry -> dequeue(entry, true));
            startWaiting();
            sweepSoon();
        });
    }
}
