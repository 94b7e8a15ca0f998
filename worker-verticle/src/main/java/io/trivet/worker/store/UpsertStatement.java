package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Stores the rows, promises and configs of a batch of writes in one atomic statement. A row replaces the stored row
 * only if its stamp is higher.
 *
 * <p>For each skipped row, the statement returns the stamp and digest of the stored row. No other connection writes
 * these rows, so that stored row is the reason for the skip.
 */
final class UpsertStatement implements FencedStatement {
    private static final String UPSERT_ROWS = """
            , r as (
              insert into rows
              select i.* from f, unnest(%s) as i
              on conflict (partition, fill, key) do update set
                ballot = excluded.ballot, step = excluded.step,
                etag_ballot = excluded.etag_ballot, etag_step = excluded.etag_step, version = excluded.version,
                value = excluded.value, content_type = excluded.content_type,
                expires_at = excluded.expires_at, written_at = excluded.written_at,
                clock = excluded.clock, other_clocks = excluded.other_clocks,
                recent = excluded.recent, digest = excluded.digest
              where (excluded.ballot, excluded.step) > (rows.ballot, rows.step)
              returning 1
            )""".formatted(RowColumns.Parameters.TYPES);

    private static final String UPSERT_STATES = """
            , m as (
              insert into partitions
              select i.partition, i.fill, i.promised, i.session, i.epoch, i.voters::int[], i.next::int[]
              from f, unnest($21::int[], $22::int[], $23::bigint[], $24::bigint[], $25::int[], $26::text[], $27::text[])
                as i(partition, fill, promised, session, epoch, voters, next)
              on conflict (partition) do update set
                fill = excluded.fill, promised = excluded.promised, session = excluded.session,
                epoch = excluded.epoch, voters = excluded.voters, next = excluded.next
              returning 1
            )""";

    private static final String RESULT = """

            select f.beat, c.stored, %s as remembered,
              case when c.stored < cardinality($4::int[])
                then passed_over($4::int[], $5::int[], $6::bytea[], $8::bigint[], $9::bigint[]) end as passed_over
            from f, (select count(*) as stored from r) as c""";

    /** The common case, in which no promise or config changes. */
    static final String ROWS_SQL = Fence.WRITE_GUARD + UPSERT_ROWS + RESULT.formatted("0::bigint");

    static final String ROWS_AND_STATES_SQL =
            Fence.WRITE_GUARD + UPSERT_ROWS + UPSERT_STATES + RESULT.formatted("(select count(*) from m)");

    /** Covers the fixed-size columns and one or two recent operations. */
    private static final int ROW_OVERHEAD_BYTES = 150;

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

    /** A write that clears a partition cannot follow rows of that partition in the same statement. */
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
        for (Row.Entry entry : write.rows()) {
            partitionsWithRows.add(partition);
            bytes += estimateBytes(entry);
            candidates.add(candidate(new RowColumns.PrimaryKey(partition, state.generation(), entry.key()), entry));
        }
        PendingWrite pending = new PendingWrite(candidates, Promise.promise());
        writes.add(pending);
        return pending.promise.future();
    }

    private static long estimateBytes(Row.Entry entry) {
        int value = entry.row().state().content() instanceof KeyState.Content.Value content
                ? content.bytes().length()
                : 0;
        return ROW_OVERHEAD_BYTES + entry.key().length() + value;
    }

    /** An upsert cannot change a key twice, so only the row with the highest stamp is sent. */
    private Candidate candidate(RowColumns.PrimaryKey primaryKey, Row.Entry entry) {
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
        return changedStates.isEmpty() ? ROWS_SQL : ROWS_AND_STATES_SQL;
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
    public Runnable verify(RowSet<io.vertx.sqlclient.Row> found) {
        io.vertx.sqlclient.Row result = found.iterator().next();
        Long[] skipped =
                Optional.ofNullable(result.getArrayOfLongs("passed_over")).orElse(NONE);
        recordSkipped(skipped);
        long seen = result.getLong("stored") + skipped.length / VALUES_PER_SKIPPED_ROW;
        if (seen != rows.size() || result.getLong("remembered") != changedStates.size()) {
            throw new StoreException(
                    StoreException.Kind.STATEMENT_FAILED,
                    "PostgreSQL wrote fewer rows than requested. Check the database for triggers or rules");
        }
        return () -> writes.forEach(pending -> pending.promise.complete(new CommitResult(outcomes(pending))));
    }

    /** Each skipped row has four values: its position, then the ballot, step and digest of the stored row. */
    private void recordSkipped(Long[] skipped) {
        if (skipped.length == 0) {
            return;
        }
        List<Candidate> sent = List.copyOf(rows.values());
        for (int i = 0; i < skipped.length; i += VALUES_PER_SKIPPED_ROW) {
            RowStamp stored = new RowStamp(new Ballot(skipped[i + 1]), skipped[i + 2]);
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

    /** A row of a write, and its outcome. */
    private static final class Candidate {
        private final Row row;
        private long digest;
        private RowStatus outcome = RowStatus.STORED;
        private Candidate original = this;

        Candidate(Row row) {
            this.row = row;
        }

        Row row() {
            return row;
        }

        boolean isAbove(Candidate other) {
            return row.stamp().isAbove(other.row.stamp());
        }

        void skip() {
            outcome = RowStatus.SUPERSEDED;
        }

        /** An identical row shares the original's outcome. A different row with the same stamp is a conflict. */
        void markDuplicateOf(Candidate same) {
            original = same;
        }

        void setDigest(long rowDigest) {
            digest = rowDigest;
        }

        /** Sets the outcome of a row that PostgreSQL skipped. */
        void compareWithStored(RowStamp stored, long storedDigest) {
            outcome = !stored.equals(row.stamp())
                    ? RowStatus.SUPERSEDED
                    : storedDigest == digest ? RowStatus.STORED : RowStatus.CONFLICT;
        }

        RowStatus outcome() {
            return original == this || original.row.equals(row) ? original.outcome : RowStatus.CONFLICT;
        }
    }
}
