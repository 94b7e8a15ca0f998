package io.trivet.http.service;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Decision;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.KeyListing.Page;
import io.trivet.http.backend.WorkerStorageClient;
import io.trivet.http.server.RequestMemory;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Sends large values and listings through a {@link LargeValueQueue}.
 *
 * <p>The size of a read is not known in advance, so the first attempt accepts only a small value. If the leader reports
 * a larger value, the read queues without holding memory and then tries again.
 */
public final class LargeValueClassifier
        implements Backend.Operations, Backend.Transactions, KeyListing, WorkerStorageClient {
    private static final int WINDOW_BUDGET_DIVISOR = 24;

    /** A larger heap does not make the workers faster. */
    private static final int MAX_WINDOW_BYTES = 8 << 20;

    /** The estimated memory for one listed key without its value, as objects plus JSON. */
    private static final int BYTES_PER_LISTED_KEY = 512;

    private static final long RETRY_MILLIS = 200;

    private final Backend backend;
    private final RequestMemory requests;
    private final Scheduler scheduler;
    private final LargeValueQueue writes;
    private final LargeValueQueue reads;
    private final LargeValueQueue pages;

    private LargeValueClassifier(Backend backend, RequestMemory requests, Scheduler scheduler, long window) {
        this.backend = backend;
        this.requests = requests;
        this.scheduler = scheduler;
        this.writes = new LargeValueQueue(scheduler, window, requests::overloaded);
        this.reads = new LargeValueQueue(scheduler, window, requests::overloaded);
        this.pages = new LargeValueQueue(scheduler, 2 * window, requests::overloaded);
    }

    /** @param loops the number of event loops that divide the windows among them */
    public static Backend wrap(
            Backend backend, RequestMemory requests, Scheduler scheduler, MemoryBudget memory, int loops) {
        long window = Math.min(MAX_WINDOW_BYTES, memory.limit() / WINDOW_BUDGET_DIVISOR) / loops;
        LargeValueClassifier queued = new LargeValueClassifier(backend, requests, scheduler, window);
        return new Backend(
                new Backend.GatewayCalls(queued, queued),
                queued,
                queued,
                backend.cluster(),
                backend.admin(),
                backend.leaders(),
                backend.telemetry(),
                backend.wallClock());
    }

    @Override
    public Future<GatewayResult> submit(GatewayRequest operation) {
        if (operation.isRead()) {
            long deadline = scheduler.nowMillis() + operation.timeoutMillis();
            return backend.operations()
                    .submit(limited(operation, KeyState.Content.LARGE_BYTES))
                    .compose(result -> rereadIfLarge(operation, result, deadline));
        }
        int bytes = operation.action().largeBytes();
        return bytes == 0
                ? backend.operations().submit(operation)
                : writes.run(
                        bytes,
                        operation.timeoutMillis(),
                        millisLeft -> backend.operations().submit(operation.withTimeoutMillis(millisLeft)));
    }

    private static GatewayRequest limited(GatewayRequest read, int maxBytes) {
        return read.withAction(new Action.Get(maxBytes, ((Action.Get) read.action()).evenIfDeleted()));
    }

    /** Allows for some growth of the value. Otherwise a reader might never catch up with a writer that appends. */
    private Future<GatewayResult> rereadIfLarge(GatewayRequest read, GatewayResult result, long deadline) {
        if (!(result instanceof GatewayResult.TooLarge large)) {
            return Future.succeededFuture(result);
        }

        GatewayRequest again = limited(read, large.size() + large.size() / 4);
        return fetch(
                        reads,
                        large.size(),
                        deadline - scheduler.nowMillis(),
                        millisLeft -> backend.operations().submit(again.withTimeoutMillis(millisLeft)))
                .compose(next -> rereadIfLarge(read, next, deadline));
    }

    @Override
    public Future<TransactionOutcome> run(TransactionRequest transaction) {
        int limit = transaction.maxReadBytes();
        int small = Math.min(limit, KeyState.Content.LARGE_BYTES);
        long deadline = scheduler.nowMillis() + transaction.timeoutMillis();
        return queueIfLarge(transaction, small, transaction.timeoutMillis()).compose(result -> {
            boolean needsMore = small < limit
                    && result instanceof TransactionOutcome.Decided decided
                    && decided.decision().kind() == Decision.Kind.RESULT_TOO_LARGE;
            return needsMore
                    ? fetch(
                            reads,
                            limit,
                            deadline - scheduler.nowMillis(),
                            left -> queueIfLarge(transaction, limit, left))
                    : Future.succeededFuture(result);
        });
    }

    /** Returns whether the values that the transaction has sent and received count as small. */
    public static boolean isSmall(TransactionRequest transaction, TransactionOutcome.Decided result) {
        int bytes = transaction.putBytes();
        for (Row row : result.reads().values()) {
            bytes += row.state().content().length();
        }
        return bytes <= KeyState.Content.LARGE_BYTES;
    }

    private Future<TransactionOutcome> queueIfLarge(
            TransactionRequest transaction, int maxReadBytes, long timeoutMillis) {
        int bytes = transaction.putBytes();
        return bytes <= KeyState.Content.LARGE_BYTES
                ? runWithin(transaction, maxReadBytes, timeoutMillis)
                : writes.run(bytes, timeoutMillis, millisLeft -> runWithin(transaction, maxReadBytes, millisLeft));
    }

    private Future<TransactionOutcome> runWithin(TransactionRequest transaction, int maxReadBytes, long timeoutMillis) {
        return backend.transactions()
                .run(new TransactionRequest(
                        transaction.conditions(),
                        transaction.operations(),
                        maxReadBytes,
                        transaction.fingerprint(),
                        timeoutMillis,
                        transaction.id()));
    }

    @Override
    public Future<Page> page(Query query) {
        return page(
                query.limit(),
                query.values(),
                query.timeoutMillis(),
                millisLeft -> backend.listing()
                        .page(new Query(
                                query.prefix(),
                                query.after(),
                                query.limit(),
                                query.values(),
                                query.bytes(),
                                millisLeft)));
    }

    @Override
    public Future<Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis) {
        return page(
                limit,
                values,
                timeoutMillis,
                millisLeft -> backend.storage().page(worker, after, limit, values, millisLeft));
    }

    private Future<Page> page(int limit, boolean values, long timeoutMillis, LongFunction<Future<Page>> fetch) {
        int bytes = values ? MAX_PAGE_BYTES : limit * BYTES_PER_LISTED_KEY;
        return fetch(pages, bytes, timeoutMillis, fetch);
    }

    private <T> Future<T> fetch(LargeValueQueue queue, int bytes, long timeoutMillis, LongFunction<Future<T>> fetch) {
        if (!requests.newTicket().hasRoomForResponse(bytes)) {
            return Future.failedFuture(requests.overloaded());
        }
        return queue.run(
                bytes, timeoutMillis, millisLeft -> reserveAndFetch(bytes, scheduler.nowMillis() + millisLeft, fetch));
    }

    /** Reserves memory before the fetch. If none is free, waits for clients to read earlier responses. */
    private <T> Future<T> reserveAndFetch(int bytes, long deadline, LongFunction<Future<T>> fetch) {
        RequestMemory.Ticket ticket = requests.newTicket();
        long millisLeft = Math.max(1, deadline - scheduler.nowMillis());
        if (!ticket.hasRoomForResponse(bytes) && millisLeft > RETRY_MILLIS) {
            return scheduler.delay(RETRY_MILLIS).compose(elapsed -> reserveAndFetch(bytes, deadline, fetch));
        }
        ticket.reserveResponse(bytes);
        return Future.succeededFuture(millisLeft).compose(fetch::apply).andThen(done -> ticket.release());
    }

    /** Not queued, because the size is unknown. The worker rejects the read if it has too much data to send. */
    @Override
    public Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return backend.storage().row(worker, key, timeoutMillis);
    }

    @Override
    public Future<WorkerSet> holders(Bytes key, RowStamp atLeast, int enough, long timeoutMillis) {
        return backend.storage().holders(key, atLeast, enough, timeoutMillis);
    }
}
