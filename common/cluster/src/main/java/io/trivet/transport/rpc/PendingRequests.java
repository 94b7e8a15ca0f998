package io.trivet.transport.rpc;

import io.trivet.core.Scheduler;
import io.trivet.core.limit.Limit;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Matches responses to an endpoint's outstanding requests. A single timer checks all timeouts. */
final class PendingRequests {
    private final Scheduler scheduler;
    private final long checkIntervalMillis;
    private final Limit count;
    private final RpcMetrics metrics;
    private final Consumer<Runnable> guarded;
    private final Map<Long, Entry> byCorrelationId = new HashMap<>();
    private boolean checkScheduled;

    PendingRequests(
            Scheduler scheduler,
            long checkIntervalMillis,
            Limit count,
            RpcMetrics metrics,
            Consumer<Runnable> guarded) {
        this.scheduler = scheduler;
        this.checkIntervalMillis = checkIntervalMillis;
        this.count = count;
        this.metrics = metrics;
        this.guarded = guarded;
    }

    /** {@code R} is the request's type of response. The cast is safe, because {@link #complete} drops other types. */
    @SuppressWarnings("unchecked")
    <R extends RpcResponse> Future<R> add(Entry pending) {
        byCorrelationId.put(pending.correlationId(), pending);
        count.add(1);
        checkLater();
        return (Future<R>) pending.promise().future();
    }

    Limit count() {
        return count;
    }

    void complete(MessageBatch.Sender from, MessageBatch.ResponseMessage reply) {
        RpcResponse response = reply.response();
        Optional<Entry> match = Optional.ofNullable(byCorrelationId.get(reply.correlationId()))
                .filter(pending -> pending.channel().acceptsResponseFrom(from.address()));
        if (match.isPresent() && response instanceof RpcResponse.Failed failed) {
            fail(match.get(), new RpcException.RemoteFailure(failed.reason()));
        } else if (match.filter(pending -> pending.request().isAnsweredBy(response))
                .isPresent()) {
            remove(match.get());
            guarded.accept(() -> match.get().promise().tryComplete(response));
        } else {
            metrics.add(Count.RESPONSES_UNEXPECTED);
        }
    }

    void failAsNotSent(Collection<Entry> unsent, String reason) {
        metrics.add(Count.REQUESTS_NOT_SENT, unsent.size());
        unsent.forEach(pending -> fail(pending, new RpcException.NotSent(reason)));
    }

    void failWithoutResponse(Predicate<Entry> filter, String reason) {
        List<Entry> abandoned = new ArrayList<>();
        byCorrelationId.values().stream().filter(filter).forEach(abandoned::add);
        metrics.add(Count.REQUESTS_UNANSWERED, abandoned.size());
        abandoned.forEach(pending ->
                fail(pending, new RpcException.NoResponse(pending.channel().address() + ": " + reason)));
    }

    private void fail(Entry pending, RpcException reason) {
        remove(pending);
        guarded.accept(() -> pending.promise().tryFail(reason));
    }

    private void remove(Entry pending) {
        if (byCorrelationId.remove(pending.correlationId(), pending)) {
            count.release(1);
            pending.channel().release(pending);
        }
    }

    private void checkTimeouts() {
        long now = scheduler.nowMillis();
        failWithoutResponse(pending -> pending.deadlineMillis() <= now, "timed out waiting for the response");
        checkScheduled = false;
        checkLater();
    }

    private void checkLater() {
        if (!checkScheduled && !byCorrelationId.isEmpty()) {
            checkScheduled = true;
            scheduler.schedule(checkIntervalMillis, this::checkTimeouts);
        }
    }

    /** One request that waits for its response. */
    static final class Entry {
        private final long correlationId;
        private final RpcChannel channel;
        private final RpcRequest<?> request;
        private final long deadlineMillis;
        private final Promise<RpcResponse> promise = Promise.promise();
        private int bytes;

        Entry(long correlationId, RpcChannel channel, RpcRequest<?> request, long deadlineMillis) {
            this.correlationId = correlationId;
            this.channel = channel;
            this.request = request;
            this.deadlineMillis = deadlineMillis;
        }

        long correlationId() {
            return correlationId;
        }

        RpcChannel channel() {
            return channel;
        }

        RpcRequest<?> request() {
            return request;
        }

        /** The local time at which the caller stops waiting. */
        long deadlineMillis() {
            return deadlineMillis;
        }

        Promise<RpcResponse> promise() {
            return promise;
        }

        /** The encoded size of the request. */
        int bytes() {
            return bytes;
        }

        void setBytes(int bytes) {
            this.bytes = bytes;
        }
    }
}
