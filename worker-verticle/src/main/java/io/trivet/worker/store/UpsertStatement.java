package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Stamp;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Rows, promises and configs of as many writes as have gathered. */
final class UpsertStatement implements FencedStatement {
    private static final int VALUES_PER_SKIPPED_ROW = 4;
    private static final Long[] NONE = {};

    private final AcceptorStateTable acceptorStates;
    private final StoreSettings limits;
    private final TreeMap<RowColumns.PrimaryKey, Candidate> rows = new TreeMap<>();
    private final TreeMap<Integer, AcceptorStateTable.PartitionState> changedStates = new TreeMap<>();
    private final Set<Integer> partitionsWithRows = new HashSet<>();
    private final List<PendingWrite> writes = new ArrayList<>();
    private long bytes;

    private record PendingWrite(List<Candidate> rows, Promise<CommitResult> promise) {}

    UpsertStatement(AcceptorStateTable acceptorStates, StoreSettings limits) {
        this.acceptorStates = acceptorStates;
        this.limits = limits;
    }

    /** Whether this write may share the statement. One that empties a partition comes before all rows of it. */
    boolean canAdd(ReplicaStorage.Write write) {
        boolean full = rows.size() + write.rows().size() > limits.batchRows() || bytes >= limits.batchBytes();
        return write.removal().isEmpty()
                && !full
                && !(write.clearRows() && partitionsWithRows.contains(write.partition()));
    }

    Future<CommitResult> add(ReplicaStorage.Write write) {
        int partition = write.partition();
        AcceptorStateTable.PartitionState state = acceptorStates.apply(write);
        if (write.acceptorState().isPresent() || write.clearRows()) {
            changedStates.put(partition, state);
        }
        List<Candidate> candidates = new ArrayList<>(write.rows().size());
        for (io.trivet.core.data.Row.Entry entry : write.rows()) {
            partitionsWithRows.add(partition);
            bytes += Weights.estimateBytes(entry);
            candidates.add(candidate(new RowColumns.PrimaryKey(partition, state.generation(), entry.key()), entry));
        }
        PendingWrite pending = new PendingWrite(candidates, Promise.promise());
        writes.add(pending);
        return pending.promise.future();
    }

    /** Of the rows of one key only that with the highest stamp goes into the statement, which could not take two. */
    private Candidate candidate(RowColumns.PrimaryKey primaryKey, io.trivet.core.data.Row.Entry entry) {
        Candidate fresh = new Candidate(entry.row());
        Candidate present = rows.get(primaryKey);
        if (present == null) {
            rows.put(primaryKey, fresh);
        } else if (fresh.isAbove(present)) {
            present.skip();
            rows.put(primaryKey, fresh);
        } else if (present.isAbove(fresh)) {
            fresh.skip();
        } else {
            fresh.markDuplicateOf(present);
        }
        return fresh;
    }

    @Override
    public String sql() {
        return changedStates.isEmpty() ? UpsertSql.ROWS_SQL : UpsertSql.ROWS_AND_STATES_SQL;
    }

    @Override
    public void bind(Tuple parameters) {
        RowColumns.Parameters arrays = new RowColumns.Parameters(rows.size());
        rows.forEach((primaryKey, candidate) -> candidate.setDigest(arrays.add(primaryKey, candidate.row())));
        arrays.addTo(parameters);
        if (!changedStates.isEmpty()) {
            AcceptorStateTable.Columns.of(changedStates).addTo(parameters);
        }
    }

    @Override
    public Runnable verify(RowSet<Row> found) {
        Row result = found.iterator().next();
        Long[] skipped =
                Optional.ofNullable(result.getArrayOfLongs("passed_over")).orElse(NONE);
        recordSkipped(skipped);
        long seen = result.getLong("stored") + skipped.length / VALUES_PER_SKIPPED_ROW;
        if (seen != rows.size() || result.getLong("remembered") != changedStates.size()) {
            throw new StoreException(
                    StoreException.Kind.STATEMENT_FAILED, "PostgreSQL did not do all that a statement asked for");
        }
        return () -> writes.forEach(pending -> pending.promise.complete(new CommitResult(outcomes(pending))));
    }

    /** The place in the statement, then ballot, step and digest of what is stored. */
    private void recordSkipped(Long[] skipped) {
        if (skipped.length == 0) {
            return;
        }
        List<Candidate> sent = List.copyOf(rows.values());
        for (int i = 0; i < skipped.length; i += VALUES_PER_SKIPPED_ROW) {
            Stamp stored = new Stamp(new Ballot(skipped[i + 1]), skipped[i + 2]);
            sent.get((int) (skipped[i] - 1)).compareWithStored(stored, skipped[i + 3]);
        }
    }

    private static List<RowStatus> outcomes(PendingWrite pending) {
        List<RowStatus> outcomes = new ArrayList<>(pending.rows.size());
        pending.rows.forEach(row -> outcomes.add(row.outcome()));
        return outcomes;
    }

    @Override
    public void fail(StoreException cause) {
        writes.forEach(pending -> pending.promise.fail(cause));
    }

    @Override
    public Load load() {
        return new Load(writes.size(), rows.size(), bytes);
    }

    /** A row that somebody wants to be stored. */
    private static final class Candidate {
        private final io.trivet.core.data.Row row;
        private long digest;
        private RowStatus outcome = RowStatus.STORED;
        private Candidate original = this;

        Candidate(io.trivet.core.data.Row row) {
            this.row = row;
        }

        io.trivet.core.data.Row row() {
            return row;
        }

        boolean isAbove(Candidate other) {
            return row.stamp().isAbove(other.row.stamp());
        }

        void skip() {
            outcome = RowStatus.SUPERSEDED;
        }

        /** The same stamp was asked for already: what becomes of that one becomes of this, if they are the same. */
        void markDuplicateOf(Candidate same) {
            original = same;
        }

        void setDigest(long rowDigest) {
            digest = rowDigest;
        }

        /** It was not newer than this, which is stored. */
        void compareWithStored(Stamp stored, long storedDigest) {
            outcome = !stored.equals(row.stamp())
                    ? RowStatus.SUPERSEDED
                    : storedDigest == digest ? RowStatus.STORED : RowStatus.CONFLICT;
        }

        RowStatus outcome() {
            return original == this || original.row.equals(row) ? original.outcome : RowStatus.CONFLICT;
        }
    }
}
