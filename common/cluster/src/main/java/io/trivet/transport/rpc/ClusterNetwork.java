package io.trivet.transport.rpc;

import io.trivet.memory.MemoryBudget;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;

/** A node's link to all other nodes. In production it is the event bus, and the simulation replaces it. */
public interface ClusterNetwork extends ClusterTransport {
    /** Delivers the messages for an endpoint to the handler on the given loop. Call this before the start. */
    void listen(String endpoint, Executor loop, Handler<Buffer> handler);

    /** Like {@link #listen}, for the messages of a topic. They include this node's own. */
    void subscribe(String topic, Executor loop, Handler<Buffer> handler);

    /** Joins the cluster. The future completes when this node can send messages. */
    Future<Void> start(Listener listener);

    /** Returns the id in this node's addresses. */
    String session();

    /** Whether this node has joined the cluster, and has not left it. */
    boolean isJoined();

    /** The memory budget of this node. */
    MemoryBudget memory();

    /** Receives events and answers questions, on the network's own threads. It must not block. */
    interface Listener {
        /** Another node's process appears to have exited. If that is wrong, its heartbeats will continue. */
        void onNodeExited(String session);

        /** The connection has ended for good after the join, so the process must exit. */
        void onFailed(Throwable cause);

        /** Returns the id in this node's cluster map, if it has a map. */
        Optional<UUID> clusterId();

        /** Whether the route to this silent session is worth keeping. */
        boolean mayReturn(String session);
    }
}
