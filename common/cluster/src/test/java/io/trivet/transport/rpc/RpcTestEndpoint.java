package io.trivet.transport.rpc;

import io.trivet.fixture.SimScheduler;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** An RPC endpoint on a simulated event loop. */
final class RpcTestEndpoint {
    static final long TIMEOUT_MILLIS = 1_000;

    final SimScheduler time;
    Supplier<MessageBatch.SenderState> senderState = () -> MessageBatch.SenderState.NONE;
    private final RpcTestNode node;
    private final String name;
    private final RpcEndpoint endpoint;

    RpcTestEndpoint(RpcTestNetwork network, RpcTestNode node, String name, SimScheduler time, RpcHandler handler) {
        this.node = node;
        this.name = name;
        this.time = time;
        this.endpoint = node.registry.open(
                name, time, task -> time.deliver(() -> run(network, task)), () -> senderState.get(), handler);
    }

    /** Reports an exception without affecting other tasks, as a real event loop does. */
    private static void run(RpcTestNetwork network, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException bug) {
            network.bugs.add(bug);
        }
    }

    RpcEndpoint endpoint() {
        return endpoint;
    }

    String address() {
        return node.address(name);
    }

    Future<RpcResponse> send(RpcTestEndpoint other, RpcRequest<?> request) {
        return send(other.address(), request);
    }

    Future<RpcResponse> send(String address, RpcRequest<?> request) {
        return endpoint.send(address, request, TIMEOUT_MILLIS).map(response -> response);
    }

    long count(Count count) {
        return endpoint.metrics().get(count);
    }
}
