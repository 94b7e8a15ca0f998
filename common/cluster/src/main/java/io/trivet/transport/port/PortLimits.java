package io.trivet.transport.port;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the connections of one cluster port, and the memory that their incomplete frames hold together. */
public final class PortLimits {
    /** Two connections for each of 1,000 nodes. */
    static final int MAX_CONNECTIONS = 2_048;

    private static final Logger LOG = LoggerFactory.getLogger(PortLimits.class);

    private final String portName;
    private final Limit connections;
    private final Limit reservedBytes;
    private final Set<Receiver> receivers = new HashSet<>();

    /** The oldest incomplete frame comes first. */
    private final Map<Receiver, Integer> reservations = new LinkedHashMap<>();

    /** The reading side of a connection. */
    interface Receiver {
        SocketAddress remoteAddress();

        /** Drops the incomplete frame at once, and closes the connection. */
        void abort();
    }

    PortLimits(String portName, long maxBytes, LimitRegistry limits) {
        this.portName = portName;
        this.connections = limits.open(LimitName.NODE_CONNECTIONS, MAX_CONNECTIONS);
        this.reservedBytes = limits.open(LimitName.NODE_FRAMES, maxBytes);
    }

    /** Returns false if the port is full. The caller must then close the connection. */
    synchronized boolean admit(Receiver receiver) {
        if (!connections.tryTake(1)) {
            log(receiver, "the port already has " + MAX_CONNECTIONS + " connections");
            return false;
        }
        return receivers.add(receiver);
    }

    /**
     * Sets the size of the receiver's incomplete frame. Above the limit, the connections with the oldest incomplete
     * frames are closed. If the newest were closed instead, a few stalled senders could block all nodes.
     */
    void reserve(Receiver receiver, int bytes) {
        synchronized (this) {
            reservedBytes.add(bytes - reservations.getOrDefault(receiver, 0));
            reservations.put(receiver, bytes);
        }
        // Outside the lock, because Hazelcast takes its own locks to close a connection.
        for (Receiver oldest = oldestIfFull(); oldest != null; oldest = oldestIfFull()) {
            reject(oldest, reservedBytes.refuse().reached() + ", and its incomplete frame is the oldest");
        }
    }

    private synchronized Receiver oldestIfFull() {
        return reservedBytes.hasRoom(0)
                ? null
                : reservations.keySet().iterator().next();
    }

    synchronized void release(Receiver receiver) {
        reservedBytes.release(reservations.getOrDefault(receiver, 0));
        reservations.remove(receiver);
    }

    synchronized void remove(Receiver receiver) {
        release(receiver);
        receivers.remove(receiver);
        connections.set(receivers.size());
    }

    void reject(Receiver receiver, String reason) {
        log(receiver, reason);
        remove(receiver);
        receiver.abort();
    }

    private void log(Receiver receiver, String reason) {
        LOG.warn(
                "Closed a connection from {} to {}: {}. Check that only nodes can reach this port.",
                receiver.remoteAddress(),
                portName,
                reason);
    }
}
