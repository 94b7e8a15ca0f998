package io.trivet.transport.rpc;

import io.vertx.core.buffer.Buffer;

/** Sends bytes to other nodes over the event bus. Any thread may send and publish. */
public interface ClusterTransport {
    /**
     * Sends a message with at-most-once delivery.
     *
     * @return false if this node is not in the cluster, so the message has certainly not left this node
     */
    boolean send(String address, Buffer batch);

    /**
     * Sends a message, and reports when its bytes no longer take memory on this node.
     *
     * @param onWritten runs on any thread when the bytes are written or dropped; does not run if this returns false
     */
    default boolean send(String address, Buffer batch, Runnable onWritten) {
        boolean sent = send(address, batch);
        if (sent) {
            onWritten.run();
        }
        return sent;
    }

    /** Reports an address that has not answered in time, so that another route can be tried. Main event loop only. */
    default void suspect(String address) {}

    /** Sends a message to all subscribers, including this node. Before the join, the message is dropped. */
    void publish(String topic, Buffer body);
}
