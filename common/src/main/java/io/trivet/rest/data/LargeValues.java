package io.trivet.rest.data;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.gateway.Result;
import io.trivet.gateway.Submission;
import io.trivet.memory.MemoryBudget;
import io.trivet.rest.http.Admission;
import io.trivet.rest.port.Listing;
import io.trivet.rest.port.Operations;
import io.trivet.rest.port.Page;
import io.trivet.rest.port.Ports;
import io.trivet.rest.port.Stores;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Sends operations on large values, and pages of lists, through the {@link TransferQueue}. A read does not know its
 * size, so it first asks for a small value only. If the leader answers that the value is larger, the read waits for its
 * turn, which takes no memory, and asks again.
 */
public final class LargeValues implements Operations, Listing, Stores {
    private static final int WINDOW_PART_OF_BUDGET = 24;

    /** A larger heap does not make the workers faster. */
    private static final int MAX_WINDOW = 8 << 20;

    /** A key without its value, as objects and as JSON. */
    private static final int BYTES_PER_LISTED_KEY = 512;

    private static final long RETRY_MILLIS = 200;
    private static final int PAGE_WITH_VALUES = 1 << 20;
    private static final Operation.Action GET_SMALL = new Operation.Action.Get(KeyState.Content.LARGE_BYTES);

    private final Ports ports;
    private final Admission admission;
    private final Scheduler timing;
    private final TransferQueue writes;
    private final TransferQueue reads;
    private final TransferQueue pages;

    private LargeValues(Ports ports, Admission admission, Scheduler timing, long window) {
        this.ports = ports;
        this.admission = admission;
        this.timing = timing;
        this.writes = new TransferQueue(timing, window, admission::overloaded);
        this.reads = new TransferQueue(timing, window, admission::overloaded);
        this.pages = new TransferQueue(timing, 2 * window, admission::overloaded);
    }

    public static Ports around(Ports ports, Admission admission, Scheduler timing, MemoryBudget memory) {
        LargeValues queued =
                new LargeValues(ports, admission, timing, Math.min(MAX_WINDOW, memory.limit() / WINDOW_PART_OF_BUDGET));
        return new Ports(
                queued,
                queued,
                queued,
                ports.copies(),
                ports.cluster(),
                ports.commands(),
                ports.instruments(),
                ports.wallClock());
    }

    @Override
    public Future<Result> submit(Submission submission) {
        if (submission.isRead()) {
            long deadline = timing.nowMillis() + submission.timeoutMillis();
            return ports.operations()
                    .submit(submission.doing(GET_SMALL))
                    .compose(result -> complete(submission, result, deadline));
        }
        int bytes = submission.action().largeBytes();
        return bytes == 0
                ? ports.operations().submit(submission)
                : writes.run(
                        bytes,
                        submission.timeoutMillis(),
                        left -> ports.operations().submit(submission.within(left)));
    }

    /** Allows for some growth of the value. Otherwise a reader might never catch up with a writer that appends. */
    private Future<Result> complete(Submission read, Result result, long deadline) {
        if (!(result instanceof Result.TooLarge large)) {
            return Future.succeededFuture(result);
        }

        Submission again = read.doing(new Operation.Action.Get(large.size() + large.size() / 4));
        return fetch(
                        reads,
                        large.size(),
                        deadline - timing.nowMillis(),
                        left -> ports.operations().submit(again.within(left)))
                .compose(next -> complete(read, next, deadline));
    }

    @Override
    public Future<Page> page(Query query) {
        return page(
                query.limit(),
                query.values(),
                query.timeoutMillis(),
                left -> ports.listing()
                        .page(new Query(
                                query.prefix(), query.after(), query.limit(), query.values(), query.bytes(), left)));
    }

    @Override
    public Future<Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis) {
        return page(limit, values, timeoutMillis, left -> ports.stores().page(worker, after, limit, values, left));
    }

    private Future<Page> page(int limit, boolean values, long timeoutMillis, LongFunction<Future<Page>> fetch) {
        int bytes = values ? PAGE_WITH_VALUES : limit * BYTES_PER_LISTED_KEY;
        return fetch(pages, bytes, timeoutMillis, fetch);
    }

    private <T> Future<T> fetch(TransferQueue queue, int bytes, long timeoutMillis, LongFunction<Future<T>> fetch) {
        if (!admission.ticket().hasRoomForAnswer(bytes)) {
            return Future.failedFuture(admission.overloaded());
        }
        return queue.run(bytes, timeoutMillis, left -> withRoom(bytes, timing.nowMillis() + left, fetch));
    }

    /** Reserves memory for an answer before it is fetched. Earlier answers free memory as their clients read them. */
    private <T> Future<T> withRoom(int bytes, long deadline, LongFunction<Future<T>> fetch) {
        Admission.Ticket ticket = admission.ticket();
        long left = Math.max(1, deadline - timing.nowMillis());
        if (!ticket.hasRoomForAnswer(bytes) && left > RETRY_MILLIS) {
            return timing.delay(RETRY_MILLIS).compose(rested -> withRoom(bytes, deadline, fetch));
        }
        ticket.reserveAnswer(bytes);
        return Future.succeededFuture(left).compose(fetch::apply).andThen(done -> ticket.release());
    }

    /** The size is not known. The worker refuses the read if it has too many bytes to send. */
    @Override
    public Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return ports.stores().row(worker, key, timeoutMillis);
    }
}
