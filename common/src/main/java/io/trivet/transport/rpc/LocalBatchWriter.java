package io.trivet.transport.rpc;

import java.util.ArrayList;
import java.util.List;

/** A parcel for a desk of the same process: the very objects, handed over to its event loop. */
final class LocalBatchWriter implements BatchWriter {
    private final RpcEndpoint from;
    private final RpcEndpoint to;
    private final List<MessageBatch.Message> messages = new ArrayList<>();

    LocalBatchWriter(RpcEndpoint from, RpcEndpoint to) {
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
