package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Changes one call of a history at random, which may make the history invalid. */
record HistoryCorruptor(Random random) {
    List<RecordedCall> corruptOneCall(List<RecordedCall> calls) {
        List<RecordedCall> changed = new ArrayList<>(calls);
        int i = random.nextInt(calls.size());
        RecordedCall call = calls.get(i);
        RecordedCall other = calls.get(random.nextInt(calls.size()));
        changed.set(i, corrupt(call, other));
        return changed;
    }

    private RecordedCall corrupt(RecordedCall call, RecordedCall other) {
        if (call.isUnknown()) {
            return call.isRead() ? call : call.withResult(CallResult.FAILED, call.invoked() + 5);
        }
        int by = random.nextInt(60) - 30;
        return switch (random.nextInt(5)) {
            case 0 ->
                new RecordedCall(
                        call.key(),
                        call.id(),
                        call.action(),
                        call.condition(),
                        call.invoked() + by,
                        call.returned() + by,
                        call.result());
            case 1 -> call.withResult(CallResult.FAILED, call.returned());
            case 2 -> call.withResult(CallResult.UNKNOWN, RecordedCall.NEVER);
            default -> call.withResult(falsify(call.result(), other.result()), call.returned());
        };
    }

    private CallResult falsify(CallResult original, CallResult other) {
        RowStamp etag = random.nextBoolean() ? EtagIndex.etagOf(other) : EtagIndex.etagOf(original);
        long plus = etag.equals(EtagIndex.etagOf(original)) ? random.nextInt(3) - 1 : random.nextInt(2);
        if (original instanceof CallResult.Read read) {
            Bytes value = other instanceof CallResult.Read r && r.seen().isPresent()
                    ? r.seen().get().value()
                    : Bytes.utf8("v");
            return read.seen()
                    .map(s -> CallResult.seen(random.nextBoolean() ? s.value() : value, etag, s.version() + plus))
                    .orElse(random.nextBoolean() && other instanceof CallResult.Read ? other : original);
        }
        if (original instanceof CallResult.Wrote wrote) {
            WriteReply reply = wrote.reply();
            WriteReply.Kind[] kinds = WriteReply.Kind.values();
            WriteReply.Kind kind = random.nextInt(3) == 0 ? kinds[random.nextInt(kinds.length)] : reply.kind();
            long number = reply.counter() == 0 ? 0 : reply.counter() + random.nextInt(2);
            return CallResult.wrote(kind, etag, reply.version() + plus, number);
        }
        return original;
    }
}
