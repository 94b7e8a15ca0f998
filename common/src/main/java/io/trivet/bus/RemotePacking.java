package io.trivet.bus;

import io.trivet.bus.wire.WireWriter;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/** A parcel for another process: bytes, over the event bus. */
final class RemotePacking implements Packing {
    private final Desk desk;
    private final SendQueue queue;
    private final WireWriter items = new WireWriter();
    private final long since;
    private int count;

    RemotePacking(Desk desk, SendQueue queue) {
        this.desk = desk;
        this.queue = queue;
        this.since = desk.timing().now();
    }

    @Override
    public int add(Parcel.Item item) {
        int before = items.length();
        boolean written = false;
        try {
            ParcelCodec.write(items, item);
            // A question takes its size twice: as bytes until they are written, and as objects until it is answered.
            written = queue.tryReserve((item instanceof Parcel.Asked ? 2L : 1L) * (items.length() - before));
        } finally {
            if (!written) {
                items.cutTo(before);
            }
        }
        if (!written) {
            return NO_ROOM;
        }
        count++;
        return items.length() - before;
    }

    @Override
    public boolean isFull() {
        return items.length() >= desk.settings().parcel();
    }

    @Override
    public boolean send() {
        queue.release(items.length());
        Optional<Sender> self = desk.remoteSelf();
        if (self.isEmpty() || count == 0) {
            return false;
        }
        Buffer parcel = ParcelCodec.seal(self.get(), since, count, items);
        return queue.send(self.get().address(), parcel);
    }
}
