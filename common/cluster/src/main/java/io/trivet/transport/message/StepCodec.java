package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.format.Formats.INT;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.oneOf;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Decision;
import io.trivet.core.data.IntentCodec;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.data.TransactionStep.Decide;
import io.trivet.core.data.TransactionStep.Inspect;
import io.trivet.core.data.TransactionStep.Query;
import io.trivet.core.data.TransactionStep.Resolve;
import io.trivet.core.data.TransactionStep.WriteIntent;
import io.trivet.core.format.Format;
import java.util.List;

/**
 * The part of {@link OperationCodec} that encodes the steps of transactions. It has no table, because a condition gets
 * its key from the enclosing operation.
 */
final class StepCodec {
    private static final int WRITE_INTENT = 0;
    private static final int INSPECT = 1;
    private static final int DECIDE = 2;
    private static final int RESOLVE = 3;
    private static final int WRITE_INTENT_WITH_LIMIT = 4;
    private static final int DECIDE_WITH_INFO = 5;
    private static final int RESOLVE_WITH_INFO = 6;
    private static final int MATCHES = 0;
    private static final int HELD = 1;
    private static final int HELD_WITH_NUMBER = 2;
    private static final int MIN_CONDITION_BYTES = 2;

    static final Format<Decision> DECISION = fields(Decision.class, oneOf(List.of(Decision.Kind.values())), INT);

    private StepCodec() {}

    static void writeStep(ByteWriter out, TransactionStep step) {
        if (step instanceof WriteIntent claim) {
            boolean hasLimit = claim.maxStoredBytes() != WriteIntent.ANY_SIZE;
            out.writeByte(hasLimit ? WRITE_INTENT_WITH_LIMIT : WRITE_INTENT);
            out.writeFixed(claim.attempt());
            out.writeVarint(claim.patienceMillis());
            out.writeOptional(claim.anchor(), IntentCodec::writeName);
            out.writeOptional(claim.write(), OperationCodec.WRITE::write);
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
            out.writeOptional(decide.decision(), DECISION::write);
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
                        in.readOptional(OperationCodec.WRITE::read),
                        readQuery(in, key),
                        kind == WRITE_INTENT ? WriteIntent.ANY_SIZE : in.readVarint(Integer.MAX_VALUE));
            case INSPECT -> new Inspect(readQuery(in, key), in.readBoolean());
            case DECIDE, DECIDE_WITH_INFO ->
                new Decide(
                        in.readStamp(),
                        in.readOptional(DECISION::read),
                        IntentCodec.readNames(in),
                        CommitInfo.readIf(kind == DECIDE_WITH_INFO, in));
            case RESOLVE, RESOLVE_WITH_INFO ->
                new Resolve(in.readStamp(), in.readBoolean(), CommitInfo.readIf(kind == RESOLVE_WITH_INFO, in));
            default -> throw malformed("unknown step of a transaction");
        };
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
}
