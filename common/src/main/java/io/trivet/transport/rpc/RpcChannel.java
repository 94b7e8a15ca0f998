package io.trivet.transport.rpc;

import io.trivet.transport.message.EventBusAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What one desk says to one address: gathers it within a turn, and counts what is unanswered. */
final class RpcChannel {
    private static final long RESPONSIVE_MILLIS = 1_000;

    private final String address;
    private final boolean local;
    private final SendQueue queue;
    private final Supplier<BatchWriter> writer;
    private List<OpenBatch> batches = new ArrayList<>();
    private int pendingCount;
    private long pendingBytes;

    private int unsentCount;
    private long flushedAt;
    private long receivedAt = Long.MIN_VALUE / 2;

    /** @param local the desk with this address, if it is in this process */
    RpcChannel(RpcEndpoint endpoint, String address, Optional<RpcEndpoint> local) {
        this.address = address;
        this.local = local.isPresent();
        this.queue = new SendQueue(endpoint, address);
        this.writer = () -> local.isPresent()
                ? new LocalBatchWriter(endpoint, local.get())
                : new RemoteBatchWriter(endpoint, queue);
    }

    String address() {
        return address;
    }

    /** Whether it leads to a desk of the same process. */
    boolean isLocal() {
        return local;
    }

    /** Whether an answer with this return address may be one to what was asked here. */
    boolean acceptsResponseFrom(String from) {
        return local ? EventBusAddresses.isLocal(from) : from.equals(address);
    }

    /** Returns false if there is no memory for the question. */
    boolean addRequest(PendingRequest pending, long remainingMillis) {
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

    /** Returns false if there is no memory for the answer. */
    boolean addResponse(MessageBatch.ResponseMessage reply) {
        return currentBatch().writer.add(reply) != BatchWriter.NO_ROOM;
    }

    private OpenBatch currentBatch() {
        if (batches.isEmpty() || batches.get(batches.size() - 1).writer.isFull()) {
            batches.add(new OpenBatch(writer.get(), new ArrayList<>()));
        }
        return batches.get(batches.size() - 1);
    }

    /** Sends what was gathered; returns the questions that have not left. */
    List<PendingRequest> flush(long now) {
        List<OpenBatch> sent = batches;
        batches = new ArrayList<>();
        unsentCount = 0;
        flushedAt = now;
        List<PendingRequest> unsent = new ArrayList<>();
        for (OpenBatch batch : sent) {
            if (!batch.writer.send()) {
                unsent.addAll(batch.requests);
            }
        }
        return unsent;
    }

    /** The question is answered, or nobody waits for its answer any more. */
    void release(PendingRequest pending) {
        pendingCount--;
        pendingBytes -= pending.bytes();
        queue.release(local ? 0 : pending.request().retainedBytes());
    }

    void close() {
        queue.close();
    }

    /** Somebody there is awake. */
    void onReceived(long now) {
        receivedAt = now;
    }

    /** Whoever was frozen a moment ago seems to be for a while. */
    boolean isResponsive(long now) {
        return now - receivedAt <= RESPONSIVE_MILLIS;
    }

    /** Whether to gather on: something sent later than that has not been answered, and there is room in the parcel. */
    boolean shouldLinger(long since) {
        boolean full = batches.size() > 1
                || !batches.isEmpty() && batches.get(0).writer.isFull();
        return !local && pendingCount > unsentCount && flushedAt > since && !full;
    }

    int pendingCount() {
        return pendingCount;
    }

    /** Of questions that wait for their answers. */
    long pendingBytes() {
        return pendingBytes;
    }

    boolean hasUnsent() {
        return !batches.isEmpty();
    }

    boolean isIdle() {
        return pendingCount == 0 && batches.isEmpty() && queue.isEmpty();
    }

    /** A parcel in the making, and the questions of this desk in it. */
    private record OpenBatch(BatchWriter writer, List<PendingRequest> requests) {}
}
