package io.trivet.transport.rpc;

import io.trivet.fixture.VirtualTime;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** Simulates several nodes and their event bus in virtual time. It can lose and reorder batches. */
final class RpcTestNetwork {
    final VirtualTime time = new VirtualTime();
    final List<Buffer> batches = new ArrayList<>();
    final List<String> addresses = new ArrayList<>();
    final List<Exception> bugs = new ArrayList<>();
    private final Map<String, Consumer<Buffer>> inboxes = new HashMap<>();
    private final Random random;
    private double loss;
    private int jitterMillis;

    RpcTestNetwork(long seed) {
        random = new Random(seed);
    }

    /** Loses this fraction of all batches, and delays the others by up to this many extra milliseconds. */
    RpcTestNetwork withFaults(double lost, int delay) {
        loss = lost;
        jitterMillis = delay;
        return this;
    }

    RpcTestNode addNode(String node) {
        return addNode(node, RpcLimits.DEFAULT);
    }

    RpcTestNode addNode(String node, RpcLimits limits) {
        return addNode(node, limits, 1L << 30);
    }

    RpcTestNode addNode(String node, RpcLimits limits, long budget) {
        return new RpcTestNode(this, node, limits, budget, random.nextInt(1_000_000));
    }

    void open(String address, Consumer<Buffer> inbox) {
        inboxes.put(address, inbox);
    }

    void send(String address, Buffer batch) {
        batches.add(batch);
        addresses.add(address);
        if (random.nextDouble() >= loss) {
            long delay = 1 + (jitterMillis == 0 ? 0 : random.nextInt(jitterMillis));
            time.schedule(delay, () -> deliver(address, batch));
        }
    }

    private void deliver(String address, Buffer batch) {
        inboxes.getOrDefault(address, dropped -> {}).accept(batch);
    }

    void advance(long millis) {
        time.runUntil(time.now() + millis);
    }
}
