package io.trivet.bus;

import io.trivet.bus.wire.WireReader;
import io.trivet.bus.wire.WireWriter;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** A message to the {@link Relays} of another node. Nodes are named by the prefix of their session's addresses. */
sealed interface RelayMessage {
    /** Stands in the place of a relay if a message travels directly. */
    String DIRECT = "";

    int FORWARD = 0;
    int PROBE = 1;
    int ECHO = 2;
    int HEARD = 3;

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

    /** Lists the nodes that the sender hears. */
    record Heard(String from, List<String> nodes) implements RelayMessage {}

    default Buffer encode() {
        WireWriter out = new WireWriter();
        if (this instanceof Forward forward) {
            out.octet(FORWARD);
            out.text(forward.address);
            out.bytes(forward.body.getBytes());
        } else if (this instanceof Probe probe) {
            out.octet(PROBE);
            out.text(probe.from);
            out.text(probe.via);
            out.flag(probe.probeBack);
        } else if (this instanceof Echo echo) {
            out.octet(ECHO);
            out.text(echo.from);
            out.text(echo.via);
            out.bytes(echo.heartbeat.getBytes());
        } else if (this instanceof Heard heard) {
            out.octet(HEARD);
            out.text(heard.from);
            out.list(heard.nodes, WireWriter::text);
        }
        return Buffer.buffer(out.bytes());
    }

    /** @throws IllegalArgumentException for anything that {@link #encode} does not produce */
    static RelayMessage decode(Buffer bytes) {
        WireReader in = new WireReader(bytes.getBytes());
        RelayMessage message = switch (in.octet()) {
            case FORWARD -> new Forward(Topics.read(in), Buffer.buffer(in.array()));
            case PROBE -> new Probe(Topics.read(in), Topics.read(in), in.flag());
            case ECHO -> new Echo(Topics.read(in), Topics.read(in), Buffer.buffer(in.array()));
            case HEARD ->
                new Heard(Topics.read(in), in.list(Topics.session("", "").length(), Topics::read));
            default -> throw new IllegalArgumentException("malformed: an unknown relay message");
        };
        in.end();
        return message;
    }
}
