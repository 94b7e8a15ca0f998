package io.trivet.transport.rpc;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One endpoint's traffic to one address: the unsent batches, and the number and size of pending requests. */
final class RpcChannel {
    private static final long RESPONSIVE_MILLIS = 1_000;

    /** The byte limit protects against frozen nodes, so a responsive node gets a multiple of it. */
    private static final long RESPONSIVE_FACTOR = 4;

    /** Requests without rows get a multiple too. */
    private static final long ROWLESS_FACTOR = 2;

    private final String address;
    private final boolean local;
    private final LimitRegistry limits;
    private final Limit pendingCount;
    private final Limit pendingBytes;
    private final SendQueue queue;
    private final Supplier<BatchWriter> writerFactory;
    private List<OpenBatch> batches = new ArrayList<>();

    private int unsentCount;
    private long flushedAt;
    private long receivedAt = Long.MIN_VALUE / 2;

    /** @param local the receiving endpoint, if it is on this node */
    RpcChannel(RpcEndpoint endpoint, String address, Optional<RpcEndpoint> local) {
        this.address = address;
        this.local = local.isPresent();
        this.limits = endpoint.memory().limits().newScope();
        this.pendingCount =
                limits.open(LimitName.RPC_ADDRESS_REQUESTS, endpoint.limits().maxPendingPerAddress());
        this.pendingBytes = limits.open(
                LimitName.RPC_ADDRESS_BYTES,
                RESPONSIVE_FACTOR * ROWLESS_FACTOR * endpoint.limits().maxPendingBytes());
        this.queue = new SendQueue(endpoint, address, limits);
        this.writerFactory = () -> local.isPresent()
                ? new BatchWriter.Local(endpoint, local.get())
                : new BatchWriter.Remote(endpoint, queue);
    }

    String address() {
        return address;
    }

    boolean isLocal() {
        return local;
    }

    boolean acceptsResponseFrom(String from) {
        return local ? EventBusAddresses.isLocal(from) : from.equals(address);
    }

    /** Returns the limit of this address that keeps the request out, if there is one. */
    Optional<LimitName> findRefusal(RpcRequest<?> request, long now) {
        boolean carriesRows =
                request instanceof RpcRequest.ToReplica call && call.request() instanceof ReplicaRequest.Accept;
        long maxBytes =
                pendingBytes.max() / (isResponsive(now) ? 1 : RESPONSIVE_FACTOR) / (carriesRows ? ROWLESS_FACTOR : 1);
        if (!pendingCount.hasRoom(1)) {
            return Optional.of(pendingCount.refuse());
        }
        return pendingBytes.used() < maxBytes ? Optional.empty() : Optional.of(pendingBytes.refuse());
    }

    /** Names the limit that is to blame if there was no memory for a message. */
    LimitName memoryLimit() {
        return queue.isFull() ? LimitName.RPC_SEND_QUEUE : LimitName.MEMORY;
    }

    /** Returns false if there is no memory for the request. */
    boolean addRequest(PendingRequests.Entry pending, long remainingMillis) {
        OpenBatch batch = currentBatch();
        pending.setBytes(batch.writer.add(
                new MessageBatch.RequestMessage(pending.correlationId(), remainingMillis, pending.request())));
        if (pending.bytes() == BatchWriter.NO_ROOM) {
            return false;
        }
        batch.requests.add(pending);
        pendingCount.add(1);
        unsentCount++;
        pendingBytes.add(pending.bytes());
        return true;
    }

    /** Returns false if there is no memory for the response. */
    boolean addResponse(MessageBatch.ResponseMessage reply) {
        return currentBatch().writer.add(reply) != BatchWriter.NO_ROOM;
    }

    private OpenBatch currentBatch() {
        if (batches.isEmpty() || batches.getLast().writer.isFull()) {
            batches.add(new OpenBatch(writerFactory.get(), new ArrayList<>()));
        }
        return batches.getLast();
    }

    /** Sends all open batches. Returns the requests that could not be sent. */
    List<PendingRequests.Entry> flush(long now) {
        List<OpenBatch> sent = batches;
        batches = new ArrayList<>();
        unsentCount = 0;
        flushedAt = now;
        List<PendingRequests.Entry> unsent = new ArrayList<>();
        for (OpenBatch batch : sent) {
            if (!batch.writer.send()) {
                unsent.addAll(batch.requests);
            }
        }
        return unsent;
    }

    /** Stops counting a request that was answered or abandoned. */
    void release(PendingRequests.Entry pending) {
        pendingCount.release(1);
        pendingBytes.release(pending.bytes());
        queue.release(local ? 0 : pending.request().retainedBytes());
    }

    void close() {
        queue.close();
        limits.close();
    }

    void onReceived(long now) {
        receivedAt = now;
    }

    /** A node that has just frozen still counts as responsive for a moment. */
    boolean isResponsive(long now) {
        return now - receivedAt <= RESPONSIVE_MILLIS;
    }

    /** Lingers while a sent request is unanswered, the last flush was after {@code since}, and the batch has room. */
    boolean shouldLinger(long since) {
        boolean full = batches.size() > 1
                || !batches.isEmpty() && batches.get(0).writer.isFull();
        return !local && pendingCount() > unsentCount && flushedAt > since && !full;
    }

    long pendingCount() {
        return pendingCount.used();
    }

    boolean hasUnsent() {
        return !batches.isEmpty();
    }

    boolean isIdle() {
        return pendingCount() == 0 && batches.isEmpty() && queue.isEmpty();
    }

    private record OpenBatch(BatchWriter writer, List<PendingRequests.Entry> requests) {}
}
