package io.trivet.transport.message;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.transport.message.NodeFacts.Link;
import io.trivet.transport.message.NodeFacts.OpenTransaction;
import io.trivet.transport.message.NodeFacts.Postgres;
import io.trivet.transport.message.NodeFacts.Settings;
import io.trivet.transport.message.NodeInventory.Reading;
import io.trivet.transport.message.NodeInventory.Shared;

/** Encodes {@link NodeFacts} and {@link NodeInventory}. */
final class NodeFactsCodec {
    private static final int MIN_LINK_BYTES = 11;

    private NodeFactsCodec() {}

    static void write(ByteWriter out, NodeFacts facts) {
        out.writeList(facts.links(), NodeFactsCodec::writeLink);
        out.writeOptional(facts.postgres(), NodeFactsCodec::writePostgres);
        out.writeString(facts.postgresError());
    }

    static NodeFacts read(ByteReader in) {
        return new NodeFacts(
                in.readList(MIN_LINK_BYTES, NodeFactsCodec::readLink),
                in.readOptional(NodeFactsCodec::readPostgres),
                in.readString());
    }

    static void writeInventory(ByteWriter out, NodeInventory inventory) {
        out.writeVarint(inventory.uptimeMillis());
        out.writeList(inventory.readings(), (to, reading) -> {
            to.writeString(reading.gauge());
            to.writeString(reading.subject());
            to.writeFixed(reading.value());
        });
        out.writeList(inventory.shared(), (to, shared) -> {
            to.writeString(shared.name());
            to.writeString(shared.fingerprint());
            to.writeString(shared.shown());
        });
    }

    static NodeInventory readInventory(ByteReader in) {
        return new NodeInventory(
                in.readVarint(),
                in.readList(10, from -> new Reading(from.readString(), from.readString(), from.readFixedLong())),
                in.readList(3, from -> new Shared(from.readString(), from.readString(), from.readString())));
    }

    private static void writeLink(ByteWriter out, Link link) {
        out.writeString(link.to());
        out.writeVarint(link.roundTripMicros());
        out.writeBoolean(link.relayed());
        out.writeFixed(link.clockAheadMillis());
    }

    private static Link readLink(ByteReader in) {
        return new Link(in.readString(), in.readVarint(), in.readBoolean(), in.readFixedLong());
    }

    private static void writePostgres(ByteWriter out, Postgres postgres) {
        out.writeString(postgres.serverId());
        out.writeString(postgres.version());
        out.writeBoolean(postgres.tested());
        writeSettings(out, postgres.settings());
        out.writeVarint(postgres.connections());
        out.writeVarint(postgres.checksumFailures());
        out.writeOptional(postgres.oldestTransaction(), NodeFactsCodec::writeTransaction);
    }

    private static Postgres readPostgres(ByteReader in) {
        return new Postgres(
                in.readString(),
                in.readString(),
                in.readBoolean(),
                readSettings(in),
                in.readVarint(Integer.MAX_VALUE),
                in.readVarint(),
                in.readOptional(NodeFactsCodec::readTransaction));
    }

    private static void writeSettings(ByteWriter out, Settings settings) {
        out.writeList(settings.unsafe(), ByteWriter::writeString);
        out.writeBoolean(settings.checksums());
        out.writeBoolean(settings.autovacuum());
        out.writeVarint(settings.maxConnections());
    }

    private static Settings readSettings(ByteReader in) {
        return new Settings(
                in.readList(1, ByteReader::readString),
                in.readBoolean(),
                in.readBoolean(),
                in.readVarint(Integer.MAX_VALUE));
    }

    private static void writeTransaction(ByteWriter out, OpenTransaction transaction) {
        out.writeString(transaction.holder());
        out.writeVarint(transaction.seconds());
        out.writeVarint(transaction.laterWrites());
    }

    private static OpenTransaction readTransaction(ByteReader in) {
        return new OpenTransaction(in.readString(), in.readVarint(), in.readVarint());
    }
}
