package io.trivet.transport.rpc;

import static io.trivet.core.format.Formats.BOOLEAN;
import static io.trivet.core.format.Formats.BYTES;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.format.Format;
import io.trivet.core.format.FormatTable;
import io.trivet.core.format.Formats;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** A message between the {@link RelayTransport}s of two nodes. Nodes are identified by their session prefix. */
sealed interface RelayMessage {
    /** The value of {@code via} for a message that needs no relay. */
    String DIRECT = "";

    Format<String> ADDRESS = Formats.of(ByteWriter::writeString, EventBusAddresses::read);
    Format<Buffer> BODY = BYTES.as(bytes -> Buffer.buffer(bytes.array()), body -> Bytes.of(body.getBytes()));
    Format<List<String>> NODES = Formats.of(
                    EventBusAddresses.sessionPrefix("", "").length(), ADDRESS::write, ADDRESS::read)
            .list();

    Format<RelayMessage> FORMAT = new FormatTable<RelayMessage>("relay message type")
            .add(0, Forward.class, ADDRESS, BODY)
            .add(1, Probe.class, ADDRESS, ADDRESS, BOOLEAN)
            .add(2, Echo.class, ADDRESS, ADDRESS, BODY)
            .add(3, KnownNodes.class, ADDRESS, NODES);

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
        FORMAT.write(out, this);
        return Buffer.buffer(out.toByteArray());
    }

    /** Throws an {@link IllegalArgumentException} if the bytes are malformed. */
    static RelayMessage decode(Buffer bytes) {
        ByteReader in = new ByteReader(bytes.getBytes());
        RelayMessage message = FORMAT.read(in);
        in.requireEnd();
        return message;
    }
}
