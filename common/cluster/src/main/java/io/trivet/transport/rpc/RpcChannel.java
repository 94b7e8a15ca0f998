package io.trivet.transport.rpc;

import io.trivet.transport.message.EventBusAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One endpoint's traffic to one address: the unsent batches, and the number and size of pending requests. */
final class RpcChannel {
    private static final long RESPONSIVE_MILLIS = 1_000;

    private final String address;
    private final boolean local;
    private final SendQueue queue;
    private final Supplier<BatchWriter> writerFactory;
    private List<OpenBatch> batches = new ArrayList<>();
    private int pendingCount;
    private long pendingBytes;

    private int unsentCount;
    private long flushedAt;
    private long receivedAt = Long.MIN_VALUE / 2;

    /** @param local the receiving endpoint, if it is on this node */
    RpcChannel(RpcEndpoint endpoint, String address, Optional<RpcEndpoint> local) {
        this.address = address;
        this.local = local.isPresent();
        this.queue = new SendQueue(endpoint, address);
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

    /** Returns false if there is no memory for the request. */
    boolean addRequest(PendingRequests.Entry pending, long remainingMillis) {
        OpenBatch batch = currentBatch();
        pending.setBytes(batch.writer.add(
                new MessageBatch.RequestMessage(pending.correlationId(), remainingMillis, pending.request())));
        if (pending.bytes() == BatchWriter.NO_ROOM) {
            return false;
        }
        batch.requests.add(pending);
        pendingCount++;
        unsentCount++;
        pendingBytes += pending.bytes();
        return true;
    }

    /** Returns false if there is no memory for the response. */
    boolean addResponse(MessageBatch.ResponseMessage reply) {
        return currentBatch().writer.add(reply) != BatchWriter.NO_ROOM;
    }

    private OpenBatch currentBatch() {
        if (batches.isEmpty() || batches.get(batches.size() - 1).writer.isFull()) {
            batches.add(new OpenBatch(writerFactory.get(), new ArrayList<>()));
        }
        return batches.get(batches.size() - 1);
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
        pendingCount--;
        pendingBytes -= pending.bytes();
        queue.release(local ? 0 : pending.request().retainedBytes());
    }

    void close() {
        queue.close();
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
        return !local && pendingCount > unsentCount && flushedAt > since && !full;
    }

    int pendingCount() {
        return pendingCount;
    }

    long pendingBytes() {
        return pendingBytes;
    }

    boolean hasUnsent() {
        return !batches.isEmpty();
    }

    boolean isIdle() {
        return pendingCount == 0 && batches.isEmpty() && queue.isEmpty();
    }

    private record OpenBatch(BatchWriter writer, List<PendingRequests.Entry> requests) {}
}
