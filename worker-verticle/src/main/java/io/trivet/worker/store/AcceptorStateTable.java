package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Mirrors a lane's rows of the {@code partitions} table: promises, configs and generations. The mirror includes writes
 * that have not committed yet. Only this lane's connection writes these rows, so they are read only once.
 *
 * <p>The generation (column {@code fill}) is part of the primary key of {@code rows}. Incrementing it clears a
 * partition instantly, and {@link DroppedRowCleanup} deletes the old rows later.
 */
final class AcceptorStateTable {
    static final PartitionState NONE = new PartitionState(AcceptorState.INITIAL, 0);

    private final Map<Integer, PartitionState> states;

    /**
     * @param generation only rows of this generation are visible
     */
    record PartitionState(AcceptorState acceptorState, int generation) {}

    private AcceptorStateTable(Map<Integer, PartitionState> states) {
        this.states = states;
    }

    static AcceptorStateTable of(Map<Integer, PartitionState> stored, IntPredicate filter) {
        Map<Integer, PartitionState> states = new HashMap<>(stored);
        states.keySet().removeIf(partition -> !filter.test(partition));
        return new AcceptorStateTable(states);
    }

    PartitionState get(int partition) {
        return states.getOrDefault(partition, NONE);
    }

    /** Returns the partition's state after the write. */
    PartitionState apply(ReplicaStorage.Write write) {
        PartitionState old = get(write.partition());
        if (write.acceptorState().isEmpty() && !write.clearRows()) {
            return old;
        }
        PartitionState updated = new PartitionState(
                write.acceptorState().orElse(old.acceptorState()),
                write.clearRows() ? old.generation() + 1 : old.generation());
        states.put(write.partition(), updated);
        return updated;
    }

    /** Returns the current generation of every partition that has ever been cleared. */
    Map<Integer, Integer> clearedPartitions() {
        Map<Integer, Integer> cleared = new HashMap<>();
        states.forEach((partition, state) -> {
            if (state.generation() > 0) {
                cleared.put(partition, state.generation());
            }
        });
        return cleared;
    }

    /** Converts partition states to and from table columns. */
    static final class Columns {
        /** The partition, followed by the columns that {@link #read} expects. */
        static final String COLUMNS = "p.partition, p.fill, p.promised, p.session, p.epoch, p.voters, p.next";

        private final Integer[] partitions;
        private final Integer[] generations;
        private final Long[] promised;
        private final Long[] sessions;
        private final Integer[] epochs;
        private final String[] voters;
        private final String[] next;

        private Columns(int size) {
            partitions = new Integer[size];
            generations = new Integer[size];
            promised = new Long[size];
            sessions = new Long[size];
            epochs = new Integer[size];
            voters = new String[size];
            next = new String[size];
        }

        static Columns of(SortedMap<Integer, PartitionState> states) {
            Columns arrays = new Columns(states.size());
            int at = 0;
            for (Map.Entry<Integer, PartitionState> each : states.entrySet()) {
                arrays.set(at++, each.getKey(), each.getValue());
            }
            return arrays;
        }

        private void set(int at, int partition, PartitionState state) {
            AcceptorState acceptorState = state.acceptorState();
            partitions[at] = partition;
            generations[at] = state.generation();
            promised[at] = acceptorState.promised().bits();
            sessions[at] = acceptorState.session();
            acceptorState.config().ifPresent(config -> {
                epochs[at] = config.epoch();
                voters[at] = arrayLiteral(config.voters());
                next[at] = arrayLiteral(config.nextVoters());
            });
        }

        void addTo(Tuple parameters) {
            parameters
                    .addValue(partitions)
                    .addValue(generations)
                    .addValue(promised)
                    .addValue(sessions)
                    .addValue(epochs)
                    .addValue(voters)
                    .addValue(next);
        }

        static PartitionState read(Row found, int from) {
            Optional<PartitionConfig> config = Optional.ofNullable(found.getInteger(from + 3))
                    .map(epoch -> new PartitionConfig(epoch, workers(found, from + 4), workers(found, from + 5)));
            AcceptorState acceptorState =
                    new AcceptorState(new Ballot(found.getLong(from + 1)), found.getLong(from + 2), config);
            return new PartitionState(acceptorState, found.getInteger(from));
        }

        private static WorkerSet workers(Row found, int at) {
            Integer[] numbers = found.getArrayOfIntegers(at);
            return WorkerSet.copyOf(Arrays.asList(numbers));
        }

        /** PostgreSQL has no ragged arrays, so each set is sent as text. */
        private static String arrayLiteral(WorkerSet workers) {
            return workers.stream().mapToObj(Integer::toString).collect(Collectors.joining(",", "{", "}"));
        }
    }

    /** Loads the states of all partitions of the worker. */
    static final class LoadQuery implements FencedQuery<Integer, Map<Integer, PartitionState>> {
        @Override
        public String sql() {
            return Fence.READ_GUARD + "select " + Columns.COLUMNS + " from f left join partitions p on true";
        }

        @Override
        public void bind(List<Integer> requests, Tuple parameters) {
            // Only the fence's parameters are needed.
        }

        @Override
        public List<Map<Integer, PartitionState>> results(List<Integer> requests, RowSet<Row> found) {
            Map<Integer, PartitionState> states = new TreeMap<>();
            for (Row row : found) {
                if (row.getValue(0) != null) {
                    states.put(row.getInteger(0), Columns.read(row, 1));
                }
            }
            return Collections.nCopies(requests.size(), states);
        }
    }
}
