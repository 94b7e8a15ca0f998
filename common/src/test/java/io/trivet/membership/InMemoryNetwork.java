package io.trivet.membership;

import io.trivet.simulation.world.VirtualTime;
import io.trivet.transport.message.Heartbeat;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Processes with real desks and rosters, and nothing but memory between them, in one virtual time. */
public final class InMemoryNetwork {
    private final VirtualTime virtualTime = new VirtualTime();
    private final Map<String, Consumer<Buffer>> inboxes = new HashMap<>();
    private final List<InMemoryNode> all = new ArrayList<>();

    /** @param clock what its monotonic clock shows at the beginning: no two have anything in common */
    public InMemoryNode addNode(String name, long clock) {
        InMemoryNode neighbour = new InMemoryNode(this, name, clock);
        all.add(neighbour);
        return neighbour;
    }

    public void advance(long millis) {
        virtualTime.runUntil(virtualTime.now() + millis);
    }

    /** All hear this a moment later, whoever says it too. */
    public void broadcast(Heartbeat beat) {
        all.forEach(one -> virtualTime.schedule(
                1, () -> one.scheduler().deliver(() -> one.nodeList().onHeartbeat(beat))));
    }

    VirtualTime virtualTime() {
        return virtualTime;
    }

    void open(String address, Consumer<Buffer> inbox) {
        inboxes.put(address, inbox);
    }

    void send(String address, Buffer parcel) {
        virtualTime.schedule(
                1, () -> inboxes.getOrDefault(address, nobody -> {}).accept(parcel));
    }
}
