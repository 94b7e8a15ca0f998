package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Serves as a reference checker: tries every order, every subset of unknown writes and every ETag for them. */
final class BruteForceChecker {
    private final CheckerLimits limits;
    private final Set<RowStamp> orphans = new HashSet<>();

    private record ModelState(Bytes value, RowStamp etag, long version, long earliest, long latest) {
        static final ModelState ABSENT =
                new ModelState(Bytes.EMPTY, RowStamp.NONE, 0, RecordedCall.NEVER, RecordedCall.NEVER);
    }

    private BruteForceChecker(CheckerLimits limits) {
        this.limits = limits;
    }

    static boolean isLinearizable(List<RecordedCall> calls, CheckerLimits limits) {
        BruteForceChecker checker = new BruteForceChecker(limits);
        for (RecordedCall call : calls) {
            checker.orphans.add(EtagIndex.etagOf(call.result()));
            if (call.condition().ifMatch() instanceof Match.Tags tags) {
                checker.orphans.addAll(tags.etags());
            }
        }
        checker.orphans.remove(RowStamp.NONE);
        calls.stream()
                .filter(c -> EtagIndex.createsEtag(c.result()))
                .forEach(c -> checker.orphans.remove(EtagIndex.etagOf(c.result())));
        List<RecordedCall> left = new ArrayList<>(calls);
        left.removeIf(c -> c.result() instanceof CallResult.Failed || c.isUnknown() && c.isRead());
        return checker.search(ModelState.ABSENT, left, Set.of(), Long.MIN_VALUE);
    }

    private boolean search(ModelState state, List<RecordedCall> left, Set<RowStamp> used, long time) {
        if (left.stream().allMatch(RecordedCall::isUnknown)) {
            return true;
        }
        if (state.earliest() != RecordedCall.NEVER
                && search(ModelState.ABSENT, left, used, Math.max(time, state.earliest()))) {
            return true;
        }
        for (RecordedCall call : left) {
            long when = Math.max(time, call.invoked());
            boolean overtaken =
                    left.stream().anyMatch(other -> !other.isUnknown() && other.returned() < call.invoked());
            boolean late = !call.isUnknown() && when > call.returned();
            if (!overtaken && !late && call.invoked() <= state.latest()) {
                List<RecordedCall> rest = new ArrayList<>(left);
                rest.remove(call);
                if (tryCall(state, call, rest, used, when)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean tryCall(
            ModelState state, RecordedCall call, List<RecordedCall> rest, Set<RowStamp> used, long when) {
        if (call.result() instanceof CallResult.Read read) {
            CallResult found = state.version() == 0
                    ? CallResult.ABSENT
                    : CallResult.seen(state.value(), state.etag(), state.version());
            return read.equals(found) && search(state, rest, used, when);
        }
        Kind refusal = refusal(call.condition(), state.version(), state.etag());
        Kind kind = refusal.isDecline() ? refusal : kind(call.action(), state.version(), state.value());
        if (kind.isDecline()) {
            return call.result().equals(CallResult.wrote(kind, state.etag(), state.version(), 0))
                    && search(state, rest, used, when);
        }
        List<RowStamp> tags = new ArrayList<>();
        if (call.isUnknown()) {
            tags.addAll(orphans);
            tags.add(new RowStamp(RowStamp.NONE.ballot(), -1 - used.size()));
        } else {
            tags.add(EtagIndex.etagOf(call.result()));
        }
        boolean writes =
                !(call.action() instanceof Operation.Action.Touch || call.action() instanceof Operation.Action.Delete);
        for (RowStamp tag : tags) {
            ModelState next = after(state, call, tag);
            Set<RowStamp> nowUsed = new HashSet<>(used);
            boolean unique = !writes || !tag.equals(RowStamp.NONE) && nowUsed.add(tag);
            boolean counted = call.action() instanceof Operation.Action.Increment;
            long number = counted ? Long.parseLong(next.value().text()) : 0;
            CallResult expected = CallResult.wrote(kind, next.etag(), next.version(), number);
            if (unique && (call.isUnknown() || call.result().equals(expected)) && search(next, rest, nowUsed, when)) {
                return true;
            }
        }
        return false;
    }

    private ModelState after(ModelState state, RecordedCall call, RowStamp tag) {
        if (call.action() instanceof Operation.Action.Put put) {
            return new ModelState(
                    put.value(),
                    tag,
                    state.version() + 1,
                    earliest(call, put.ttlMillis()),
                    latest(call, put.ttlMillis()));
        }
        if (call.action() instanceof Operation.Action.Touch touch) {
            long version = state.version() + 1;
            return new ModelState(
                    state.value(),
                    state.etag(),
                    version,
                    earliest(call, touch.ttlMillis()),
                    latest(call, touch.ttlMillis()));
        }
        if (call.action() instanceof Operation.Action.Increment increment) {
            long old = state.version() == 0 ? 0 : Long.parseLong(state.value().text());
            Bytes sum = Bytes.utf8("" + (old + increment.delta()));
            return new ModelState(sum, tag, state.version() + 1, state.earliest(), state.latest());
        }
        return ModelState.ABSENT;
    }

    private long earliest(RecordedCall call, long ttl) {
        return ttl == Operation.Action.NO_TTL
                ? RecordedCall.NEVER
                : call.invoked() + Math.max(0, ttl - limits.skewMillis());
    }

    private long latest(RecordedCall call, long ttl) {
        return ttl == Operation.Action.NO_TTL || call.isUnknown()
                ? RecordedCall.NEVER
                : call.returned() + ttl + limits.skewMillis();
    }

    /** Returns the reason for a decline, or {@code REPLACED} if the precondition holds. */
    static Kind refusal(Precondition condition, long version, RowStamp etag) {
        boolean matched = version > 0 && matches(condition.ifMatch(), etag);
        if (condition.ifMatch() != Match.NOT_GIVEN && !matched
                || version > 0 && matches(condition.ifNoneMatch(), etag)) {
            return Kind.PRECONDITION_FAILED;
        }
        boolean wrong = condition.version() != Precondition.ANY_VERSION && condition.version() != version + 1;
        return wrong ? Kind.VERSION_CONFLICT : Kind.REPLACED;
    }

    private static boolean matches(Match match, RowStamp etag) {
        return match == Match.ANY
                || match instanceof Match.Tags tags && tags.etags().contains(etag);
    }

    static Kind kind(Operation.Action action, long version, Bytes value) {
        if (action instanceof Operation.Action.Delete) {
            return version == 0 ? Kind.ABSENT : Kind.DELETED;
        }
        if (action instanceof Operation.Action.Touch) {
            return version == 0 ? Kind.ABSENT : Kind.TOUCHED;
        }
        if (version == 0) {
            return Kind.CREATED;
        }
        boolean number = value.text().matches("[0-9]+");
        return action instanceof Operation.Action.Increment && !number ? Kind.NOT_A_NUMBER : Kind.REPLACED;
    }
}
