package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds violations that are visible without ordering the calls. The search would find them too, but could not name the
 * cause.
 */
final class PlausibilityCheck {
    private final Bytes key;
    private final Collection<RecordedCall> calls;
    private final Map<RowStamp, RecordedCall> writers = new HashMap<>();
    private final Map<RowStamp, RecordedCall> readers = new HashMap<>();
    private final Map<RowStamp, RecordedCall> decliners = new HashMap<>();
    private final List<RecordedCall> unknown;

    private PlausibilityCheck(Bytes key, Collection<RecordedCall> calls) {
        this.key = key;
        this.calls = calls;
        this.unknown = calls.stream().filter(RecordedCall::isUnknown).toList();
    }

    static Optional<HistoryViolation> check(Bytes key, Collection<RecordedCall> calls) {
        return new PlausibilityCheck(key, calls).check();
    }

    private Optional<HistoryViolation> check() {
        for (RecordedCall call : calls) {
            if (!isPossible(call)) {
                return violation("this result is impossible for this operation", call);
            }
            if (EtagIndex.createsEtag(call.result())) {
                RecordedCall other = writers.put(EtagIndex.etagOf(call.result()), call);
                if (other != null) {
                    return violation("two writes have the same ETag", other, call);
                }
            }
        }
        for (RecordedCall call : calls) {
            Optional<HistoryViolation> found = checkSeen(call);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<HistoryViolation> checkSeen(RecordedCall call) {
        RowStamp etag = EtagIndex.etagOf(call.result());
        RecordedCall writer = writers.get(etag);
        if (etag.equals(RowStamp.NONE) || writer == call) {
            return Optional.empty();
        }
        if (writer != null && call.returned() < writer.invoked()) {
            return violation("an ETag was seen before its write was invoked", writer, call);
        }
        boolean isRead = call.isRead();
        RecordedCall first = (isRead ? readers : decliners).putIfAbsent(etag, call);
        if (writer == null && first == null && unknown.stream().noneMatch(other -> mayHaveMade(other, call))) {
            return violation("no write explains this result", withFailed(call));
        }
        if (isRead && writer != null && !seen(call).equals(written(writer))) {
            return violation("the value read differs from the one written with its ETag", writer, call);
        }
        if (isRead && first != null && !seen(call).equals(seen(first))) {
            return violation("two values were seen with one ETag", first, call);
        }
        return Optional.empty();
    }

    private static Bytes seen(RecordedCall reader) {
        return ((CallResult.Read) reader.result()).seen().orElseThrow().value();
    }

    private static Bytes written(RecordedCall writer) {
        return writer.action() instanceof Operation.Action.Put put
                ? put.value()
                : Bytes.utf8(Long.toString(
                        ((CallResult.Wrote) writer.result()).reply().counter()));
    }

    private static boolean mayHaveMade(RecordedCall write, RecordedCall observer) {
        boolean read = observer.isRead();
        boolean may = write.action() instanceof Operation.Action.Put put
                ? !read || put.value().equals(seen(observer))
                : write.action() instanceof Operation.Action.Increment
                        && (!read || ValueIndex.parse(seen(observer)).isPresent());
        return may && write.invoked() <= observer.returned();
    }

    /** Adds any failed write of the observed value, since it is the likely cause. */
    private RecordedCall[] withFailed(RecordedCall observer) {
        List<RecordedCall> culprits = new ArrayList<>();
        for (RecordedCall call : calls) {
            if (call.result() instanceof CallResult.Failed
                    && call.action() instanceof Operation.Action.Put put
                    && observer.isRead()
                    && put.value().equals(seen(observer))) {
                culprits.add(call);
            }
        }
        culprits.add(observer);
        return culprits.toArray(RecordedCall[]::new);
    }

    private static boolean isPossible(RecordedCall call) {
        if (call.result() instanceof CallResult.Read read) {
            return call.isRead()
                    && read.seen()
                            .map(s -> s.version() > 0 && !s.etag().equals(RowStamp.NONE))
                            .orElse(true);
        }
        return !(call.result() instanceof CallResult.Wrote wrote) || isPossible(call.action(), wrote.reply());
    }

    private static boolean isPossible(Operation.Action action, WriteReply reply) {
        boolean absent = reply.version() == 0 && reply.etag().equals(RowStamp.NONE);
        boolean present = reply.version() > 0 && !reply.etag().equals(RowStamp.NONE);
        boolean kind = switch (reply.kind()) {
            case CREATED -> present && reply.version() == 1 && writesValue(action);
            case REPLACED -> present && reply.version() > 1 && writesValue(action);
            case TOUCHED -> present && reply.version() > 1 && action instanceof Operation.Action.Touch;
            case DELETED -> absent && action instanceof Operation.Action.Delete;
            case ABSENT ->
                absent && (action instanceof Operation.Action.Delete || action instanceof Operation.Action.Touch);
            case PRECONDITION_FAILED, VERSION_CONFLICT -> !(action instanceof Operation.Action.Get);
            case NOT_A_NUMBER -> present && action instanceof Operation.Action.Increment;
            // The recorded workloads have no limits and no locks.
            case ANOTHER_REQUEST, LIMIT_EXCEEDED, LOCK_BUSY, LOCK_FULL, NO_SUCH_LEASE, NOT_A_LOCK, NOT_AT_HOME -> false;
        };
        return kind && (absent || present) && (reply.counter() == 0 || action instanceof Operation.Action.Increment);
    }

    private static boolean writesValue(Operation.Action action) {
        return action instanceof Operation.Action.Put || action instanceof Operation.Action.Increment;
    }

    private Optional<HistoryViolation> violation(String explanation, RecordedCall... around) {
        return Optional.of(
                new HistoryViolation(HistoryViolation.Kind.NOT_LINEARIZABLE, key, explanation, List.of(around)));
    }
}
