package io.trivet.bus;

import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Passes on the messages for which this node is the relay, within the memory budget. Others are dropped. */
final class Forwarder {
    /** One receiver gets this part of the budget, so that a frozen node leaves room for the others. */
    private static final int PART_OF_BUDGET = 8;

    private final Courier courier;
    private final MemoryBudget memory;
    private final Map<String, Unwritten> byNode = new HashMap<>();

    private static final class Unwritten {
        private long bytes;
    }

    Forwarder(Courier courier, MemoryBudget memory) {
        this.courier = courier;
        this.memory = memory;
    }

    synchronized void forward(String address, Buffer body) {
        Unwritten unwritten = byNode.computeIfAbsent(Topics.sessionOf(address), node -> new Unwritten());
        int bytes = body.length();
        if (unwritten.bytes < memory.limit() / PART_OF_BUDGET && memory.tryReserve(bytes, Priority.SMALL)) {
            unwritten.bytes += bytes;
            if (!courier.send(address, body, () -> release(unwritten, bytes))) {
                release(unwritten, bytes);
            }
        }
    }

    /** Releases the bytes for all other nodes: the event bus may never report writes to a node that is gone. */
    synchronized void keepOnly(Set<String> nodes) {
        byNode.forEach((node, unwritten) -> release(unwritten, nodes.contains(node) ? 0 : unwritten.bytes));
        byNode.keySet().retainAll(nodes);
    }

    private synchronized void release(Unwritten unwritten, long bytes) {
        long counted = Math.min(bytes, unwritten.bytes);
        unwritten.bytes -= counted;
        memory.release(counted);
    }
}
