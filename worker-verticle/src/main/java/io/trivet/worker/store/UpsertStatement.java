package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Stores the rows, promises and configs of a batch of writes in one atomic statement. A row replaces the stored row
 * only if its stamp is higher.
 *
 * <p>For each skipped row, the statement returns the stamp and digest of the stored row. No other connection writes
 * higher rows, so that stored row is the reason for the skip. The rows of hot keys go to the {@link RowLog} instead.
 */
final class UpsertStatement implements FencedStatement {
    private static final String UPSERT_ROWS = RowColumns.Parameters.upsert(4);

    private static final String APPEND =
            ", l as (insert into log select $1, f.beat, $15::bytea, $16 from f where $15 is not null returning 1)";

    private static final String UPSERT_STATES = """
            , m as (
              insert into partitions
              select i.partition, i.fill, i.promised, i.session, i.epoch, i.voters::int[], i.next::int[]
              from f, unnest($17::int[], $18::int[], $19::bigint[], $20::bigint[], $21::int[], $22::text[], $23::text[])
                as i(partition, fill, promised, session, epoch, voters, next)
              on conflict (partition) do update set
                fill = excluded.fill, promised = excluded.promised, session = excluded.session,
                epoch = excluded.epoch, voters = excluded.voters, next = excluded.next
              returning partition, content_of(partitions) as content
            ), copies as (
              insert into partition_copies select partition, content from m
              on conflict (partition) do update set content = excluded.content
            )""";

    private static final String RESULT = """

            select f.beat, c.stored, %s as others,
              case when c.stored < cardinality($4::int[])
                then passed_over($4::int[], $5::int[], $11::bytea[], $6::bigint[], $7::bigint[]) end as passed_over
            from f, (select count(*) as stored from r) as c""";

    /** Each part of a statement has a setup cost, so the common cases have their own SQL. */
    static final String ROWS_SQL = Fence.WRITE_GUARD + UPSERT_ROWS + RESULT.formatted("0::bigint");

    static final String LOG_SQL =
            Fence.WRITE_GUARD + "insert into log select $1, f.beat, $4::bytea, $5 from f returning record as beat";

    static final String ROWS_AND_LOG_SQL =
            Fence.WRITE_GUARD + UPSERT_ROWS + APPEND + RESULT.formatted("(select count(*) from l)");

    static final String EVERYTHING_SQL = Fence.WRITE_GUARD
            + UPSERT_ROWS
            + APPEND
            + UPSERT_STATES
            + RESULT.formatted("(select count(*) from l) + (select count(*) from m)");

    static final String CAREFUL_SQL =
            Fence.WRITE_GUARD + RowColumns.Parameters.carefulUpsert(4, "$24") + APPEND + UPSERT_STATES + """
            select f.beat, (select count(*) from r where kept is null) as stored,
              (select count(*) from l) + (select count(*) from m) as others,
              array(select unnest(at || kept) from r where kept is not null) as passed_over
            from f""";

    /** Covers the fixed-size columns and one or two recent operations. */
    private static final int ROW_OVERHEAD_BYTES = 150;

    /** Only a sync has larger writes. Its replica is usually new, so all its rows are unsettled anyway. */
    private static final int BULK_ROWS = 100;

    private static final int VALUES_PER_SKIPPED_ROW = 4;
    private static final Long[] NONE = {};

    private final AcceptorStateTable acceptorStates;
    private final StoreSettings limits;
    private final RowLog log;
    private final UnreadableRows unreadable;
    private final Map<RowColumns.PrimaryKey, Candidate> rows = new LinkedHashMap<>();
    private final List<Candidate> upserted = new ArrayList<>();
    private final List<Candidate> unsent = new ArrayList<>();
    private final TreeMap<Integer, AcceptorStateTable.PartitionState> changedStates = new TreeMap<>();

    private final Set<Integer> allUnsettled = new TreeSet<>();
    private final List<PendingWrite> writes = new ArrayList<>();
    private RowLog.Append append;
    private long bytes;
    private boolean careful;

    private record PendingWrite(List<Candidate> rows, Promise<CommitResult> promise) {}

    UpsertStatement(AcceptorStateTable acceptorStates, RowLog log, UnreadableRows unreadable, StoreSettings limits) {
        this.log = log;
        this.unreadable = unreadable;
        this.acceptorStates = acceptorStates;
        this.limits = limits;
    }

    /** A write that clears a partition cannot follow rows of that partition in the same statement. */
    boolean canAdd(ReplicaStorage.Write write) {
        boolean full = rows.size() + write.rows().size() > limits.batchRows() || bytes >= limits.batchBytes();
        return write.removal().isEmpty()
                && !full
                && !(write.clearRows() && rows.keySet().stream().anyMatch(key -> key.partition() == write.partition()));
    }

    Future<CommitResult> add(ReplicaStorage.Write write) {
        int partition = write.partition();
        if (write.rows().size() > BULK_ROWS
                || write.unsettlesAll(acceptorStates.get(partition).acceptorState())) {
            allUnsettled.add(partition);
        }
        AcceptorStateTable.PartitionState state = acceptorStates.apply(write);
        if (write.acceptorState().isPresent() || write.clearRows()) {
            changedStates.put(partition, state);
        }
        List<Candidate> candidates = new ArrayList<>(write.rows().size());
        for (Row.Entry entry : write.rows()) {
            bytes += estimateBytes(entry);
            candidates.add(candidate(new RowColumns.PrimaryKey(partition, state.generation(), entry.key()), entry));
        }
        PendingWrite pending = new PendingWrite(candidates, Promise.promise());
        writes.add(pending);
        return pending.promise.future();
    }

    private static long estimateBytes(Row.Entry entry) {
        return ROW_OVERHEAD_BYTES + entry.key().length() + entry.row().state().variableBytes();
    }

    /** An upsert cannot change a key twice, so only the row with the highest stamp is sent. */
    private Candidate candidate(RowColumns.PrimaryKey primaryKey, Row.Entry entry) {
        Candidate fresh = new Candidate(primaryKey, entry.row());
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
        if (hasAllParts()) {
            return careful ? CAREFUL_SQL : EVERYTHING_SQL;
        }
        return onlyAppends() ? LOG_SQL : append.record().isEmpty() ? ROWS_SQL : ROWS_AND_LOG_SQL;
    }

    @Override
    public boolean becomeCareful() {
        boolean wasCareful = careful;
        careful = true;
        return !wasCareful;
    }

    private boolean hasAllParts() {
        return careful || !changedStates.isEmpty();
    }

    private boolean onlyAppends() {
        return upserted.isEmpty() && !hasAllParts() && !append.record().isEmpty();
    }

    @Override
    public void bind(Tuple parameters) {
        if (append == null) {
            append = log.startAppend(Fence.countAfter(parameters));
            rows.values().forEach(this::route);
        }
        if (!onlyAppends()) {
            upserted.sort(Comparator.comparing(candidate -> candidate.key));
            RowColumns.Parameters arrays = new RowColumns.Parameters(upserted.size());
            upserted.forEach(candidate -> candidate.setDigest(arrays.add(candidate.key, candidate.row)));
            arrays.addTo(parameters, allUnsettled);
        }
        if (!append.record().isEmpty() || hasAllParts()) {
            parameters.addValue(
                    append.record().isEmpty() ? null : append.record().toBuffer());
            parameters.addValue(append.previous());
        }
        if (hasAllParts()) {
            AcceptorStateTable.Columns.of(changedStates).addTo(parameters);
        }
        if (careful) {
            parameters.addValue(
                    upserted.stream().map(row -> row.damagedXmin.orElse(null)).toArray(Long[]::new));
        }
    }

    private void route(Candidate candidate) {
        candidate.hot = log.track(candidate.key, candidate.row);
        candidate.damagedXmin = unreadable.xmin(candidate.key);
        careful |= candidate.damagedXmin.isPresent();
        if (candidate.hot.isPresent() && !candidate.hot.get().startWrite(candidate.row.stamp())) {
            // A repair repeats a row that the table has lost, so memory answers only if the table cannot.
            (candidate.hot.get().isAheadOfTable() ? unsent : upserted).add(candidate);
        } else if (candidate.hot.isEmpty()
                || candidate.damagedXmin.isPresent()
                || !append.tryAdd(candidate.hot.get(), candidate.row)) {
            upserted.add(candidate);
        }
    }

    @Override
    public Runnable verify(RowSet<io.vertx.sqlclient.Row> found) {
        if (!onlyAppends()) {
            verifyCounts(found.iterator().next());
        }
        changedStates.forEach((partition, state) -> log.dropOlderGenerations(partition, state.generation()));
        upserted.forEach(this::onUpserted);
        unsent.forEach(
                candidate -> candidate.outcome = candidate.hot.orElseThrow().onSkipped(candidate.row));
        append.onCommitted();
        return () -> writes.forEach(pending -> pending.promise.complete(new CommitResult(outcomes(pending))));
    }

    private void onUpserted(Candidate row) {
        row.hot.ifPresent(hot -> hot.onStoredInTable(row.storedStamp, row.digest));
        if (row.storedStamp.equals(RowStamp.NONE)) {
            row.outcome = RowStatus.UNWRITABLE;
            unreadable.addUnwritable(row.key);
        } else if (row.damagedXmin.isPresent()) {
            unreadable.remove(row.key);
        }
    }

    private void verifyCounts(io.vertx.sqlclient.Row result) {
        Long[] skipped =
                Optional.ofNullable(result.getArrayOfLongs("passed_over")).orElse(NONE);
        recordSkipped(skipped);
        long seen = result.getLong("stored") + skipped.length / VALUES_PER_SKIPPED_ROW;
        int others = changedStates.size() + (append.record().isEmpty() ? 0 : 1);
        if (seen != upserted.size() || result.getLong("others") != others) {
            throw new StoreException(
                    StoreException.Kind.STATEMENT_FAILED,
                    "PostgreSQL wrote fewer rows than requested. Check the database for triggers or rules");
        }
    }

    /** Each skipped row has four values: its position, then the ballot, step and digest of the stored row. */
    private void recordSkipped(Long[] skipped) {

        for (int i = 0; i < skipped.length; i += VALUES_PER_SKIPPED_ROW) {
            RowStamp stored = new RowStamp(new Ballot(skipped[i + 1]), skipped[i + 2]);
            upserted.get((int) (skipped[i] - 1)).compareWithStored(stored, skipped[i + 3]);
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
        private final RowColumns.PrimaryKey key;
        private final Row row;
        private Optional<HotKey> hot = Optional.empty();
        private Optional<Long> damagedXmin = Optional.empty();

        /** The stamp and digest of the row that the table has after the upsert. An unreadable row has no stamp. */
        private RowStamp storedStamp;

        private long digest;
        private RowStatus outcome = RowStatus.STORED;
        private Candidate original = this;

        Candidate(RowColumns.PrimaryKey key, Row row) {
            this.key = key;
            this.row = row;
            this.storedStamp = row.stamp();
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
            storedStamp = stored;
            digest = storedDigest;
        }

        RowStatus outcome() {
            return original == this || original.row.equals(row) ? original.outcome : RowStatus.CONFLICT;
        }
    }
}
