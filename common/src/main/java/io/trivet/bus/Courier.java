package io.trivet.bus;

import io.vertx.core.buffer.Buffer;

/** Carries bytes to other processes: the event bus of the present cluster session. Any thread may call it. */
public interface Courier {
    /**
     * Sends once, delivered at most once.
     *
     * @return false when there is no session: then nothing has left this process, for certain
     */
    boolean send(String address, Buffer parcel);

    /**
     * Sends in the same way, and reports when the bytes no longer take memory here.
     *
     * @param written runs on any thread when the bytes are written or dropped; does not run if this returns false
     */
    default boolean send(String address, Buffer parcel, Runnable written) {
        boolean sent = send(address, parcel);
        if (sent) {
            written.run();
        }
        return sent;
    }

    /** Reports an address that has not answered in time, so that another route can be tried. Main event loop only. */
    default void suspect(String address) {}

    /** To everybody who listens, this process included. Without a session it goes nowhere. */
    void publish(String topic, Buffer body);
}
