package io.trivet.transport.rpc;

import io.trivet.core.data.ByteWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Collects the messages for one address: as objects within a node, and as bytes between nodes. */
interface BatchWriter {
    int NO_ROOM = -1;

    /** Returns the encoded size of the message, or {@link #NO_ROOM} if the message was not added. */
    int add(MessageBatch.Message message);

    boolean isFull();

    /** Returns false only if it is certain that no message has left this node. */
    boolean send();

    /** Passes messages to an endpoint of the same node without encoding them. */
    final class Local implements BatchWriter {
        private final RpcEndpoint from;
        private final RpcEndpoint to;
        private final List<MessageBatch.Message> messages = new ArrayList<>();

        Local(RpcEndpoint from, RpcEndpoint to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public int add(MessageBatch.Message message) {
            messages.add(message);
            return 0;
        }

        @Override
        public boolean isFull() {
            return false;
        }

        @Override
        public boolean send() {
            MessageBatch batch =
                    new MessageBatch(from.localSender(), from.scheduler().nowMillis(), messages);
            if (from == to) {
                to.receiveLocal(batch);
            } else {
                to.loop().execute(() -> to.receiveLocal(batch));
            }
            return true;
        }
    }

    /**
     * Encodes messages for another node. Small messages share batches that need no chunking, and each larger
     * message gets its own batch. So a small message never queues behind large values.
     */
    final class Remote implements BatchWriter {
        /** Leaves room for the batch header. */
        private static final int MAX_SECTION_BYTES = BatchChunk.SIZE - 1_024;

        private final RpcEndpoint endpoint;
        private final SendQueue queue;
        private final ByteWriter messages;
        private final List<Section> sections = new ArrayList<>(1);
        private final long createdAt;

        /** The range of encoded messages that becomes one batch. */
        private static final class Section {
            private final int start;
            private int length;
            private int count;

            Section(int start) {
                this.start = start;
            }
        }

        Remote(RpcEndpoint endpoint, SendQueue queue) {
            this.endpoint = endpoint;
            this.queue = queue;
            this.messages = endpoint.spareBuffers().take();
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
            return sections.getLast();
        }

        @Override
        public boolean isFull() {
            return messages.length() >= MAX_SECTION_BYTES;
        }

        @Override
        public boolean send() {
            queue.release(messages.length());
            MessageBatch.Sender self = endpoint.remoteSender();
            boolean sent = false;
            for (Section section : sections) {
                sent |= queue.send(
                        self.address(),
                        MessageBatchCodec.encode(
                                self, createdAt, section.count, messages, section.start, section.length));
            }
            endpoint.spareBuffers().giveBack(messages);
            return sent;
        }
    }

    /** Keeps a few buffers of sent batches. Growing a new buffer for each batch costs more than filling it. */
    final class SpareBuffers {
        private static final int MAX_BUFFERS = 8;

        private final ArrayDeque<ByteWriter> buffers = new ArrayDeque<>();

        ByteWriter take() {
            return buffers.isEmpty() ? new ByteWriter() : buffers.pop();
        }

        void giveBack(ByteWriter buffer) {
            if (buffers.size() < MAX_BUFFERS && buffer.backingArray().length <= 2 * BatchChunk.SIZE) {
                buffer.truncate(0);
                buffers.push(buffer);
            }
        }
    }
}
