package io.trivet.core.transaction;

import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Decision;
import io.trivet.core.data.Operation;
import io.trivet.core.data.TransactionStep.Query;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Sorts a transaction by its keys, and finds the decision from what their leaders have observed. */
final class TransactionPlan {
    private final TransactionRequest request;
    private final Map<Bytes, List<Integer>> conditionsByKey = new HashMap<>();
    private final SortedMap<Bytes, Integer> writes = new TreeMap<>();
    private final SortedSet<Bytes> keys = new TreeSet<>();

    /** The share of each get in the limit for all values. A leader leaves out a value that exceeds its share. */
    private final Map<Bytes, Integer> maxValueBytes = new HashMap<>();

    TransactionPlan(TransactionRequest request) {
        this.request = request;
        for (int index = 0; index < request.conditions().size(); index++) {
            Bytes key = request.conditions().get(index).key();
            conditionsByKey.computeIfAbsent(key, first -> new ArrayList<>()).add(index);
            keys.add(key);
        }
        for (int index = 0; index < request.operations().size(); index++) {
            TransactionRequest.Item item = request.operations().get(index);
            (item.isRead() ? maxValueBytes : writes).put(item.key(), index);
            keys.add(item.key());
        }
        maxValueBytes.replaceAll((key, index) -> request.maxReadBytes() / maxValueBytes.size());
    }

    /** The first is the anchor. Every retry must have the same anchor, because only that key knows the id. */
    List<Bytes> writtenKeys() {
        return List.copyOf(writes.keySet());
    }

    List<Bytes> unwrittenKeys() {
        return keys.stream().filter(key -> !writes.containsKey(key)).toList();
    }

    TransactionRequest.StoredLimit storedLimit() {
        return request.stored();
    }

    Optional<Operation.Action> write(Bytes key) {
        return Optional.ofNullable(writes.get(key))
                .map(index -> request.operations().get(index).action());
    }

    Query query(Bytes key) {
        List<Condition> conditions = conditionsByKey.getOrDefault(key, List.of()).stream()
                .map(request.conditions()::get)
                .toList();
        return new Query(conditions, maxValueBytes.getOrDefault(key, Query.NO_VALUE));
    }

    /** Returns empty if a value was left out although all values fit. The next attempt then gets fitting shares. */
    Optional<Decision> decision(Map<Bytes, Observed> seen) {
        long free = request.maxReadBytes()
                - maxValueBytes.keySet().stream()
                        .mapToLong(key -> seen.get(key).size())
                        .sum();
        if (free < 0) {
            return Optional.of(new Decision(Decision.Kind.RESULT_TOO_LARGE, 0));
        }
        if (maxValueBytes.entrySet().stream()
                .anyMatch(get -> seen.get(get.getKey()).size() > get.getValue())) {
            maxValueBytes.replaceAll((key, share) -> seen.get(key).size() + (int) (free / maxValueBytes.size()));
            return Optional.empty();
        }
        return Optional.of(failedCondition(seen).or(() -> failedWrite(seen)).orElse(Decision.COMMITTED));
    }

    private Optional<Decision> failedCondition(Map<Bytes, Observed> seen) {
        return conditionsByKey.entrySet().stream()
                .filter(each -> seen.get(each.getKey()).failedCondition() != Observed.NO_FAILURE)
                .map(each -> each.getValue().get(seen.get(each.getKey()).failedCondition()))
                .min(Comparator.naturalOrder())
                .map(index -> new Decision(Decision.Kind.CONDITION_FAILED, index));
    }

    /** The delete of an absent key does nothing. */
    private Optional<Decision> failedWrite(Map<Bytes, Observed> seen) {
        return writes.entrySet().stream()
                .flatMap(write -> switch (seen.get(write.getKey())
                        .reply()
                        .orElseThrow()
                        .kind()) {
                    case NOT_A_NUMBER -> Stream.of(new Decision(Decision.Kind.NOT_A_NUMBER, write.getValue()));
                    case LIMIT_EXCEEDED -> Stream.of(new Decision(Decision.Kind.LIMIT_EXCEEDED, write.getValue()));
                    case NOT_AT_HOME -> Stream.of(new Decision(Decision.Kind.NOT_AT_HOME, write.getValue()));
                    case PRECONDITION_FAILED ->
                        Stream.of(new Decision(Decision.Kind.REVERT_DECLINED, write.getValue()));
                    default -> Stream.<Decision>empty();
                })
                .min(Comparator.comparingInt(Decision::index));
    }
}
