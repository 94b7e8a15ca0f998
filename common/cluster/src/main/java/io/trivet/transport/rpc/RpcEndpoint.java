package io.trivet.transport.rpc;

import io.trivet.core.Scheduler;
import io.trivet.core.limit.LimitName;
import io.trivet.memory.MemoryBudget;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Sends requests and answers those of other endpoints. Each lane has one endpoint, and so does each gateway. Messages
 * to the same address within one turn of the event loop travel as one batch.
 *
 * <p>Use an endpoint only on its event loop. Any thread may read its metrics.
 */
public final class RpcEndpoint {

    private final RpcEndpointRegistry registry;
    private final String name;
    private final Scheduler scheduler;
    private final Executor loop;
    private final Supplier<MessageBatch.SenderState> senderState;
    private final RpcHandler handler;
    private final RpcMetrics metrics = new RpcMetrics();
    private final DelayEstimator delays;
    private final PendingRequests pending;
    private final RequestDispatcher dispatcher;
    private final BatchFlusher flusher;
    private final ChunkAssembler chunks;
    private final BatchWriter.SpareBuffers spareBuffers = new BatchWriter.SpareBuffers();
    private long lastId;

    RpcEndpoint(
            RpcEndpointRegistry registry,
            String name,
            Scheduler scheduler,
            Executor loop,
            Supplier<MessageBatch.SenderState> senderState,
            RpcHandler handler) {
        this.registry = registry;
        this.name = name;
        this.scheduler = scheduler;
        this.loop = loop;
        this.senderState = senderState;
        this.handler = handler;
        this.delays = new DelayEstimator(registry.limits().maxAddresses());
        this.pending = new PendingRequests(
                scheduler,
                registry.limits().intervals().timeoutCheckMillis(),
                memory().limits().open(LimitName.RPC_REQUESTS, limits().maxPending()),
                metrics,
                this::runGuarded);
        this.chunks = new ChunkAssembler(registry.memory(), scheduler, metrics);
        this.dispatcher = new RequestDispatcher(this, handler);
        this.flusher = new BatchFlusher(
                this,
                this::openChannel,
                (channel, unsent) -> pending.failAsNotSent(
                        unsent, channel.address() + ": not sent, because this node is not in the cluster"));
    }

    // ---------------------------------------------------------------- outgoing requests

    /**
     * Sends a request once. If there is no result, the future fails with an {@link RpcException}.
     *
     * <p>A client operation carries its own deadline. Its timeout only limits the wait for the response.
     *
     * <p>A request counts against the limits of its address only while it is pending. So give requests with rows a
     * timeout of several seconds. Otherwise too much data piles up for a frozen node.
     */
    public <R extends RpcResponse> Future<R> send(String address, RpcRequest<R> request, long timeoutMillis) {
        metrics.add(Count.REQUESTS_STARTED);
        long now = scheduler.nowMillis();
        long remainingMillis = request instanceof RpcRequest.Execute execute
                ? execute.request().deadlineMillis() - now
                : timeoutMillis;
        Optional<RpcChannel> known = flusher.channel(address);
        if (remainingMillis <= 0 || known.isEmpty()) {
            String reason = known.isEmpty()
                    ? "the endpoint does not exist or too many addresses are in use"
                    : "the deadline has passed";
            return notSent(address, reason, Optional.empty());
        }
        RpcChannel channel = known.get();
        Optional<LimitName> refusal = pending.count().hasRoom(1)
                ? channel.findRefusal(request, now)
                : Optional.of(pending.count().refuse());
        if (refusal.isEmpty()) {
            PendingRequests.Entry entry = new PendingRequests.Entry(nextId(), channel, request, now + timeoutMillis);
            if (flusher.addRequest(entry, remainingMillis)) {
                return pending.add(entry);
            }
        }
        boolean responsive = channel.isResponsive(now) || channel.pendingCount() == 0 && refusal.isEmpty();
        LimitName limit = refusal.orElseGet(channel::memoryLimit);
        return notSent(address, limit.reached(), Optional.of(limit).filter(any -> responsive));
    }

    private <R> Future<R> notSent(String address, String reason, Optional<LimitName> limit) {
        metrics.add(Count.REQUESTS_NOT_SENT);
        return Future.failedFuture(new RpcException.NotSent(address + ": not sent, because " + reason, limit));
    }

    long nextId() {
        return ++lastId;
    }

    /** See {@link ClusterTransport#suspect}. */
    public void suspect(String address) {
        transport().suspect(address);
    }

    /** Forgets an address whose session has ended, and fails its pending requests at once. */
    public void forget(String address) {
        delays.forget(address);
        flusher.close(address)
                .ifPresent(channel -> pending.failWithoutResponse(
                        entry -> entry.channel() == channel, "the session ended before the response arrived"));
    }

    void forgetAll(Predicate<String> addresses) {
        List<String> gone = flusher.channels().stream()
                .filter(channel -> !channel.isLocal())
                .map(RpcChannel::address)
                .filter(addresses)
                .toList();
        gone.forEach(this::forget);
    }

    // ---------------------------------------------------------------- receiving

    /** Handles untrusted bytes from the event bus. Malformed input is counted and dropped. */
    public void receive(Buffer bytes) {
        metrics.add(Count.BATCHES_RECEIVED);
        metrics.add(Count.BYTES_RECEIVED, bytes.length());
        if (BatchChunk.isChunk(bytes)) {
            decode(() -> BatchChunk.decode(bytes)).flatMap(chunks::add).ifPresent(this::receiveBatch);
        } else if (MessageBatchCodec.hasUnknownFormat(bytes)) {
            metrics.add(Count.BATCHES_INCOMPATIBLE);
        } else {
            receiveBatch(bytes.getBytes());
        }
    }

    private void receiveBatch(byte[] bytes) {

        Optional<MessageBatch> decoded = decode(() -> MessageBatchCodec.decode(bytes));
        if (decoded.isPresent()) {
            MessageBatch batch = decoded.get();
            flusher.onReceived(batch.from().address());
            long delayMillis =
                    delays.estimateMillis(batch.from().address(), batch.sentAtMillis(), scheduler.nowMillis());
            if (batch.hasResponses()) {
                runGuarded(() -> handler.onResponseBatch(batch.from()));
            }
            deliver(batch, delayMillis);
        }
    }

    private <T> Optional<T> decode(Supplier<T> decoder) {
        try {
            return Optional.of(decoder.get());
        } catch (IllegalArgumentException malformed) {
            metrics.add(Count.BATCHES_MALFORMED);
            return Optional.empty();
        }
    }

    /** Handles a batch from this node. Both endpoints share a clock, so the delay is exact. */
    void receiveLocal(MessageBatch batch) {
        deliver(batch, scheduler.nowMillis() - batch.sentAtMillis());
    }

    private void deliver(MessageBatch batch, long delayMillis) {
        for (MessageBatch.Message message : batch.messages()) {
            if (message instanceof MessageBatch.ResponseMessage reply) {
                pending.complete(batch.from(), reply);
            } else if (message instanceof MessageBatch.RequestMessage call) {
                runGuarded(() -> dispatcher.dispatch(batch.from(), call, delayMillis));
            }
        }
    }

    /** Keeps an exception in one callback from affecting other messages. */
    void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException bug) {
            reportBug(bug);
        }
    }

    /** Rethrows the exception in a separate task, so that the event loop logs it. */
    void reportBug(RuntimeException bug) {
        metrics.add(Count.INTERNAL_ERRORS);
        loop.execute(() -> {
            throw bug;
        });
    }

    // ---------------------------------------------------------------- responses and channels

    boolean respond(MessageBatch.Sender to, MessageBatch.ResponseMessage reply) {
        return flusher.addResponse(to, reply);
    }

    /** Names the limit that is to blame if a response was dropped. */
    LimitName memoryLimitFor(MessageBatch.Sender to) {
        return flusher.find(to.address()).map(RpcChannel::memoryLimit).orElse(LimitName.RPC_ADDRESSES);
    }

    private Optional<RpcChannel> openChannel(String address) {
        Optional<RpcEndpoint> local = registry.findLocal(address);
        return local.isEmpty() && EventBusAddresses.isLocal(address)
                ? Optional.empty()
                : Optional.of(new RpcChannel(this, address, local));
    }

    // ---------------------------------------------------------------- accessors

    public String name() {
        return name;
    }

    public RpcMetrics metrics() {
        return metrics;
    }

    public long pendingCount() {
        return pending.count().used();
    }

    BatchWriter.SpareBuffers spareBuffers() {
        return spareBuffers;
    }

    RpcLimits limits() {
        return registry.limits();
    }

    public MemoryBudget memory() {
        return registry.memory();
    }

    ClusterTransport transport() {
        return registry.transport();
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Executor loop() {
        return loop;
    }

    MessageBatch.Sender localSender() {
        return new MessageBatch.Sender(EventBusAddresses.local(name), MessageBatch.SenderState.NONE);
    }

    MessageBatch.Sender remoteSender() {
        return new MessageBatch.Sender(registry.address(name), senderState.get());
    }
}
