package io.trivet.transport.port;

import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.nio.PacketIOHelper;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.tcp.PacketDecoder;
import java.net.SocketAddress;
import java.util.function.Consumer;

/** Reads one Hazelcast connection, and checks the length of each packet before Hazelcast allocates it. */
final class BoundedPacketDecoder extends PacketDecoder implements PortLimits.Receiver {
    /** Hazelcast carries only the lists of nodes and of their event bus addresses. */
    static final int MAX_PACKET_BYTES = 1 << 20;

    static final int MAX_INCOMPLETE_BYTES = 8 << 20;

    /** With Hazelcast's 128 KiB in each direction, 750 idle connections would fill a heap of 192 MB. */
    static final int BUFFER_BYTES = 2 << 10;

    /** The length follows the version, the flags and the partition. */
    private static final int LENGTH_OFFSET = 7;

    private final PortLimits limits;

    /** Holds the incomplete packet; null between packets. Another thread clears it when the connection closes. */
    private volatile PacketIOHelper reader;

    BoundedPacketDecoder(ServerConnection connection, Consumer<Packet> dispatcher, PortLimits limits) {
        super(connection, dispatcher);
        this.limits = limits;
    }

    @Override
    public void handlerAdded() {
        initSrcBuffer(BUFFER_BYTES);
    }

    @Override
    public HandlerStatus onRead() {
        src.flip();
        for (Packet packet = nextPacket(); packet != null; packet = nextPacket()) {
            reader = null;
            limits.release(this);
            onPacketComplete(packet);
        }
        src.compact();
        return HandlerStatus.CLEAN;
    }

    private Packet nextPacket() {
        if (reader == null && connection.isAlive() && src.remaining() >= LENGTH_OFFSET + Integer.BYTES) {
            int length = src.getInt(src.position() + LENGTH_OFFSET);
            if (length < 0 || length > MAX_PACKET_BYTES) {
                limits.reject(this, "a frame claims " + length + " bytes, and the limit is " + MAX_PACKET_BYTES);
            } else {
                reader = new PacketIOHelper();
                limits.reserve(this, length);
            }
        }
        PacketIOHelper current = reader;
        return current == null ? null : current.readFrom(src);
    }

    void closed() {
        reader = null;
        limits.remove(this);
    }

    @Override
    public SocketAddress remoteAddress() {
        return connection.getRemoteSocketAddress();
    }

    @Override
    public void abort() {
        reader = null;
        connection.close("A limit of the port was exceeded", null);
    }
}
