package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Searches for one order of all calls on all keys. In that order, each call gets its result, and takes effect between
 * its invocation and its return. All values are numbers.
 *
 * <p>Fencing numbers give the order of each key's writes, which keeps the search small. A value with a time to live may
 * expire at any time here, because {@link Linearizability} checks the timing.
 */
public final class StrictSerializability {
    private static final int MAX_STATES = 200_000;

    private final List<KnownCall> calls;
    private final Map<Integer, BitSet> earlierWriters = new HashMap<>();
    private final Set<Position> visited = new HashSet<>();
    private Position furthest = new Position(new BitSet(), Map.of());

    /** The state of a key that exists. */
    private record Cell(long value, RowStamp etag, long version, boolean expires) {}

    private record Position(BitSet placed, Map<Bytes, Cell> cells) {}

    private StrictSerializability(List<KnownCall> unsorted) {
        calls = unsorted.stream()
                .sorted(Comparator.comparingLong(KnownCall::invoked))
                .toList();
        Map<Integer, Integer> indexes = new HashMap<>();
        for (int index = 0; index < calls.size(); index++) {
            indexes.put(calls.get(index).number(), index);
            earlierWriters.put(index, new BitSet());
        }
        calls.stream()
                .flatMap(call -> call.writes().keySet().stream())
                .distinct()
                .forEach(key -> {
                    List<KnownCall> writers = KnownCall.writersOf(key, calls);
                    for (int i = 1; i < writers.size(); i++) {
                        earlierWriters
                                .get(indexes.get(writers.get(i).number()))
                                .set(indexes.get(writers.get(i - 1).number()));
                    }
                });
    }

    /** Returns empty if there is such an order. Every key starts absent. */
    public static Optional<String> check(List<KnownCall> calls) {
        StrictSerializability search = new StrictSerializability(calls);
        if (search.canFinish(search.furthest)) {
            return Optional.empty();
        }
        return Optional.of((search.visited.size() > MAX_STATES ? "undecided" : "not strictly serializable")
                + ": after " + search.furthest.placed.cardinality() + " calls the keys are " + search.furthest.cells
                + ", and none of these fits: "
                + search.candidates(search.furthest).stream()
                        .map(search.calls::get)
                        .toList());
    }

    private boolean canFinish(Position from) {
        if (from.placed.cardinality() == calls.size()) {
            return true;
        }
        if (visited.size() > MAX_STATES || !visited.add(from)) {
            return false;
        }
        if (from.placed.cardinality() > furthest.placed.cardinality()) {
            furthest = from;
        }
        List<Position> moves = new ArrayList<>();
        for (int index : candidates(from)) {
            BitSet placed = (BitSet) from.placed.clone();
            placed.set(index);
            for (Map<Bytes, Cell> before : withExpiries(from.cells, calls.get(index))) {
                Optional<Map<Bytes, Cell>> after = apply(calls.get(index), before);
                if (after.filter(from.cells::equals).isPresent()) {
                    // A call that changes nothing cannot be in the way of another.
                    return canFinish(new Position(placed, from.cells));
                }
                after.ifPresent(cells -> moves.add(new Position(placed, cells)));
            }
        }
        return moves.stream().anyMatch(this::canFinish);
    }

    /** Returns the calls that no unplaced call must precede. */
    private List<Integer> candidates(Position from) {
        List<Integer> found = new ArrayList<>();
        long firstReturn = RecordedCall.NEVER;
        for (int index = from.placed.nextClearBit(0);
                index < calls.size() && calls.get(index).invoked() <= firstReturn;
                index = from.placed.nextClearBit(index + 1)) {
            firstReturn = Math.min(firstReturn, calls.get(index).returned());
            if (earlierWriters.get(index).stream().allMatch(from.placed::get)) {
                found.add(index);
            }
        }
        return found;
    }

    /** An expiry matters only once a call touches its key, so the search tries it then. */
    private static List<Map<Bytes, Cell>> withExpiries(Map<Bytes, Cell> cells, KnownCall call) {
        List<Map<Bytes, Cell>> variants = new ArrayList<>(List.of(cells));
        for (Bytes key : call.keys()) {
            if (cells.containsKey(key) && cells.get(key).expires) {
                for (Map<Bytes, Cell> variant : List.copyOf(variants)) {
                    Map<Bytes, Cell> expired = new TreeMap<>(variant);
                    expired.remove(key);
                    variants.add(expired);
                }
            }
        }
        return variants;
    }

    /** Returns empty if the call cannot have its result in this state. */
    private static Optional<Map<Bytes, Cell>> apply(KnownCall call, Map<Bytes, Cell> before) {
        int failed = IntStream.range(0, call.conditions().size())
                .filter(index -> !holds(call.conditions().get(index), before))
                .findFirst()
                .orElse(KnownCall.ALL_HELD);
        Map<Bytes, Cell> after = new TreeMap<>(before);
        boolean fits = failed == call.failedCondition()
                && call.reads().entrySet().stream()
                        .allMatch(read -> read.getValue().equals(read(before.get(read.getKey()))))
                && call.writes().entrySet().stream().allMatch(write -> write(after, write.getKey(), write.getValue()));
        return fits ? Optional.of(after) : Optional.empty();
    }

    private static boolean holds(Condition.Matches condition, Map<Bytes, Cell> cells) {
        Cell cell = cells.get(condition.key());
        KeyState state = cell == null ? KeySemantics.ABSENT : KeySemantics.present(cell.etag, cell.version);
        return condition.precondition().check(state).isEmpty();
    }

    private static CallResult read(Cell cell) {
        return cell == null
                ? CallResult.ABSENT
                : CallResult.seen(Bytes.utf8(Long.toString(cell.value)), cell.etag, cell.version);
    }

    /** Changes the cells, and returns whether the write's reply fits. */
    private static boolean write(Map<Bytes, Cell> cells, Bytes key, KnownCall.Write write) {
        Cell old = cells.getOrDefault(key, new Cell(0, RowStamp.NONE, 0, false));
        WriteReply reply = write.reply();
        Kind kind = cells.containsKey(key) ? Kind.REPLACED : Kind.CREATED;
        long value = old.value;
        if (write.action() instanceof Operation.Action.Put put) {
            value = Long.parseLong(put.value().text());
        } else if (write.action() instanceof Operation.Action.Increment increment) {
            value += increment.delta();
            boolean beyond = increment.delta() > 0 ? value > increment.max() : value < increment.min();
            if (beyond || value != reply.counter()) {
                return beyond && reply.kind() == Kind.LIMIT_EXCEEDED;
            }
        } else if (kind == Kind.CREATED) {
            return reply.kind() == Kind.ABSENT;
        } else if (write.action() instanceof Operation.Action.Delete) {
            cells.remove(key);
            return reply.kind() == Kind.DELETED;
        } else {
            kind = Kind.TOUCHED;
        }
        cells.put(key, new Cell(value, reply.etag(), old.version + 1, write.expires(old.expires)));
        return reply.kind() == kind && reply.version() == old.version + 1;
    }
}
