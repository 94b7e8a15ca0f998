package io.trivet.transport.rpc;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ReplicaRequest;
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
 * One event loop's place in the conversation: a lane's, a gateway's, a controller's. All that it says to one address
 * within a turn of the event loop travels as one parcel. Everything but the counters is for its event loop only.
 */
public final class RpcEndpoint {
    /** Times as much may be unanswered by a peer that answers: the bound is for those that are frozen. */
    private static final long RESPONSIVE_LIMIT_FACTOR = 4;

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
    private long correlationId;
    private boolean closed;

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
                scheduler, registry.limits().intervals().timeoutCheckMillis(), metrics, this::runGuarded);
        this.chunks = new ChunkAssembler(registry.memory(), scheduler, metrics);
        this.dispatcher = new RequestDispatcher(this, handler);
        this.flusher = new BatchFlusher(
                this,
                this::openChannel,
                (channel, unsent) -> pending.failAsNotSent(unsent, channel.address() + ": there is no session"));
    }

    // ---------------------------------------------------------------- asking

    /**
     * Asks once. Fails with {@link RpcException.NotSent} when the question has not left this process, with {@link RpcException.NoResponse} when no
     * answer has come within the limit or can come any more, with {@link RpcException} when the other desk has none.
     *
     * <p>Of an operation the deadline travels with it; the limit only says how long its answer is waited for. While a
     * question waits it counts against the bounds of its address: one that carries rows should wait for seconds, even
     * if whoever asked does not, or a peer that is frozen is sent too much.
     */
    public Future<RpcResponse> send(String address, RpcRequest request, long timeoutMillis) {
        metrics.add(Count.ASKED);
        long now = scheduler.nowMillis();
        long remainingMillis = request instanceof RpcRequest.Execute execute
                ? execute.request().deadlineMillis() - now
                : timeoutMillis;
        Optional<RpcChannel> channel = flusher.channel(address);
        Optional<String> rejection = findRejection(channel, request, remainingMillis);
        if (rejection.isEmpty()) {
            PendingRequest pendingRequest = new PendingRequest(nextId(), channel.get(), request, now + timeoutMillis);
            if (flusher.addRequest(pendingRequest, remainingMillis)) {
                return pending.add(pendingRequest);
            }
        }
        metrics.add(Count.NOT_SENT);
        boolean responsive = channel.filter(
                        known -> known.isResponsive(now) || known.pendingCount() == 0 && rejection.isEmpty())
                .isPresent();
        return Future.failedFuture(new RpcException.NotSent(
                address + ": " + rejection.orElse("the memory budget is used up"), responsive && remainingMillis > 0));
    }

    long nextId() {
        return ++correlationId;
    }

    private Optional<String> findRejection(Optional<RpcChannel> channel, RpcRequest request, long remainingMillis) {
        if (closed) {
            return Optional.of("this desk is closed");
        }
        if (remainingMillis <= 0) {
            return Optional.of("no time is left");
        }
        if (channel.isEmpty()) {
            return Optional.of("there is no such desk, or no room for another address");
        }
        if (pending.size() >= limits().maxPending()) {
            return Optional.of("too many questions are unanswered");
        }
        long rowLimit = (channel.get().isResponsive(scheduler.nowMillis()) ? RESPONSIVE_LIMIT_FACTOR : 1)
                * limits().maxPendingBytes();
        long byteLimit = carriesRows(request) ? rowLimit : 2 * rowLimit;
        boolean full = channel.get().pendingCount() >= limits().maxPendingPerAddress()
                || channel.get().pendingBytes() >= byteLimit;
        return full ? Optional.of("too much is unanswered there") : Optional.empty();
    }

    private static boolean carriesRows(RpcRequest request) {
        return request instanceof RpcRequest.ToReplica toReplica
                && toReplica.request() instanceof ReplicaRequest.Accept;
    }

    /** See {@link ClusterTransport#suspect}. */
    public void suspect(String address) {
        transport().suspect(address);
    }

    /** Nothing will come from there any more, because that session is over: who waits for it hears so now. */
    public void forget(String address) {
        delays.forget(address);
        flusher.remove(address).ifPresent(channel -> {
            channel.close();
            pending.failWithoutResponse(pendingRequest -> pendingRequest.channel() == channel, "its session is over");
        });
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

    /** A parcel from another process, or what pretends to be one. */
    public void receive(Buffer bytes) {
        metrics.add(Count.PARCELS_RECEIVED);
        metrics.add(Count.BYTES_RECEIVED, bytes.length());
        if (BatchChunk.isChunk(bytes)) {
            decode(() -> BatchChunk.decode(bytes)).flatMap(chunks::add).ifPresent(this::receiveBatch);
        } else if (MessageBatchCodec.hasUnknownFormat(bytes)) {
            metrics.add(Count.FOREIGN);
        } else {
            receiveBatch(bytes.getBytes());
        }
    }

    private void receiveBatch(byte[] bytes) {

        Optional<MessageBatch> decoded = decode(() -> MessageBatchCodec.decode(bytes));
        if (decoded.isPresent() && !closed) {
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
            metrics.add(Count.MALFORMED);
            return Optional.empty();
        }
    }

    /** A parcel of a desk of this process, whose clock is the same. */
    void receiveLocal(MessageBatch batch) {
        if (!closed) {
            deliver(batch, scheduler.nowMillis() - batch.sentAtMillis());
        }
    }

    private void deliver(MessageBatch batch, long delayMillis) {
        for (MessageBatch.Message item : batch.messages()) {
            if (item instanceof MessageBatch.ResponseMessage reply) {
                pending.complete(batch.from(), reply);
            } else if (item instanceof MessageBatch.RequestMessage call) {
                runGuarded(() -> dispatcher.dispatch(batch.from(), call, delayMillis));
            }
        }
    }

    /** What others do with one answer, or one parcel, is not to harm the next. */
    void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException bug) {
            reportBug(bug);
        }
    }

    /** Thrown again in a turn of its own, where the event loop reports it. */
    void reportBug(RuntimeException bug) {
        metrics.add(Count.BROKEN);
        loop.execute(() -> {
            throw bug;
        });
    }

    // ---------------------------------------------------------------- sending

    boolean respond(MessageBatch.Sender to, MessageBatch.ResponseMessage reply) {
        return !closed && flusher.addResponse(to, reply);
    }

    private Optional<RpcChannel> openChannel(String address) {
        Optional<RpcEndpoint> local = registry.findLocal(address);
        return local.isEmpty() && EventBusAddresses.isLocal(address)
                ? Optional.empty()
                : Optional.of(new RpcChannel(this, address, local));
    }

    // ---------------------------------------------------------------- the desk itself

    /** Takes and sends nothing more. Who waits for an answer hears that there is none. */
    public void close() {
        closed = true;
        pending.close();
    }

    public String name() {
        return name;
    }

    public RpcMetrics metrics() {
        return metrics;
    }

    /** How many questions wait for an answer now. */
    public int pendingCount() {
        return pending.size();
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

    Optional<MessageBatch.Sender> remoteSender() {
        return registry.address(name).map(address -> new MessageBatch.Sender(address, senderState.get()));
    }
}
