package io.trivet.membership;

import io.trivet.memory.MemoryBudget;
import io.trivet.simulation.world.SimScheduler;
import io.trivet.simulation.world.SimWallClock;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.rpc.ClusterTransport;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcEndpointRegistry;
import io.trivet.transport.rpc.RpcHandler;
import io.trivet.transport.rpc.RpcLimits;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One process among its neighbours: in the cluster, until it leaves. */
public final class InMemoryNode implements ClusterTransport, NodeList.Listener {
    private static final long SILENT_AFTER_MILLIS = 2_000;
    private static final long HEARTBEAT_INTERVAL_MILLIS = 500;

    private final InMemoryNetwork street;
    private final String name;
    private final SimScheduler scheduler;
    private final RpcEndpointRegistry desks = new RpcEndpointRegistry(this, RpcLimits.DEFAULT, MemoryBudget.ofHeap());
    private final NodeList nodeList;
    private final List<Buffer> published = new ArrayList<>();
    private boolean connected = true;

    InMemoryNode(InMemoryNetwork street, String name, long clock) {
        this.street = street;
        this.name = name;
        this.scheduler = new SimScheduler(street.virtualTime(), clock, SimWallClock.exact());
        this.nodeList = new NodeList(scheduler::nowMillis, SILENT_AFTER_MILLIS, this);
        desks.onSessionStarted(name, session());
    }

    public String session() {
        return "session-of-" + name;
    }

    public Optional<String> sessionIfAny() {
        return connected ? Optional.of(session()) : Optional.empty();
    }

    public String address(String desk) {
        return EventBusAddresses.remote(name, session(), desk);
    }

    public SimScheduler scheduler() {
        return scheduler;
    }

    public NodeList nodeList() {
        return nodeList;
    }

    /** What it has published, the oldest first. */
    public List<Buffer> published() {
        return published;
    }

    public RpcEndpoint openEndpoint(String desk, RpcHandler answering) {
        RpcEndpoint opened =
                desks.open(desk, scheduler, scheduler::deliver, () -> MessageBatch.SenderState.NONE, answering);
        street.open(address(desk), parcel -> scheduler.deliver(() -> opened.receive(parcel)));
        return opened;
    }

    /** Tells of itself twice a second, as long as it is not frozen. */
    public void startHeartbeats(Supplier<Heartbeat> heartbeat) {
        scheduler.schedule(HEARTBEAT_INTERVAL_MILLIS, () -> startHeartbeats(heartbeat));
        if (connected) {
            street.broadcast(heartbeat.get());
        }
    }

    /** It does nothing for so long, and then all that it has missed. */
    public void freeze(long millis) {
        scheduler.pause(street.virtualTime().now() + millis);
    }

    public void leave() {
        connected = false;
        desks.onSessionEnded();
    }

    @Override
    public boolean send(String address, Buffer parcel) {
        if (connected) {
            street.send(address, parcel);
        }
        return connected;
    }

    @Override
    public void publish(String topic, Buffer body) {
        published.add(body);
    }

    @Override
    public void onNodeJoined(NodeInfo peer) {}

    @Override
    public void onNodeLeft(NodeInfo peer) {}
}
