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
 * What the partitions of a lane will have stored of themselves when all that was asked for has committed. Only one
 * connection writes it, so it need not be read again.
 *
 * <p>A partition is emptied by raising its fill, a number that is part of its rows' keys.
 */
final class AcceptorStateTable {
    static final PartitionState NONE = new PartitionState(AcceptorState.INITIAL, 0);

    private final Map<Integer, PartitionState> states;

    /** @param generation the rows of which fill are alive */
    record PartitionState(AcceptorState durable, int generation) {}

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

    /** What this write leaves. */
    PartitionState apply(ReplicaStorage.Write write) {
        PartitionState old = get(write.partition());
        if (write.acceptorState().isEmpty() && !write.clearRows()) {
            return old;
        }
        PartitionState updated = new PartitionState(
                write.acceptorState().orElse(old.durable()),
                write.clearRows() ? old.generation() + 1 : old.generation());
        states.put(write.partition(), updated);
        return updated;
    }

    /** Those that have been emptied at some time, and the fill that is alive in them. */
    Map<Integer, Integer> clearedPartitions() {
        Map<Integer, Integer> cleared = new HashMap<>();
        states.forEach((partition, state) -> {
            if (state.generation() > 0) {
                cleared.put(partition, state.generation());
            }
        });
        return cleared;
    }

    /** What acceptors remember, in columns. */
    static final class Columns {
        /** What is needed of a row {@code p} of the table, in the order in which {@link #read} takes it. */
        static final String COLUMNS = "p.partition, p.fill, p.promised, p.session, p.epoch, p.voters, p.next";

        private final Integer[] partitions;
        private final Integer[] fills;
        private final Long[] promised;
        private final Long[] sessions;
        private final Integer[] epochs;
        private final String[] voters;
        private final String[] next;

        private Columns(int size) {
            partitions = new Integer[size];
            fills = new Integer[size];
            promised = new Long[size];
            sessions = new Long[size];
            epochs = new Integer[size];
            voters = new String[size];
            next = new String[size];
        }

        static Columns of(SortedMap<Integer, AcceptorStateTable.PartitionState> states) {
            Columns arrays = new Columns(states.size());
            int at = 0;
            for (Map.Entry<Integer, AcceptorStateTable.PartitionState> each : states.entrySet()) {
                arrays.set(at++, each.getKey(), each.getValue());
            }
            return arrays;
        }

        private void set(int at, int partition, AcceptorStateTable.PartitionState state) {
            AcceptorState durable = state.durable();
            partitions[at] = partition;
            fills[at] = state.generation();
            promised[at] = durable.promised().bits();
            sessions[at] = durable.session();
            durable.config().ifPresent(config -> {
                epochs[at] = config.epoch();
                voters[at] = arrayLiteral(config.voters());
                next[at] = arrayLiteral(config.nextVoters());
            });
        }

        void addTo(Tuple parameters) {
            parameters
                    .addValue(partitions)
                    .addValue(fills)
                    .addValue(promised)
                    .addValue(sessions)
                    .addValue(epochs)
                    .addValue(voters)
                    .addValue(next);
        }

        static AcceptorStateTable.PartitionState read(Row found, int from) {
            Optional<PartitionConfig> config = Optional.ofNullable(found.getInteger(from + 3))
                    .map(epoch -> new PartitionConfig(epoch, workers(found, from + 4), workers(found, from + 5)));
            AcceptorState durable =
                    new AcceptorState(new Ballot(found.getLong(from + 1)), found.getLong(from + 2), config);
            return new AcceptorStateTable.PartitionState(durable, found.getInteger(from));
        }

        private static WorkerSet workers(Row found, int at) {
            Integer[] numbers = found.getArrayOfIntegers(at);
            return WorkerSet.copyOf(Arrays.asList(numbers));
        }

        /** As PostgreSQL writes an array: there are no arrays of arrays of different lengths. */
        private static String arrayLiteral(WorkerSet workers) {
            return workers.stream().mapToObj(Integer::toString).collect(Collectors.joining(",", "{", "}"));
        }
    }

    /** What is remembered of all partitions of the worker. */
    static final class LoadQuery implements FencedQuery<Integer, Map<Integer, AcceptorStateTable.PartitionState>> {
        @Override
        public String sql() {
            return FENCED + "select " + Columns.COLUMNS + " from f left join partitions p on true";
        }

        @Override
        public void bind(List<Integer> requests, Tuple parameters) {
            // the fence is all that it needs
        }

        @Override
        public List<Map<Integer, AcceptorStateTable.PartitionState>> results(
                List<Integer> requests, RowSet<Row> found) {
            Map<Integer, AcceptorStateTable.PartitionState> states = new TreeMap<>();
            for (Row row : found) {
                if (row.getValue(0) != null) {
                    states.put(row.getInteger(0), Columns.read(row, 1));
                }
            }
            return Collections.nCopies(requests.size(), states);
        }
    }
}
