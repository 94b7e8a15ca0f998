package io.trivet.transport.rpc;

import io.trivet.core.codec.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Items for another node, as bytes. They are sent as parcels of at most one {@link BatchChunk}, and each larger item as a
 * parcel of its own. So a small item never waits in the queue behind large values.
 */
final class RemoteBatchWriter implements BatchWriter {
    /** Leaves room for the parcel's header. */
    private static final int MAX_SECTION_BYTES = BatchChunk.SIZE - 1_024;

    private final RpcEndpoint endpoint;
    private final SendQueue queue;
    private final ByteWriter messages = new ByteWriter();
    private final List<Section> sections = new ArrayList<>(1);
    private final long createdAt;

    /** The items that make one parcel. */
    private static final class Section {
        private final int start;
        private int length;
        private int count;

        Section(int start) {
            this.start = start;
        }
    }

    RemoteBatchWriter(RpcEndpoint endpoint, SendQueue queue) {
        this.endpoint = endpoint;
        this.queue = queue;
        this.createdAt = endpoint.scheduler().nowMillis();
    }

    @Override
    public int add(MessageBatch.Message message) {
        int start = messages.length();
        boolean reserved = false;
        try {
            MessageBatchCodec.write(messages, message);
            long retained = message instanceof MessageBatch.RequestMessage call
                    ? call.request().retainedBytes()
                    : 0;
            reserved = queue.tryReserve(messages.length() - start + retained);
        } finally {
            if (!reserved) {
                messages.truncate(start);
            }
        }
        if (!reserved) {
            return NO_ROOM;
        }
        if (sections.isEmpty() || messages.length() - last().start > MAX_SECTION_BYTES) {
            sections.add(new Section(start));
        }
        last().length = messages.length() - last().start;
        last().count++;
        return messages.length() - start;
    }

    private Section last() {
        return sections.get(sections.size() - 1);
    }

    @Override
    public boolean isFull() {
        return messages.length() >= MAX_SECTION_BYTES;
    }

    @Override
    public boolean send() {
        queue.release(messages.length());
        Optional<MessageBatch.Sender> self = endpoint.remoteSender();
        boolean sent = false;
        for (Section section : sections) {
            sent |= self.isPresent()
                    && queue.send(
                            self.get().address(),
                            MessageBatchCodec.encode(
                                    self.get(), createdAt, section.count, messages, section.start, section.length));
        }
        return sent;
    }
}
