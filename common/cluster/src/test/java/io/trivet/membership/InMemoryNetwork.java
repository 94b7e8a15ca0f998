package io.trivet.membership;

import io.trivet.fixture.VirtualTime;
import io.trivet.transport.message.Heartbeat;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Connects test nodes in memory and runs them in virtual time. */
public final class InMemoryNetwork {
    private final VirtualTime virtualTime = new VirtualTime();
    private final Map<String, Consumer<Buffer>> inboxes = new HashMap<>();
    private final List<InMemoryNode> all = new ArrayList<>();

    /**
     * @param clock the initial value of the node's monotonic clock, which is unrelated to those of other nodes
     */
    public InMemoryNode addNode(String name, long clock) {
        InMemoryNode node = new InMemoryNode(this, name, clock);
        all.add(node);
        return node;
    }

    public void advance(long millis) {
        virtualTime.runUntil(virtualTime.now() + millis);
    }

    /** Delivers a heartbeat to all nodes, including its sender, after one millisecond. */
    public void broadcast(Heartbeat heartbeat) {
        all.forEach(one -> virtualTime.schedule(
                1, () -> one.scheduler().deliver(() -> one.nodeList().onHeartbeat(heartbeat))));
    }

    VirtualTime virtualTime() {
        return virtualTime;
    }

    void open(String address, Consumer<Buffer> inbox) {
        inboxes.put(address, inbox);
    }

    void send(String address, Buffer batch) {
        virtualTime.schedule(
                1, () -> inboxes.getOrDefault(address, dropped -> {}).accept(batch));
    }
}
