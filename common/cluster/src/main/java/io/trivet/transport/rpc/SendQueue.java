package io.trivet.transport.rpc;

import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Holds one endpoint's encoded batches for one address, within the memory budget. Small batches go to the event bus at
 * once. Large batches wait here and leave in {@link BatchChunk}s, as fast as the connection allows.
 */
final class SendQueue {
    /** A large batch is dropped after this time. By then its requests have been retried or abandoned. */
    static final long LARGE_BATCH_TIMEOUT_MILLIS = 5_000;

    /** Messages up to this size ignore a full budget, because acknowledgements and rejections free memory. */
    static final int TINY_BYTES = 1 << 10;

    /** Limits each address to a fraction of the budget, so that a frozen node leaves room for the others. */
    private static final int BUDGET_DIVISOR = 6;

    private static final int MAX_CHUNKS_IN_FLIGHT = 16;

    private final RpcEndpoint endpoint;
    private final String address;
    private final ArrayDeque<LargeBatch> waiting = new ArrayDeque<>();
    private final Limit reserved;
    private int chunksInFlight;
    private boolean closed;

    SendQueue(RpcEndpoint endpoint, String address, LimitRegistry limits) {
        this.endpoint = endpoint;
        this.address = address;
        this.reserved = limits.open(LimitName.RPC_SEND_QUEUE, endpoint.memory().limit() / BUDGET_DIVISOR);
    }

    /** The message that crosses the limit is still admitted. Otherwise a large, legal message might never fit. */
    boolean tryReserve(long bytes) {
        Priority priority = bytes > BatchChunk.SIZE ? Priority.TRANSFER : Priority.SMALL;
        boolean fits = bytes <= TINY_BYTES
                ? reserved.used() < 2 * reserved.max()
                : !isFull() && endpoint.memory().hasRoom(bytes, priority);
        if (fits) {
            reserve(bytes);
        } else if (isFull()) {
            reserved.refuse();
        } else {
            endpoint.memory().refuse(priority);
        }
        return fits;
    }

    boolean isFull() {
        return !reserved.hasRoom(1);
    }

    void release(long bytes) {
        reserve(-bytes);
    }

    private void reserve(long bytes) {
        if (!closed) {
            reserved.add(bytes);
            endpoint.memory().reserve(bytes);
        }
    }

    boolean isEmpty() {
        return reserved.used() == 0;
    }

    /** Returns false if the batch has not left this node and never will. */
    boolean send(String from, Buffer batch) {
        if (batch.length() <= BatchChunk.SIZE) {
            return write(batch, () -> {});
        }
        reserve(batch.length());
        waiting.add(new LargeBatch(from, batch));
        sendChunks();
        return true;
    }

    private void sendChunks() {
        while (chunksInFlight < MAX_CHUNKS_IN_FLIGHT && !waiting.isEmpty()) {
            waiting.peek().sendChunk();
        }
    }

    private void onChunkWritten() {
        chunksInFlight--;
        sendChunks();
    }

    private boolean write(Buffer message, Runnable then) {
        int bytes = message.length();
        boolean sent = endpoint.transport()
                .send(
                        address,
                        message,
                        () -> endpoint.loop().execute(() -> {
                            release(bytes);
                            then.run();
                        }));
        if (sent) {
            reserve(bytes);
            endpoint.metrics().add(Count.BATCHES_SENT);
            endpoint.metrics().add(Count.BYTES_SENT, bytes);
        }
        return sent;
    }

    /** Releases all memory now, because the event bus of an ended session may never report its writes. */
    void close() {
        List.copyOf(waiting).forEach(LargeBatch::remove);
        release(reserved.used());
        closed = true;
    }

    private final class LargeBatch {
        private final String from;
        private final Buffer bytes;
        private final long id = endpoint.nextId();
        private final Cancellable expiry = endpoint.scheduler().schedule(LARGE_BATCH_TIMEOUT_MILLIS, this::drop);
        private int next;

        LargeBatch(String from, Buffer bytes) {
            this.from = from;
            this.bytes = bytes;
        }

        void sendChunk() {
            if (!write(BatchChunk.of(from, id, bytes, next).encode(), SendQueue.this::onChunkWritten)) {
                drop();
                return;
            }
            chunksInFlight++;
            if (++next == BatchChunk.count(bytes.length())) {
                remove();
            }
        }

        void drop() {
            endpoint.metrics().add(Count.MESSAGES_DROPPED);
            remove();
        }

        void remove() {
            expiry.cancel();
            waiting.remove(this);
            release(bytes.length());
        }
    }
}
