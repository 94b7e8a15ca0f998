package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.consensus.protocol.StepReply.Ended;
import io.trivet.core.consensus.protocol.StepReply.Fate;
import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Decision;
import io.trivet.core.data.IntentCodec;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.StoredDecision;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.data.TransactionStep.Decide;
import io.trivet.core.data.TransactionStep.Inspect;
import io.trivet.core.data.TransactionStep.Query;
import io.trivet.core.data.TransactionStep.Resolve;
import io.trivet.core.data.TransactionStep.WriteIntent;
import java.util.List;

/** The part of {@link OperationCodec} that encodes the steps of transactions and their outcomes. */
final class StepCodec {
    private static final int WRITE_INTENT = 0;
    private static final int INSPECT = 1;
    private static final int DECIDE = 2;
    private static final int RESOLVE = 3;
    private static final int WRITE_INTENT_WITH_LIMIT = 4;
    private static final int DECIDE_WITH_INFO = 5;
    private static final int RESOLVE_WITH_INFO = 6;
    private static final int ENDED = 0;
    private static final int OBSERVED = 1;
    private static final int OBSERVED_WITH_TIME = 2;
    private static final int MATCHES = 0;
    private static final int HELD = 1;
    private static final int HELD_WITH_NUMBER = 2;
    private static final int MIN_CONDITION_BYTES = 2;

    private StepCodec() {}

    static void writeStep(ByteWriter out, TransactionStep step) {
        if (step instanceof WriteIntent claim) {
            boolean hasLimit = claim.maxStoredBytes() != WriteIntent.ANY_SIZE;
            out.writeByte(hasLimit ? WRITE_INTENT_WITH_LIMIT : WRITE_INTENT);
            out.writeFixed(claim.attempt());
            out.writeVarint(claim.patienceMillis());
            out.writeOptional(claim.anchor(), IntentCodec::writeName);
            out.writeOptional(claim.write(), OperationCodec::writeAction);
            writeQuery(out, claim.query());
            if (hasLimit) {
                out.writeVarint(claim.maxStoredBytes());
            }
        } else if (step instanceof Inspect inspect) {
            out.writeByte(INSPECT);
            writeQuery(out, inspect.query());
            out.writeBoolean(inspect.holdsIntents());
        } else if (step instanceof Decide decide) {
            out.writeByte(decide.info().isPresent() ? DECIDE_WITH_INFO : DECIDE);
            out.writeStamp(decide.intent());
            out.writeOptional(decide.decision(), StepCodec::writeDecision);
            out.writeList(decide.others(), IntentCodec::writeName);
            decide.info().write(out);
        } else if (step instanceof Resolve resolve) {
            out.writeByte(resolve.info().isPresent() ? RESOLVE_WITH_INFO : RESOLVE);
            out.writeStamp(resolve.intent());
            out.writeBoolean(resolve.apply());
            resolve.info().write(out);
        }
    }

    /** @param key the key of the operation, which its conditions do not repeat */
    static TransactionStep readStep(ByteReader in, Bytes key) {
        int kind = in.readByte();
        return switch (kind) {
            case WRITE_INTENT, WRITE_INTENT_WITH_LIMIT ->
                new WriteIntent(
                        in.readFixedLong(),
                        in.readVarint(Integer.MAX_VALUE),
                        in.readOptional(IntentCodec::readName),
                        in.readOptional(StepCodec::readWrite),
                        readQuery(in, key),
                        kind == WRITE_INTENT ? WriteIntent.ANY_SIZE : in.readVarint(Integer.MAX_VALUE));
            case INSPECT -> new Inspect(readQuery(in, key), in.readBoolean());
            case DECIDE, DECIDE_WITH_INFO ->
                new Decide(
                        in.readStamp(),
                        in.readOptional(StepCodec::readDecision),
                        IntentCodec.readNames(in),
                        CommitInfo.readIf(kind == DECIDE_WITH_INFO, in));
            case RESOLVE, RESOLVE_WITH_INFO ->
                new Resolve(in.readStamp(), in.readBoolean(), CommitInfo.readIf(kind == RESOLVE_WITH_INFO, in));
            default -> throw malformed("unknown step of a transaction");
        };
    }

    private static Operation.Action readWrite(ByteReader in) {
        Operation.Action write = OperationCodec.readSingleAction(in, in.readByte());
        require(!(write instanceof Operation.Action.Get), "an intent that writes a read");
        return write;
    }

    private static void writeQuery(ByteWriter out, Query query) {
        out.writeList(query.conditions(), StepCodec::writeCondition);
        out.writeVarint(query.maxValueBytes() + 1L);
    }

    private static Query readQuery(ByteReader in, Bytes key) {
        List<Condition> conditions = in.readList(MIN_CONDITION_BYTES, from -> readCondition(from, key));
        return new Query(conditions, in.readVarint(Integer.MAX_VALUE) - 1);
    }

    private static void writeCondition(ByteWriter out, Condition condition) {
        if (!(condition instanceof Condition.Held held)) {
            out.writeByte(MATCHES);
            OperationCodec.writePrecondition(out, ((Condition.Matches) condition).precondition());
        } else if (held.fencingNumber() == Condition.Held.ANY_GRANT) {
            out.writeByte(HELD);
            out.writeUuid(held.leaseId());
        } else {
            out.writeByte(HELD_WITH_NUMBER);
            out.writeUuid(held.leaseId());
            out.writeVarint(held.fencingNumber());
        }
    }

    private static Condition readCondition(ByteReader in, Bytes key) {
        return switch (in.readByte()) {
            case MATCHES -> new Condition.Matches(key, OperationCodec.readPrecondition(in));
            case HELD -> new Condition.Held(key, in.readUuid());
            case HELD_WITH_NUMBER -> new Condition.Held(key, in.readUuid(), in.readVarint());
            default -> throw malformed("unknown condition of a transaction");
        };
    }

    private static void writeDecision(ByteWriter out, Decision decision) {
        out.writeByte(decision.kind().ordinal());
        out.writeVarint(decision.index());
    }

    private static Decision readDecision(ByteReader in) {
        return new Decision(readConstant(in, Decision.Kind.values()), in.readVarint(Integer.MAX_VALUE));
    }

    private static <T> T readConstant(ByteReader in, T[] constants) {
        return constants[in.readByte(constants.length - 1)];
    }

    static void writeOutcome(ByteWriter out, StepReply outcome) {
        if (outcome instanceof Observed observed) {
            boolean hasTime = observed.proposedTime() != CommitInfo.NO_TIME;
            out.writeByte(hasTime ? OBSERVED_WITH_TIME : OBSERVED);
            out.writeVarint(observed.fencingNumber());
            out.writeVarint(observed.failedCondition() + 1L);
            out.writeVarint(observed.size());
            out.writeOptional(observed.row(), RowCodec::write);
            out.writeStamp(observed.intent());
            out.writeOptional(observed.reply(), OperationCodec::writeReply);
            if (hasTime) {
                out.writeVarint(observed.proposedTime());
            }
        } else if (outcome instanceof Ended ended) {
            out.writeByte(ENDED);
            out.writeByte(ended.fate().ordinal());
            out.writeOptional(ended.decision(), (to, stored) -> {
                to.writeStamp(stored.intent());
                writeDecision(to, stored.decision());
            });
        }
    }

    static StepReply readOutcome(ByteReader in) {
        int kind = in.readByte(OBSERVED_WITH_TIME);
        if (kind != ENDED) {
            return new Observed(
                    in.readVarint(),
                    in.readVarint(Integer.MAX_VALUE) - 1,
                    in.readVarint(Integer.MAX_VALUE),
                    in.readOptional(RowCodec::read),
                    in.readStamp(),
                    in.readOptional(OperationCodec::readReply),
                    kind == OBSERVED ? CommitInfo.NO_TIME : in.readVarint());
        }
        return new Ended(
                readConstant(in, Fate.values()),
                in.readOptional(from -> new StoredDecision(from.readStamp(), readDecision(from))));
    }
}
