package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Author;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action.OnLock;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.data.WriteReply;
import java.util.List;

/** The part of {@link RpcCodec} that encodes client operations and their outcomes. */
public final class OperationCodec {
    // Requests
    private static final int MAY_BE_DUPLICATE = 1;
    private static final int FAILOVER = 2;
    private static final int HAS_AUTHOR = 4;

    // Operations
    private static final int GET = 0;
    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int INCREMENT = 3;
    private static final int TOUCH = 4;
    private static final int ACQUIRE = 5;
    private static final int RENEW = 6;
    private static final int RELEASE = 7;
    private static final int ABANDON = 8;
    private static final int STEP = 9;
    private static final int GET_EVEN_IF_DELETED = 10;
    private static final int CAUSAL = 11;
    private static final int MERGE = 12;
    private static final int INCREMENT_WITH_MIN = 13;
    private static final int GET_WITH_HISTORY = 14;
    private static final int REVERT = 15;
    private static final int ERASE = 16;

    // Preconditions
    private static final int MIN_ETAG_BYTES = 9;
    private static final int MATCH_NOT_GIVEN = 0;
    private static final int MATCH_ANY = 1;
    private static final int MATCH_TAGS = 2;
    private static final int MATCH_MASK = 3;

    private static final int IF_NONE_MATCH_SHIFT = 2;
    private static final int HAS_VERSION = 1 << 4;

    // Responses
    private static final int DONE = 0;
    private static final int FOUND = 1;
    private static final int REJECTED = 2;
    private static final int UNKNOWN = 3;
    private static final int TOO_LARGE = 4;
    private static final int STEPPED = 5;

    /** The index is the code on the wire. */
    private static final List<Reason> REASONS = List.of(
            Reason.NOT_LEADER,
            Reason.STALE_MAP,
            Reason.OVERLOADED,
            Reason.DEADLINE_EXCEEDED,
            Reason.ID_TOO_OLD,
            Reason.ID_FROM_THE_FUTURE,
            Reason.BLOCKED,
            Reason.DAMAGED,
            Reason.DISK_FULL);

    private OperationCodec() {}

    // ---------------------------------------------------------------- requests

    public static void writeRequest(ByteWriter out, OperationRequest request) {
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
    public static OperationRequest readRequest(ByteReader in) {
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

    static void writeAction(ByteWriter out, Operation.Action action) {
        if (action instanceof Operation.Action.Get get) {
            out.writeByte(get.withHistory() ? GET_WITH_HISTORY : get.evenIfDeleted() ? GET_EVEN_IF_DELETED : GET);
            out.writeVarint(get.maxBytes());
        } else if (action instanceof Operation.Action.Put put) {
            out.writeByte(PUT);
            out.writeBytes(put.value());
            out.writeString(put.mediaType());
            out.writeVarint(put.ttlMillis());
            out.writeOptional(put.saved(), (to, saved) -> {
                to.writeVarint(saved.version());
                to.writeExpiry(saved.expiresAt());
            });
        } else if (action instanceof Operation.Action.Delete) {
            out.writeByte(DELETE);
        } else if (action instanceof Operation.Action.Increment increment) {
            out.writeByte(increment.hasMin() ? INCREMENT_WITH_MIN : INCREMENT);
            out.writeFixed(increment.delta());
            out.writeVarint(increment.ttlMillis());
            out.writeFixed(increment.max());
            if (increment.hasMin()) {
                out.writeFixed(increment.min());
            }
        } else if (action instanceof Operation.Action.Touch touch) {
            out.writeByte(TOUCH);
            out.writeVarint(touch.ttlMillis());
        } else if (action instanceof TransactionStep step) {
            out.writeByte(STEP);
            StepCodec.writeStep(out, step);
        } else if (action instanceof Operation.Action.Causal causal) {
            out.writeByte(CAUSAL);
            writeAction(out, causal.write());
            out.writeVarint(causal.round());
        } else if (action instanceof Operation.Action.Merge merge) {
            out.writeByte(MERGE);
            out.writeBytes(merge.pulled());
        } else if (action instanceof Operation.Action.Revert revert) {
            out.writeByte(REVERT);
            out.writeVarint(revert.from());
            out.writeVarint(revert.to());
        } else if (action instanceof Operation.Action.Erase) {
            out.writeByte(ERASE);
        } else {
            writeLockAction(out, (OnLock) action);
        }
    }

    private static void writeLockAction(ByteWriter out, OnLock action) {
        if (action instanceof Operation.Action.Acquire acquire) {
            out.writeByte(ACQUIRE);
            out.writeUuid(acquire.leaseId());
            out.writeString(acquire.owner());
            out.writeVarint(acquire.permits());
            out.writeVarint(acquire.leaseMillis());
            out.writeVarint(acquire.waitMillis());
        } else if (action instanceof Operation.Action.Abandon abandon) {
            out.writeByte(ABANDON);
            out.writeUuid(abandon.leaseId());
            out.writeVarint(abandon.fencingNumber());
        } else {
            out.writeByte(action instanceof Operation.Action.Renew ? RENEW : RELEASE);
            out.writeUuid(action.leaseId());
        }
    }

    private static Operation.Action readAction(ByteReader in, Bytes key) {
        int type = in.readByte();
        return switch (type) {
            case STEP -> StepCodec.readStep(in, key);
            case GET_EVEN_IF_DELETED -> new Operation.Action.Get(in.readVarint(Integer.MAX_VALUE), true, false);
            case GET_WITH_HISTORY -> new Operation.Action.Get(in.readVarint(Integer.MAX_VALUE), false, true);
            case ERASE -> new Operation.Action.Erase();
            case CAUSAL -> {
                int write = in.readByte();
                require(write != GET, "a causal read");
                yield new Operation.Action.Causal(readSingleAction(in, write), in.readVarint());
            }
            case MERGE -> new Operation.Action.Merge(in.readBytes());
            default -> readSingleAction(in, type);
        };
    }

    static Operation.Action readSingleAction(ByteReader in, int type) {
        return switch (type) {
            case GET -> new Operation.Action.Get(in.readVarint(Integer.MAX_VALUE));
            case PUT ->
                new Operation.Action.Put(
                        in.readBytes(),
                        in.readString(),
                        in.readVarint(),
                        in.readOptional(from -> new Operation.Action.Saved(from.readVarint(), from.readExpiry())));
            case DELETE -> new Operation.Action.Delete();
            case INCREMENT, INCREMENT_WITH_MIN ->
                new Operation.Action.Increment(
                        in.readFixedLong(),
                        in.readVarint(),
                        in.readFixedLong(),
                        type == INCREMENT ? Operation.Action.Increment.NO_MIN : in.readFixedLong());
            case TOUCH -> new Operation.Action.Touch(in.readVarint());
            case REVERT -> new Operation.Action.Revert(in.readVarint(), in.readVarint());
            case ACQUIRE ->
                new Operation.Action.Acquire(
                        in.readUuid(),
                        in.readString(),
                        in.readVarint(OnLock.MAX_PERMITS),
                        in.readVarint(OnLock.MAX_LEASE_MILLIS),
                        in.readVarint(Integer.MAX_VALUE));
            case RENEW -> new Operation.Action.Renew(in.readUuid());
            case RELEASE -> new Operation.Action.Release(in.readUuid());
            case ABANDON -> new Operation.Action.Abandon(in.readUuid(), in.readVarint());
            default -> throw malformed("unknown action");
        };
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

    // ---------------------------------------------------------------- responses

    public static void writeResponse(ByteWriter out, OperationResponse response) {
        out.writeVarint(response.newestIdMillis());
        writeOutcome(out, response.outcome());
    }

    public static OperationResponse readResponse(ByteReader in) {
        long newestIdMillis = in.readVarint();
        return new OperationResponse(readOutcome(in), newestIdMillis);
    }

    private static void writeOutcome(ByteWriter out, OperationOutcome outcome) {
        if (outcome instanceof OperationOutcome.Done done) {
            out.writeByte(DONE);
            writeReply(out, done.reply());
        } else if (outcome instanceof OperationOutcome.Found found) {
            out.writeByte(FOUND);
            out.writeOptional(found.row(), RowCodec::write);
        } else if (outcome instanceof Rejected rejected) {
            out.writeByte(REJECTED);
            out.writeByte(REASONS.indexOf(rejected.reason()));
            out.writeVarint(rejected.leaderHint() + 1);
            out.writeOperationId(rejected.newestId());
        } else if (outcome instanceof OperationOutcome.Unknown) {
            out.writeByte(UNKNOWN);
        } else if (outcome instanceof OperationOutcome.TooLarge large) {
            out.writeByte(TOO_LARGE);
            out.writeVarint(large.size());
        } else if (outcome instanceof StepReply step) {
            out.writeByte(STEPPED);
            StepCodec.writeOutcome(out, step);
        }
    }

    private static OperationOutcome readOutcome(ByteReader in) {
        return switch (in.readByte()) {
            case DONE -> new OperationOutcome.Done(readReply(in));
            case FOUND -> new OperationOutcome.Found(in.readOptional(RowCodec::read));
            case REJECTED ->
                new Rejected(
                        REASONS.get(in.readByte(REASONS.size() - 1)),
                        in.readVarint(Integer.MAX_VALUE) - 1,
                        in.readOperationId());
            case UNKNOWN -> new OperationOutcome.Unknown();
            case TOO_LARGE -> new OperationOutcome.TooLarge(in.readVarint(Integer.MAX_VALUE));
            case STEPPED -> StepCodec.readOutcome(in);
            default -> throw malformed("unknown outcome type");
        };
    }

    static void writeReply(ByteWriter out, WriteReply reply) {
        out.writeByte(RowCodec.replyKindCode(reply.kind()));
        out.writeStamp(reply.etag());
        out.writeVarint(reply.version());
        out.writeVarint(reply.counter());
        out.writeVarint(reply.fencingNumber());
    }

    static WriteReply readReply(ByteReader in) {
        return new WriteReply(
                RowCodec.replyKind(in.readByte()), in.readStamp(), in.readVarint(), in.readVarint(), in.readVarint());
    }
}
