package io.trivet.transport.message;

import static io.trivet.core.format.Formats.BOOLEAN;
import static io.trivet.core.format.Formats.FIXED_LONG;
import static io.trivet.core.format.Formats.INT;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.TEXT;
import static io.trivet.core.format.Formats.fields;

import io.trivet.core.format.Format;
import io.trivet.transport.message.NodeFacts.Link;
import io.trivet.transport.message.NodeFacts.OpenTransaction;
import io.trivet.transport.message.NodeFacts.Postgres;
import io.trivet.transport.message.NodeFacts.Settings;
import io.trivet.transport.message.NodeInventory.Reading;
import io.trivet.transport.message.NodeInventory.Shared;

/** Encodes {@link NodeFacts} and {@link NodeInventory}. */
final class NodeFactsCodec {
    private static final Format<Link> LINK = fields(Link.class, TEXT, LONG, BOOLEAN, FIXED_LONG);
    private static final Format<Settings> SETTINGS = fields(Settings.class, TEXT.list(), BOOLEAN, BOOLEAN, INT);
    private static final Format<OpenTransaction> TRANSACTION = fields(OpenTransaction.class, TEXT, LONG, LONG);
    private static final Format<Postgres> POSTGRES =
            fields(Postgres.class, TEXT, TEXT, BOOLEAN, SETTINGS, INT, LONG, TRANSACTION.optional());

    static final Format<NodeFacts> FACTS = fields(NodeFacts.class, LINK.list(), POSTGRES.optional(), TEXT);

    private static final Format<Reading> READING = fields(Reading.class, TEXT, TEXT, FIXED_LONG);
    private static final Format<Shared> SHARED = fields(Shared.class, TEXT, TEXT, TEXT);

    static final Format<NodeInventory> INVENTORY = fields(NodeInventory.class, LONG, READING.list(), SHARED.list());

    private NodeFactsCodec() {}
}
