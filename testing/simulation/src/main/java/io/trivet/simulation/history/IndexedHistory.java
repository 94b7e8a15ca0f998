package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.WriteReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Prepares the calls of one key for the search.
 *
 * <p>Calls of unknown outcome are grouped by effect, and all unseen values count as equal. The search tries only the
 * first unused call of a group, so equivalent calls do not multiply the orders.
 */
final class IndexedHistory {
    final List<IndexedCall> answered = new ArrayList<>();
    final List<List<IndexedCall>> groups;
    final ValueIndex values = new ValueIndex();
    final EtagIndex etags;
    final boolean hasTouches;
    final boolean hasTtls;
    final boolean hasConditionalUnknownDeletes;

    private final CheckerLimits limits;
    private final boolean hasIncrements;
    private final ObservedNumbers observedNumbers;
    private final int[] groupOf;
    private final Map<Integer, Integer> writers = new HashMap<>();
    private final Set<Bytes> seen = new HashSet<>();

    private record Effect(Object action, Object condition, int value, long earliest) {}

    IndexedHistory(Collection<RecordedCall> calls, CheckerLimits limits) {
        this.limits = limits;
        etags = new EtagIndex(calls);
        hasTouches = calls.stream().anyMatch(call -> call.action() instanceof Operation.Action.Touch);
        hasTtls = calls.stream().anyMatch(call -> ttl(call.action()) != Operation.Action.NO_TTL);
        hasIncrements = calls.stream().anyMatch(call -> call.action() instanceof Operation.Action.Increment);
        observedNumbers = new ObservedNumbers(calls);
        List<RecordedCall> sorted = new ArrayList<>(calls);
        sorted.sort(Comparator.comparingLong(RecordedCall::invoked));
        for (RecordedCall call : sorted) {
            if (call.result() instanceof CallResult.Read read) {
                read.seen().ifPresent(s -> seen.add(s.value()));
            }
            if (!call.isUnknown() && !(call.result() instanceof CallResult.Failed)) {
                answered.add(indexAnswered(call));
            }
        }
        groups = group(sorted);
        groupOf = new int[groups.stream().mapToInt(List::size).sum()];
        for (int i = 0; i < groups.size(); i++) {
            for (IndexedCall op : groups.get(i)) {
                groupOf[op.number() - answered.size()] = i;
            }
            int value = groups.get(i).get(0).value();
            writers.merge(value, hasIncrements && values.decimal(value).isPresent() ? 2 : 1, Integer::sum);
        }
        hasConditionalUnknownDeletes = groups.stream()
                .map(group -> group.get(0))
                .anyMatch(op -> op.isDelete() && !op.call().condition().equals(Precondition.NONE));
    }

    private List<List<IndexedCall>> group(List<RecordedCall> sorted) {
        Map<Effect, List<IndexedCall>> byEffect = new LinkedHashMap<>();
        int number = answered.size();
        for (RecordedCall call : sorted) {
            if (call.isUnknown() && !call.isRead()) {
                IndexedCall op = indexUnknown(call, number++);
                byEffect.computeIfAbsent(effect(op), e -> new ArrayList<>()).add(op);
            }
        }
        return List.copyOf(byEffect.values());
    }

    /** Returns the group of a call of unknown outcome. */
    int group(IndexedCall op) {
        return groupOf[op.number() - answered.size()];
    }

    /** Returns 1 only if a single group of unknown calls could have written this value. */
    int writersOf(int value) {
        return writers.getOrDefault(value, 0);
    }

    String describe(KeyModel state) {
        return !state.isPresent()
                ? "absent"
                : "at v" + state.version() + " with " + values.text(state.value()) + " and "
                        + (state.etag() < 0 ? "an unseen ETag" : etags.stamp(state.etag()));
    }

    private static long ttl(Operation.Action action) {
        return switch (action) {
            case Operation.Action.Put put -> put.ttlMillis();
            case Operation.Action.Touch touch -> touch.ttlMillis();
            default -> 0;
        };
    }

    private static Effect effect(IndexedCall op) {
        Operation.Action action = op.call().action();
        Object kind = action instanceof Operation.Action.Put ? Operation.Action.Put.class : action;
        return new Effect(kind, op.call().condition(), op.value(), op.earliestExpiry());
    }

    private IndexedCall indexAnswered(RecordedCall call) {
        int number = answered.size();
        int etag = etags.number(EtagIndex.etagOf(call.result()));
        if (call.result() instanceof CallResult.Read read) {
            int value = read.seen().map(s -> values.number(s.value())).orElse(ValueIndex.NONE);
            long version = read.seen().map(CallResult.Seen::version).orElse(0L);
            return new IndexedCall(number, call, value, etag, etag, version, RecordedCall.NEVER, RecordedCall.NEVER);
        }
        WriteReply reply = ((CallResult.Wrote) call.result()).reply();
        int value = call.action() instanceof Operation.Action.Put put ? values.number(put.value()) : ValueIndex.NONE;
        return new IndexedCall(
                number,
                call,
                value,
                etag,
                requiredEtag(call, reply),
                requiredVersion(call, reply),
                earliest(call),
                latest(call));
    }

    private IndexedCall indexUnknown(RecordedCall call, int number) {
        int value = ValueIndex.NONE;
        if (call.action() instanceof Operation.Action.Put put) {
            value = seen.contains(put.value()) ? values.number(put.value()) : unseen(put.value());
        }
        return new IndexedCall(
                number,
                call,
                value,
                EtagIndex.NONE,
                EtagIndex.ANY,
                IndexedCall.ANY_PRESENT,
                earliest(call),
                RecordedCall.NEVER);
    }

    /** An unseen value needs its own index only if increments could turn it into a value that was seen. */
    private int unseen(Bytes value) {
        OptionalLong decimal = ValueIndex.parse(value);
        if (!hasIncrements || decimal.isEmpty()) {
            return ValueIndex.UNSEEN;
        }
        return observedNumbers.mayBecomeSeen(decimal.getAsLong()) ? values.number(value) : ValueIndex.UNSEEN_NUMBER;
    }

    private int requiredEtag(RecordedCall call, WriteReply reply) {
        if (reply.isDecline() || reply.kind() == WriteReply.Kind.TOUCHED) {
            return etags.number(reply.etag());
        }
        return call.condition().ifMatch() instanceof Match.Tags tags
                        && tags.etags().size() == 1
                ? etags.number(tags.etags().get(0))
                : EtagIndex.ANY;
    }

    private static long requiredVersion(RecordedCall call, WriteReply reply) {
        long asked = call.condition().version();
        if (asked != Precondition.ANY_VERSION && !reply.isDecline()) {
            return asked - 1;
        }
        return switch (reply.kind()) {
            case CREATED -> 0;
            case REPLACED, TOUCHED -> reply.version() - 1;
            case DELETED -> IndexedCall.ANY_PRESENT;
            default -> reply.version();
        };
    }

    private long earliest(RecordedCall call) {
        long ttl = ttl(call.action());
        return ttl == Operation.Action.NO_TTL ? RecordedCall.NEVER : limits.earliestExpiry(call.invoked(), ttl);
    }

    private long latest(RecordedCall call) {
        long ttl = ttl(call.action());
        return ttl == Operation.Action.NO_TTL || call.isUnknown()
                ? RecordedCall.NEVER
                : limits.latestExpiry(call.returned(), ttl);
    }
}
