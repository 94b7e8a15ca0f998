package io.trivet.transport.rpc;

import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Forwards the messages for which this node is the relay. Drops those that exceed the memory budget. */
final class RelayForwarder {
    /** Limits each receiver to a fraction of the budget, so that a frozen node leaves room for the others. */
    private static final int BUDGET_DIVISOR = 8;

    private final ClusterTransport transport;
    private final MemoryBudget memory;
    private final Map<String, Unwritten> byNode = new HashMap<>();

    private static final class Unwritten {
        private long bytes;
    }

    RelayForwarder(ClusterTransport transport, MemoryBudget memory) {
        this.transport = transport;
        this.memory = memory;
    }

    synchronized void forward(String address, Buffer body) {
        Unwritten unwritten =
                byNode.computeIfAbsent(EventBusAddresses.sessionPrefixOf(address), node -> new Unwritten());
        int bytes = body.length();
        if (unwritten.bytes < memory.limit() / BUDGET_DIVISOR && memory.tryReserve(bytes, Priority.SMALL)) {
            unwritten.bytes += bytes;
            if (!transport.send(address, body, () -> release(unwritten, bytes))) {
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
