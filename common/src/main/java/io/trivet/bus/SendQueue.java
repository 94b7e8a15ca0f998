package io.trivet.bus;

import io.trivet.bus.DeskCounters.Count;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Holds the bytes that one desk has for one address, within the memory budget. Small parcels go to the event bus at
 * once. Large parcels wait here and go in {@link Piece}s, as fast as the connection takes them.
 */
final class SendQueue {
    /** A large parcel is dropped after this many milliseconds. By then its content has been sent again or given up. */
    static final long TIME_LIMIT = 5_000;

    /** Items up to this size pass a full budget: they are the acknowledgements and refusals that empty it. */
    static final int TINY = 1 << 10;

    /** One address gets this part of the budget, so that a frozen node leaves room for the others. */
    private static final int PART_OF_BUDGET = 6;

    private static final int PIECES_AT_ONCE = 16;

    private final Desk desk;
    private final String address;
    private final ArrayDeque<LargeParcel> waiting = new ArrayDeque<>();
    private long held;
    private int piecesUnderWay;
    private boolean closed;

    SendQueue(Desk desk, String address) {
        this.desk = desk;
        this.address = address;
    }

    /** The item that crosses the limit of the address is still taken, so that no legal item is too large for ever. */
    boolean tryReserve(long bytes) {
        MemoryBudget memory = desk.memory();
        long limit = memory.limit() / PART_OF_BUDGET;
        boolean fits = bytes <= TINY
                ? held < 2 * limit
                : held < limit && memory.hasRoom(bytes, bytes > Piece.SIZE ? Priority.TRANSFER : Priority.SMALL);
        if (fits) {
            count(bytes);
        }
        return fits;
    }

    void release(long bytes) {
        count(-bytes);
    }

    private void count(long bytes) {
        if (!closed) {
            held += bytes;
            desk.memory().reserve(bytes);
        }
    }

    boolean isEmpty() {
        return held == 0;
    }

    /** Returns false if nothing has left this node, and nothing will. */
    boolean send(String from, Buffer parcel) {
        if (parcel.length() <= Piece.SIZE) {
            return write(parcel, () -> {});
        }
        count(parcel.length());
        waiting.add(new LargeParcel(from, parcel));
        sendPieces();
        return true;
    }

    private void sendPieces() {
        while (piecesUnderWay < PIECES_AT_ONCE && !waiting.isEmpty()) {
            waiting.peek().sendPiece();
        }
    }

    private void pieceWritten() {
        piecesUnderWay--;
        sendPieces();
    }

    private boolean write(Buffer message, Runnable then) {
        int bytes = message.length();
        boolean sent = desk.courier()
                .send(
                        address,
                        message,
                        () -> desk.loop().execute(() -> {
                            release(bytes);
                            then.run();
                        }));
        if (sent) {
            count(bytes);
            desk.counters().add(Count.PARCELS_SENT);
            desk.counters().add(Count.BYTES_SENT, bytes);
        }
        return sent;
    }

    /** Releases everything now: the event bus of a session that is over may never report its writes. */
    void close() {
        List.copyOf(waiting).forEach(LargeParcel::remove);
        release(held);
        closed = true;
    }

    private final class LargeParcel {
        private final String from;
        private final Buffer bytes;
        private final long number = desk.nextNumber();
        private final Cancellable expiry = desk.timing().schedule(TIME_LIMIT, this::drop);
        private int next;

        LargeParcel(String from, Buffer bytes) {
            this.from = from;
            this.bytes = bytes;
        }

        void sendPiece() {
            if (!write(Piece.of(from, number, bytes, next).encode(), SendQueue.this::pieceWritten)) {
                drop();
                return;
            }
            piecesUnderWay++;
            if (++next == Piece.count(bytes.length())) {
                remove();
            }
        }

        void drop() {
            desk.counters().add(Count.DROPPED);
            remove();
        }

        void remove() {
            expiry.cancel();
            waiting.remove(this);
            release(bytes.length());
        }
    }
}
