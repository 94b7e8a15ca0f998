package io.trivet.transport.cluster;

import io.trivet.memory.MemoryBudget;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Under which names this process takes messages: the same in each of its sessions. */
final class MessageRoutes {
    /** Senders keep bounds of their own; this one is for the day on which an event loop stands still. */
    private static final int BUDGET_DIVISOR = 4;

    private final MemoryBudget memory;
    private final Map<String, Inbox> endpoints = new ConcurrentHashMap<>();
    private final Map<String, List<Inbox>> topics = new ConcurrentHashMap<>();

    MessageRoutes(MemoryBudget memory) {
        this.memory = memory;
    }

    void addEndpoint(String name, Context context, Handler<Buffer> handler) {
        if (endpoints.putIfAbsent(name, new Inbox(context, handler, memory.part(memory.limit() / BUDGET_DIVISOR)))
                != null) {
            throw new IllegalStateException("somebody listens at desk " + name + " already");
        }
    }

    void addTopic(String name, Context context, Handler<Buffer> handler) {
        topics.computeIfAbsent(name, first -> new CopyOnWriteArrayList<>())
                .add(new Inbox(context, handler, memory.part(memory.limit() / BUDGET_DIVISOR)));
    }

    Map<String, Inbox> endpoints() {
        return endpoints;
    }

    Map<String, List<Inbox>> topics() {
        return topics;
    }

    /** Hands over what arrives under an address to the event loop that it is for. It outlives sessions. */
    static final class Inbox {
        private final Context context;
        private final Handler<Buffer> handler;
        private final MemoryBudget budget;

        /** @param budget limits the bytes that may wait for that event loop */
        Inbox(Context context, Handler<Buffer> handler, MemoryBudget budget) {
            this.context = context;
            this.handler = handler;
            this.budget = budget;
        }

        /** False when there is no room. */
        boolean offer(Buffer body) {
            int size = body.length();
            // Only the limit of this inbox applies. Heartbeats and acknowledgements must pass a full budget.
            if (budget.used() + size > budget.limit()) {
                return false;
            }
            budget.reserve(size);
            context.runOnContext(turn -> {
                budget.release(size);
                handler.handle(body);
            });
            return true;
        }
    }
}
