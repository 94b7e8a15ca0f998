package io.trivet.transport.rpc;

import io.vertx.core.buffer.Buffer;

/** Carries bytes to other processes: the event bus of the present cluster session. Any thread may call it. */
public interface ClusterTransport {
    /**
     * Sends once, delivered at most once.
     *
     * @return false when there is no session: then nothing has left this process, for certain
     */
    boolean send(String address, Buffer batch);

    /**
     * Sends in the same way, and reports when the bytes no longer take memory here.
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

    /** To everybody who listens, this process included. Without a session it goes nowhere. */
    void publish(String topic, Buffer body);
}
