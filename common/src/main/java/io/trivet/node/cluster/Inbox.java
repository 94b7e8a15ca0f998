package io.trivet.node.cluster;

import io.trivet.memory.MemoryBudget;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;

/** Hands over what arrives under an address to the event loop that it is for. It outlives sessions. */
final class Inbox {
    private final Context context;
    private final Handler<Buffer> handler;
    private final MemoryBudget waiting;

    /** @param waiting limits the bytes that may wait for that event loop */
    Inbox(Context context, Handler<Buffer> handler, MemoryBudget waiting) {
        this.context = context;
        this.handler = handler;
        this.waiting = waiting;
    }

    /** False when there is no room. */
    boolean take(Buffer body) {
        int size = body.length();
        // Only the limit of this inbox applies. Heartbeats and acknowledgements must pass a full budget.
        if (waiting.used() + size > waiting.limit()) {
            return false;
        }
        waiting.reserve(size);
        context.runOnContext(turn -> {
            waiting.release(size);
            handler.handle(body);
        });
        return true;
    }
}
