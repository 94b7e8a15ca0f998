package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.data.ByteReader.require;
import static io.trivet.core.format.Formats.BYTES;
import static io.trivet.core.format.Formats.EXPIRY;
import static io.trivet.core.format.Formats.FIXED_LONG;
import static io.trivet.core.format.Formats.ID;
import static io.trivet.core.format.Formats.INT;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.TEXT;
import static io.trivet.core.format.Formats.always;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.upTo;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.data.Author;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.format.Format;
import io.trivet.core.format.FormatTable;
import io.trivet.core.format.Formats;

/** The part of {@link RpcCodec} that encodes client operations. {@link OutcomeCodec} encodes their outcomes. */
public final class OperationCodec {
    // Requests
    private static final int MAY_BE_DUPLICATE = 1;
    private static final int FAILOVER = 2;
    private static final int HAS_AUTHOR = 4;

    /** {@link StepCodec} needs the key of the operation, so this action has no line in the table. */
    private static final int TRANSACTION_STEP = 9;

    // Preconditions
    private static final int MIN_ETAG_BYTES = 9;
    private static final int MATCH_NOT_GIVEN = 0;
    private static final int MATCH_ANY = 1;
    private static final int MATCH_TAGS = 2;
    private static final int MATCH_MASK = 3;

    private static final int IF_NONE_MATCH_SHIFT = 2;
    private static final int HAS_VERSION = 1 << 4;

    private static final Format<Action.Saved> SAVED = fields(Action.Saved.class, LONG, EXPIRY);
    private static final Format<Integer> PERMITS = upTo(Action.OnLock.MAX_PERMITS);
    private static final Format<Integer> LEASE_MILLIS = upTo(Action.OnLock.MAX_LEASE_MILLIS);

    /** The actions that a transaction or a causal session can contain. */
    static final Format<Action> WRITE = writeActions();

    private static final FormatTable<Action> ACTION = writeActions()
            .add(0, Action.Get.class, INT, always(false), always(false))
            .add(10, Action.Get.class, INT, always(true), always(false))
            .add(11, Action.Causal.class, WRITE, LONG)
            .add(12, Action.Merge.class, BYTES)
            .add(14, Action.Get.class, INT, always(false), always(true))
            .add(16, Action.Erase.class);

    public static final Format<OperationRequest> REQUEST =
            Formats.of(OperationCodec::writeRequest, OperationCodec::readRequest);

    private OperationCodec() {}

    private static FormatTable<Action> writeActions() {
        return new FormatTable<Action>("action")
                .add(1, Action.Put.class, BYTES, TEXT, LONG, SAVED.optional())
                .add(2, Action.Delete.class)
                .add(3, Action.Increment.class, FIXED_LONG, LONG, FIXED_LONG, always(Action.Increment.NO_MIN))
                .add(4, Action.Touch.class, LONG)
                .add(5, Action.Acquire.class, ID, TEXT, PERMITS, LEASE_MILLIS, INT)
                .add(6, Action.Renew.class, ID)
                .add(7, Action.Release.class, ID)
                .add(8, Action.Abandon.class, ID, LONG)
                .add(13, Action.Increment.class, FIXED_LONG, LONG, FIXED_LONG, FIXED_LONG)
                .add(15, Action.Revert.class, LONG, LONG);
    }

    // ---------------------------------------------------------------- requests

    private static void writeRequest(ByteWriter out, OperationRequest request) {
        boolean hasAuthor = !request.operation().author().equals(Author.UNKNOWN);
        out.writeByte((request.mayBeDuplicate() ? MAY_BE_DUPLICATE : 0)
                | (hasAuthor ? HAS_AUTHOR : 0)
                | (request.failover() ? FAILOVER : 0));
        out.writePartition(request.partition());
        out.writeVarint(request.mapVersion());
        writeOperation(out, request.operation());
        if (hasAuthor) {
            request.operation().author().write(out);
        }
    }

    /** Returns a request with deadline 0. Clocks differ between nodes, so the receiver computes its own deadline. */
    private static OperationRequest readRequest(ByteReader in) {
        int flags = in.readByte(MAY_BE_DUPLICATE | FAILOVER | HAS_AUTHOR);
        int partition = in.readPartition();
        long mapVersion = in.readVarint();
        boolean mayBeDuplicate = (flags & MAY_BE_DUPLICATE) != 0;
        boolean failover = (flags & FAILOVER) != 0;
        boolean hasAuthor = (flags & HAS_AUTHOR) != 0;
        Operation operation = readOperation(in, hasAuthor);
        require(hasAuthor != operation.author().equals(Author.UNKNOWN), "redundant author");
        return new OperationRequest(partition, operation, mayBeDuplicate, failover, 0, mapVersion);
    }

    // ---------------------------------------------------------------- operations

    private static void writeOperation(ByteWriter out, Operation operation) {
        out.writeOperationId(operation.id());
        out.writeBytes(operation.key());
        writeAction(out, operation.action());
        writePrecondition(out, operation.precondition());
        out.writeFixed(operation.fingerprint());
        out.writeFixed(operation.gateway());
        out.writeOperationId(operation.answeredBelow());
    }

    private static Operation readOperation(ByteReader in, boolean hasAuthor) {
        OperationId id = in.readOperationId();
        Bytes key = in.readBytes();
        return new Operation(
                id,
                key,
                readAction(in, key),
                readPrecondition(in),
                in.readFixedInt(),
                in.readFixedInt(),
                in.readOperationId(),
                hasAuthor ? Author.read(in) : Author.UNKNOWN);
    }

    private static void writeAction(ByteWriter out, Action action) {
        if (action instanceof TransactionStep step) {
            out.writeByte(TRANSACTION_STEP);
            StepCodec.writeStep(out, step);
        } else {
            ACTION.write(out, action);
        }
    }

    private static Action readAction(ByteReader in, Bytes key) {
        int code = in.readByte();
        return code == TRANSACTION_STEP ? StepCodec.readStep(in, key) : ACTION.read(code, in);
    }

    // ---------------------------------------------------------------- preconditions

    /** The first byte has two bits for If-Match, two for If-None-Match, and one for the version. */
    static void writePrecondition(ByteWriter out, Precondition condition) {
        boolean version = condition.version() != Precondition.ANY_VERSION;
        out.writeByte(matchType(condition.ifMatch())
                | matchType(condition.ifNoneMatch()) << IF_NONE_MATCH_SHIFT
                | (version ? HAS_VERSION : 0));
        writeTags(out, condition.ifMatch());
        writeTags(out, condition.ifNoneMatch());
        if (version) {
            out.writeVarint(condition.version());
        }
    }

    static Precondition readPrecondition(ByteReader in) {
        int flags = in.readByte(HAS_VERSION | MATCH_MASK << IF_NONE_MATCH_SHIFT | MATCH_MASK);
        if (flags == 0) {
            return Precondition.NONE;
        }
        Match ifMatch = readMatch(in, flags & MATCH_MASK);
        Match ifNoneMatch = readMatch(in, flags >>> IF_NONE_MATCH_SHIFT & MATCH_MASK);
        long version = (flags & HAS_VERSION) != 0 ? in.readVarint() : Precondition.ANY_VERSION;
        require((flags & HAS_VERSION) == 0 || version != Precondition.ANY_VERSION, "redundant version");
        return new Precondition(ifMatch, ifNoneMatch, version);
    }

    private static int matchType(Match match) {
        if (match instanceof Match.NotGiven) {
            return MATCH_NOT_GIVEN;
        }
        return match instanceof Match.Any ? MATCH_ANY : MATCH_TAGS;
    }

    private static void writeTags(ByteWriter out, Match match) {
        if (match instanceof Match.Tags tags) {
            out.writeList(tags.etags(), ByteWriter::writeStamp);
        }
    }

    private static Match readMatch(ByteReader in, int type) {
        return switch (type) {
            case MATCH_NOT_GIVEN -> Match.NOT_GIVEN;
            case MATCH_ANY -> Match.ANY;
            case MATCH_TAGS -> new Match.Tags(in.readList(MIN_ETAG_BYTES, ByteReader::readStamp));
            default -> throw malformed("unknown precondition type");
        };
    }
}
