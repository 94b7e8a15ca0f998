package io.trivet.http.service;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.routing.ClientOperation;
import io.trivet.core.routing.OperationResult;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.WorkerStorageClient;
import io.trivet.http.server.RequestLimiter;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Sends operations on large values, and pages of lists, through the {@link TransferQueue}. A read does not know its
 * size, so it first asks for a small value only. If the leader answers that the value is larger, the read waits for its
 * turn, which takes no memory, and asks again.
 */
public final class LargeValueThrottle implements Backend.Operations, KeyListing, WorkerStorageClient {
    private static final int WINDOW_BUDGET_DIVISOR = 24;

    /** A larger heap does not make the workers faster. */
    private static final int MAX_WINDOW_BYTES = 8 << 20;

    /** A key without its value, as objects and as JSON. */
    private static final int BYTES_PER_LISTED_KEY = 512;

    private static final long RETRY_MILLIS = 200;
    private static final int PAGE_WITH_VALUES = 1 << 20;
    private static final Operation.Action GET_SMALL = new Operation.Action.Get(KeyState.Content.LARGE_BYTES);

    private final Backend ports;
    private final RequestLimiter admission;
    private final Scheduler timing;
    private final TransferQueue writes;
    private final TransferQueue reads;
    private final TransferQueue pages;

    private LargeValueThrottle(Backend ports, RequestLimiter admission, Scheduler timing, long window) {
        this.ports = ports;
        this.admission = admission;
        this.timing = timing;
        this.writes = new TransferQueue(timing, window, admission::overloaded);
        this.reads = new TransferQueue(timing, window, admission::overloaded);
        this.pages = new TransferQueue(timing, 2 * window, admission::overloaded);
    }

    public static Backend wrap(Backend ports, RequestLimiter admission, Scheduler timing, MemoryBudget memory) {
        LargeValueThrottle queued = new LargeValueThrottle(
                ports, admission, timing, Math.min(MAX_WINDOW_BYTES, memory.limit() / WINDOW_BUDGET_DIVISOR));
        return new Backend(
                queued, queued, queued, ports.cluster(), ports.admin(), ports.telemetry(), ports.wallClock());
    }

    @Override
    public Future<OperationResult> submit(ClientOperation operation) {
        if (operation.isRead()) {
            long deadline = timing.nowMillis() + operation.timeoutMillis();
            return ports.operations()
                    .submit(operation.withAction(GET_SMALL))
                    .compose(result -> rereadIfLarge(operation, result, deadline));
        }
        int bytes = operation.action().largeBytes();
        return bytes == 0
                ? ports.operations().submit(operation)
                : writes.run(
                        bytes,
                        operation.timeoutMillis(),
                        millisLeft -> ports.operations().submit(operation.withTimeoutMillis(millisLeft)));
    }

    /** Allows for some growth of the value. Otherwise a reader might never catch up with a writer that appends. */
    private Future<OperationResult> rereadIfLarge(ClientOperation read, OperationResult result, long deadline) {
        if (!(result instanceof OperationResult.TooLarge large)) {
            return Future.succeededFuture(result);
        }

        ClientOperation again = read.withAction(new Operation.Action.Get(large.size() + large.size() / 4));
        return fetch(
                        reads,
                        large.size(),
                        deadline - timing.nowMillis(),
                        millisLeft -> ports.operations().submit(again.withTimeoutMillis(millisLeft)))
                .compose(next -> rereadIfLarge(read, next, deadline));
    }

    @Override
    public Future<KeyListing.Page> page(Query query) {
        return page(
                query.limit(),
                query.values(),
                query.timeoutMillis(),
                millisLeft -> ports.listing()
                        .page(new Query(
                                query.prefix(),
                                query.after(),
                                query.limit(),
                                query.values(),
                                query.bytes(),
                                millisLeft)));
    }

    @Override
    public Future<KeyListing.Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis) {
        return page(
                limit,
                values,
                timeoutMillis,
                millisLeft -> ports.storage().page(worker, after, limit, values, millisLeft));
    }

    private Future<KeyListing.Page> page(
            int limit, boolean values, long timeoutMillis, LongFunction<Future<KeyListing.Page>> fetch) {
        int bytes = values ? PAGE_WITH_VALUES : limit * BYTES_PER_LISTED_KEY;
        return fetch(pages, bytes, timeoutMillis, fetch);
    }

    private <T> Future<T> fetch(TransferQueue queue, int bytes, long timeoutMillis, LongFunction<Future<T>> fetch) {
        if (!admission.newTicket().hasRoomForResponse(bytes)) {
            return Future.failedFuture(admission.overloaded());
        }
        return queue.run(
                bytes, timeoutMillis, millisLeft -> reserveAndFetch(bytes, timing.nowMillis() + millisLeft, fetch));
    }

    /** Reserves memory for an answer before it is fetched. Earlier answers free memory as their clients read them. */
    private <T> Future<T> reserveAndFetch(int bytes, long deadline, LongFunction<Future<T>> fetch) {
        RequestLimiter.Ticket ticket = admission.newTicket();
        long millisLeft = Math.max(1, deadline - timing.nowMillis());
        if (!ticket.hasRoomForResponse(bytes) && millisLeft > RETRY_MILLIS) {
            return timing.delay(RETRY_MILLIS).compose(rested -> reserveAndFetch(bytes, deadline, fetch));
        }
        ticket.reserveResponse(bytes);
        return Future.succeededFuture(millisLeft).compose(fetch::apply).andThen(done -> ticket.release());
    }

    /** The size is not known. The worker refuses the read if it has too many bytes to send. */
    @Override
    public Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return ports.storage().row(worker, key, timeoutMillis);
    }

    @Override
    public Future<WorkerSet> holders(Bytes key, Stamp atLeast, int enough, long timeoutMillis) {
        return ports.storage().holders(key, atLeast, enough, timeoutMillis);
    }
}
