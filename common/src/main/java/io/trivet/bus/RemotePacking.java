package io.trivet.bus;

import io.trivet.bus.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Items for another node, as bytes. They are sent as parcels of at most one {@link Piece}, and each larger item as a
 * parcel of its own. So a small item never waits in the queue behind large values.
 */
final class RemotePacking implements Packing {
    /** Leaves room for the parcel's header. */
    private static final int MAX_SMALL = Piece.SIZE - 1_024;

    private final Desk desk;
    private final SendQueue queue;
    private final WireWriter items = new WireWriter();
    private final List<Section> sections = new ArrayList<>(1);
    private final long since;

    /** The items that make one parcel. */
    private static final class Section {
        private final int start;
        private int length;
        private int count;

        Section(int start) {
            this.start = start;
        }
    }

    RemotePacking(Desk desk, SendQueue queue) {
        this.desk = desk;
        this.queue = queue;
        this.since = desk.timing().nowMillis();
    }

    @Override
    public int add(Parcel.Item item) {
        int start = items.length();
        boolean taken = false;
        try {
            ParcelCodec.write(items, item);
            long retained =
                    item instanceof Parcel.Asked asked ? asked.question().retainedBytes() : 0;
            taken = queue.tryReserve(items.length() - start + retained);
        } finally {
            if (!taken) {
                items.cutTo(start);
            }
        }
        if (!taken) {
            return NO_ROOM;
        }
        if (sections.isEmpty() || items.length() - last().start > MAX_SMALL) {
            sections.add(new Section(start));
        }
        last().length = items.length() - last().start;
        last().count++;
        return items.length() - start;
    }

    private Section last() {
        return sections.get(sections.size() - 1);
    }

    @Override
    public boolean isFull() {
        return items.length() >= MAX_SMALL;
    }

    @Override
    public boolean send() {
        queue.release(items.length());
        Optional<Sender> self = desk.remoteSelf();
        boolean sent = false;
        for (Section section : sections) {
            sent |= self.isPresent()
                    && queue.send(
                            self.get().address(),
                            ParcelCodec.seal(self.get(), since, section.count, items, section.start, section.length));
        }
        return sent;
    }
}
