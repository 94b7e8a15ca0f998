package io.trivet.membership;

import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.memory.MemoryBudget;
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
import java.util.function.Supplier;

/** A test node with real RPC endpoints and a real node list. */
public final class InMemoryNode implements ClusterTransport {
    private static final long SILENT_AFTER_MILLIS = 2_000;
    private static final long HEARTBEAT_INTERVAL_MILLIS = 500;

    private final InMemoryNetwork network;
    private final String name;
    private final SimScheduler scheduler;
    private final RpcEndpointRegistry endpoints;
    private final NodeList nodeList;
    private final List<Buffer> published = new ArrayList<>();
    private boolean connected = true;

    InMemoryNode(InMemoryNetwork network, String name, long clock) {
        this.network = network;
        this.name = name;
        this.scheduler = new SimScheduler(network.virtualTime(), clock, SimWallClock.exact());
        this.nodeList = new NodeList(scheduler::nowMillis, SILENT_AFTER_MILLIS, this::onNodeLeft);
        this.endpoints = new RpcEndpointRegistry(address(""), this, RpcLimits.DEFAULT, MemoryBudget.ofHeap());
    }

    public String session() {
        return "session-of-" + name;
    }

    public String address(String endpoint) {
        return EventBusAddresses.remote(name, session(), endpoint);
    }

    public SimScheduler scheduler() {
        return scheduler;
    }

    public NodeList nodeList() {
        return nodeList;
    }

    /** The messages that this node has published, oldest first. */
    public List<Buffer> published() {
        return published;
    }

    public RpcEndpoint openEndpoint(String endpoint, RpcHandler handler) {
        RpcEndpoint opened =
                endpoints.open(endpoint, scheduler, scheduler::deliver, () -> MessageBatch.SenderState.NONE, handler);
        network.open(address(endpoint), batch -> scheduler.deliver(() -> opened.receive(batch)));
        return opened;
    }

    public void startHeartbeats(Supplier<Heartbeat> heartbeat) {
        scheduler.schedule(HEARTBEAT_INTERVAL_MILLIS, () -> startHeartbeats(heartbeat));
        if (connected) {
            network.broadcast(heartbeat.get());
        }
    }

    /** Pauses the node. Afterwards it runs all timers and messages that queued up. */
    public void freeze(long millis) {
        scheduler.pause(network.virtualTime().now() + millis);
    }

    public void leave() {
        connected = false;
    }

    @Override
    public boolean send(String address, Buffer batch) {
        if (connected) {
            network.send(address, batch);
        }
        return connected;
    }

    @Override
    public void publish(String topic, Buffer body) {
        published.add(body);
    }

    private void onNodeLeft(NodeInfo node) {}
}
