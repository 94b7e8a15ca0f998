package io.trivet.transport.rpc;

import io.trivet.core.Scheduler;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The questions of a desk that wait for their answers. One timer looks after the limits of all of them. */
final class PendingRequests {
    private final Scheduler scheduler;
    private final long checkIntervalMillis;
    private final RpcMetrics metrics;
    private final Consumer<Runnable> guarded;
    private final Map<Long, PendingRequest> byCorrelationId = new HashMap<>();
    private Optional<Cancellable> timer = Optional.empty();

    PendingRequests(Scheduler scheduler, long checkIntervalMillis, RpcMetrics metrics, Consumer<Runnable> guarded) {
        this.scheduler = scheduler;
        this.checkIntervalMillis = checkIntervalMillis;
        this.metrics = metrics;
        this.guarded = guarded;
    }

    Future<RpcResponse> add(PendingRequest pending) {
        byCorrelationId.put(pending.correlationId(), pending);
        if (timer.isEmpty()) {
            timer = Optional.of(scheduler.schedule(checkIntervalMillis, this::checkTimeouts));
        }
        return pending.promise().future();
    }

    int size() {
        return byCorrelationId.size();
    }

    /** Hands a response to whoever waits for it. */
    void complete(MessageBatch.Sender from, MessageBatch.ResponseMessage reply) {
        RpcResponse response = reply.response();
        Optional<PendingRequest> match = Optional.ofNullable(byCorrelationId.get(reply.correlationId()))
                .filter(pending -> pending.channel().acceptsResponseFrom(from.address()));
        if (match.isPresent() && response instanceof RpcResponse.Failed failed) {
            fail(match.get(), new RpcException(failed.reason()));
        } else if (match.filter(pending -> pending.request().isAnsweredBy(response))
                .isPresent()) {
            remove(match.get());
            guarded.accept(() -> match.get().promise().tryComplete(response));
        } else {
            metrics.add(Count.STRAY);
        }
    }

    void failAsNotSent(Collection<PendingRequest> unsent, String reason) {
        metrics.add(Count.NOT_SENT, unsent.size());
        unsent.forEach(pending -> fail(pending, new RpcException.NotSent(reason)));
    }

    /** No answer will come to these. */
    void failWithoutResponse(Predicate<PendingRequest> filter, String reason) {
        List<PendingRequest> abandoned = new ArrayList<>();
        byCorrelationId.values().stream().filter(filter).forEach(abandoned::add);
        metrics.add(Count.UNANSWERED, abandoned.size());
        abandoned.forEach(pending ->
                fail(pending, new RpcException.NoResponse(pending.channel().address() + ": " + reason)));
    }

    private void fail(PendingRequest pending, RuntimeException reason) {
        remove(pending);
        guarded.accept(() -> pending.promise().tryFail(reason));
    }

    private void remove(PendingRequest pending) {
        if (byCorrelationId.remove(pending.correlationId(), pending)) {
            pending.channel().release(pending);
        }
    }

    private void checkTimeouts() {
        long now = scheduler.nowMillis();
        failWithoutResponse(pending -> pending.deadlineMillis() <= now, "no answer in time");
        timer = byCorrelationId.isEmpty()
                ? Optional.empty()
                : Optional.of(scheduler.schedule(checkIntervalMillis, this::checkTimeouts));
    }

    void close() {
        timer.ifPresent(Cancellable::cancel);
        failWithoutResponse(pending -> true, "this desk is closed");
    }
}
