package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.require;

import io.netty.util.NetUtil;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.settings.HostPort;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.UUID;

/**
 * Tells other nodes where the event bus of a session listens.
 *
 * @param cluster the id in the sender's cluster map, if it has one
 */
public record BusGreeting(Optional<UUID> cluster, String session, HostPort bus) {
    private static final int FORMAT = 1;
    private static final int MAX_PORT = 65_535;

    public Buffer encode() {
        ByteWriter out = new ByteWriter();
        out.writeByte(FORMAT);
        out.writeOptional(cluster, ByteWriter::writeUuid);
        out.writeString(session);
        out.writeString(bus.host());
        out.writeVarint(bus.port());
        return Buffer.buffer(out.toByteArray());
    }

    /** Throws an {@link IllegalArgumentException} if the bytes are malformed. */
    public static BusGreeting decode(Buffer body) {
        ByteReader in = new ByteReader(body.getBytes());
        require(in.readByte() == FORMAT, "unknown greeting format");
        Optional<UUID> cluster = in.readOptional(ByteReader::readUuid);
        String session = EventBusAddresses.read(in);
        String host = EventBusAddresses.read(in);
        require(NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host), "the host is not an IP address");
        HostPort bus = new HostPort(host, in.readVarint(MAX_PORT));
        in.requireEnd();
        return new BusGreeting(cluster, session, bus);
    }
}
