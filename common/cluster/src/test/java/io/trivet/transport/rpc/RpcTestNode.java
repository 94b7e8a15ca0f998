package io.trivet.transport.rpc;

import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.memory.MemoryBudget;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.buffer.Buffer;

/** One node of an {@link RpcTestNetwork}, with its session and endpoints. */
final class RpcTestNode implements ClusterTransport {
    final RpcEndpointRegistry registry;
    final MemoryBudget memory;

    /** While this is set, writes never complete. */
    boolean blocked;

    private final RpcTestNetwork network;
    private final String node;
    private final int clock;
    private boolean connected = true;
    private final String session = "s1";

    RpcTestNode(RpcTestNetwork network, String node, RpcLimits limits, long budget, int clock) {
        this.memory = new MemoryBudget(LimitRegistry.unread(), budget);
        this.network = network;
        this.node = node;
        this.clock = clock;
        this.registry = new RpcEndpointRegistry(address(""), this, limits, memory);
    }

    void disconnect() {
        connected = false;
    }

    RpcTestEndpoint openEndpoint(String name, RpcHandler handler) {
        SimScheduler time = new SimScheduler(network.time, clock, SimWallClock.exact());
        RpcTestEndpoint opened = new RpcTestEndpoint(network, this, name, time, handler);
        network.open(
                address(name), bytes -> time.deliver(() -> opened.endpoint().receive(bytes)));
        return opened;
    }

    String address(String endpoint) {
        return EventBusAddresses.remote(node, session, endpoint);
    }

    String session() {
        return session;
    }

    @Override
    public boolean send(String address, Buffer batch) {
        if (connected) {
            network.send(address, batch);
        }
        return connected;
    }

    @Override
    public boolean send(String address, Buffer batch, Runnable written) {
        return blocked || ClusterTransport.super.send(address, batch, written);
    }

    @Override
    public void publish(String topic, Buffer body) {
        network.send(topic, body);
    }
}
