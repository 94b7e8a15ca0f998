package io.trivet.transport.rpc;

import static io.trivet.core.data.ByteReader.malformed;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** A message between the {@link RelayTransport}s of two nodes. Nodes are identified by their session prefix. */
sealed interface RelayMessage {
    /** The value of {@code via} for a message that needs no relay. */
    String DIRECT = "";

    int FORWARD = 0;
    int PROBE = 1;
    int ECHO = 2;
    int KNOWN_NODES = 3;

    /** Asks the receiver to send the body to this address. */
    record Forward(String address, Buffer body) implements RelayMessage {}

    /**
     * Asks for an {@link Echo} on the same route.
     *
     * @param probeBack whether the receiver should also test its own route, which its answers take
     */
    record Probe(String from, String via, boolean probeBack) implements RelayMessage {}

    /** Proves that the route works in both directions. */
    record Echo(String from, String via, Buffer heartbeat) implements RelayMessage {}

    /** Lists the nodes whose heartbeats reach the sender directly. */
    record KnownNodes(String from, List<String> nodes) implements RelayMessage {}

    default Buffer encode() {
        ByteWriter out = new ByteWriter();
        if (this instanceof Forward forward) {
            out.writeByte(FORWARD);
            out.writeString(forward.address);
            out.writeBytes(forward.body.getBytes());
        } else if (this instanceof Probe probe) {
            out.writeByte(PROBE);
            out.writeString(probe.from);
            out.writeString(probe.via);
            out.writeBoolean(probe.probeBack);
        } else if (this instanceof Echo echo) {
            out.writeByte(ECHO);
            out.writeString(echo.from);
            out.writeString(echo.via);
            out.writeBytes(echo.heartbeat.getBytes());
        } else if (this instanceof KnownNodes known) {
            out.writeByte(KNOWN_NODES);
            out.writeString(known.from);
            out.writeList(known.nodes, ByteWriter::writeString);
        }
        return Buffer.buffer(out.toByteArray());
    }

    /** Throws an {@link IllegalArgumentException} if the bytes are malformed. */
    static RelayMessage decode(Buffer bytes) {
        ByteReader in = new ByteReader(bytes.getBytes());
        RelayMessage message = switch (in.readByte()) {
            case FORWARD -> new Forward(EventBusAddresses.read(in), Buffer.buffer(in.readByteArray()));
            case PROBE -> new Probe(EventBusAddresses.read(in), EventBusAddresses.read(in), in.readBoolean());
            case ECHO ->
                new Echo(EventBusAddresses.read(in), EventBusAddresses.read(in), Buffer.buffer(in.readByteArray()));
            case KNOWN_NODES ->
                new KnownNodes(
                        EventBusAddresses.read(in),
                        in.readList(EventBusAddresses.sessionPrefix("", "").length(), EventBusAddresses::read));
            default -> throw malformed("unknown relay message type");
        };
        in.requireEnd();
        return message;
    }
}
