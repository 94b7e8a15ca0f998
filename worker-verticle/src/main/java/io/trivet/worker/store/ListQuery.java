package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowDigest;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Lists pages of keys across several partitions, in key order and optionally with values. It skips tombstones,
 * internal keys and expired keys.
 *
 * <p>Similar requests share a statement, which returns no more bytes than one page. The first request always gets its
 * page. Another may get an empty result, and must then be repeated. The state of a shared row may hold further
 * versions, so it counts towards the size of a page.
 */
record ListQuery(String sql, boolean usesIndex) implements FencedQuery<ListQuery.Request, Optional<ListPage>> {

    static final ListPage UNSERVED = new ListPage(List.of(), true);

    /** With this {@code expiryCutoff}, a list skips neither expired values nor tombstones. */
    static final long EVERY_ROW = 0;

    /** A statement may return this many rows even if its first page is shorter. */
    private static final int SHARED_ROWS = 256;

    private static final int MANY_KEYS_PER_PARTITION = 4;

    /** A lateral join returns its rows in the order of the spans, so the statement needs no sort. */
    private static final String SQL = Fence.READ_GUARD + """
            select l.key, case when l.bytes_before < $9 then l.state end,
              case when $8 and l.bytes_before < $9 then l.value end,
              l.digest, l.size, l.bytes_before, l.surplus, l.partition, l.span, l.history_bytes, %1$s as served
            from f left join lateral (
              select r.*, s.span, sum(r.bytes) over (rows unbounded preceding) - r.bytes as bytes_before
              from unnest($4::bytea[], $5::bytea[]) with ordinality as s(low, high, span), lateral (%2$s limit $6) r
              where %1$s limit greatest($6, %3$d)
            ) l on true""";

    private static final String HAS_INTENT = "r.due_at = " + KeyState.INTENT_DUE_AT;

    private static final String COLUMNS = """
            case when $10 and %s then null else %s end as state, case when $8 then %s end as digest,
            octet_length(value) as size, case when $8 then value end as value,
            case when $8 then coalesce(octet_length(value), 0) else 0 end
              + case when %s then octet_length(state) else 0 end as bytes,
            case when $11 then %s else 0 end as history_bytes
            """.formatted(
                    HAS_INTENT,
                    StateColumn.PLAIN_STATE,
                    StateColumn.PLAIN_DIGEST,
                    RowColumns.IS_SHARED,
                    StateColumn.HISTORY_BYTES);

    /** A row with a history may be due although its value has not expired. */
    private static final String IS_LISTED = """
            (r.value is not null
              and (r.due_at is null or r.due_at > $7 or %s not between 1 and $7 or $10 and %s)
              or $10 and %s or $11 and %s or $7 = %d)
            """.formatted(
                    StateColumn.PLAIN_DUE_AT, RowColumns.IS_SHARED, HAS_INTENT, StateColumn.HAS_HISTORY, EVERY_ROW);

    private static final String BY_PARTITION = """
            select r.* from unnest($3::int[]) as i(partition) left join partitions p using (partition),
              lateral (
                select r.partition, r.key, %2$s,
                  row_number() over (order by r.key %1$s rows unbounded preceding) > $12 as surplus
                from rows r where %3$s and %4$s order by r.key %1$s limit $12 + 1
              ) r
            order by r.key %1$s""";

    /**
     * The index only names the keys, so even a damaged index shows no row that a read would not find. That makes each
     * tombstone costly. After many of them, the span ends with a surplus key, and is not served.
     */
    private static final String BY_INDEX = """
            select i.*, r.* from (
              select e.*, row_number() over (rows unbounded preceding) > 4 * $6::bigint + 200 as surplus from (
                select distinct e.key, e.partition from rows e
                where %5$s and e.key >= s.low and e.key < s.high and e.partition + 0 = any ($3::int[])
                order by e.key %1$s, e.partition %1$s limit 4 * $6::bigint + 201
              ) e
            ) i left join lateral (select fill from partitions where partition = i.partition offset 0) p on true
              left join lateral (select %2$s from rows r where %3$s and %4$s limit 1) r on true
            where r.bytes is not null or i.surplus""";

    /** Descends the primary key once for each partition. */
    static ListQuery byPartition(boolean reverse) {
        String rows = BY_PARTITION.formatted(
                reverse ? "desc" : "asc", COLUMNS, rowsWith("r.key >= s.low and r.key < s.high"), IS_LISTED);
        return new ListQuery(SQL.formatted("true", rows, SHARED_ROWS), false);
    }

    /** Scans the {@link ListIndex} once. Without the index, each page is {@link #UNSERVED}. */
    static ListQuery byIndex(boolean reverse, int lanes) {
        String rows = BY_INDEX.formatted(
                reverse ? "desc" : "asc", COLUMNS, rowsWith("r.key = i.key"), IS_LISTED, ListIndex.inLane(lanes));
        return new ListQuery(SQL.formatted("(select " + ListIndex.exists(lanes) + ")", rows, SHARED_ROWS), true);
    }

    private static String rowsWith(String keys) {
        return RowColumns.rechecked("r.partition = i.partition and r.fill = coalesce(p.fill, 0) and " + keys);
    }

    /**
     * @param partitionLimit a page {@link #byPartition} ends early if one partition has more of its keys than this
     * @param valueBytes the page ends once its values reach this size; 0 lists no values
     * @param forLeader also lists the keys that only a leader can judge. These are keys with an intent, which are
     *     doubtful, and expired shared keys, because another version may outlive the shown one.
     */
    record Request(
            List<Integer> partitions,
            KeySpan span,
            int limit,
            int partitionLimit,
            long valueBytes,
            long expiryCutoff,
            boolean forLeader) {

        boolean withValues() {
            return valueBytes > 0;
        }

        long maxBytes() {
            return withValues() ? valueBytes : PostgresStore.MAX_LIST_BYTES;
        }

        /** If each partition has several keys of a page, the primary key alone finds them faster. */
        boolean continuesLargeList() {
            return !span.after().isEmpty() && limit >= MANY_KEYS_PER_PARTITION * partitions.size();
        }

        boolean isSimilarTo(Request other) {
            return limit == other.limit
                    && valueBytes == other.valueBytes
                    && forLeader == other.forLeader
                    && (expiryCutoff == EVERY_ROW) == (other.expiryCutoff == EVERY_ROW)
                    && span.reverse() == other.span.reverse()
                    && span.withDeleted() == other.span.withDeleted()
                    && span.expiryCutoff() == other.span.expiryCutoff()
                    && partitions.equals(other.partitions);
        }

        boolean endedEarly(ListPage page) {
            return page.hasMore()
                    && partitionLimit < limit
                    && page.items().size() < limit
                    && !(withValues()
                            && page.items().stream().mapToLong(ListedKey::size).sum() >= valueBytes);
        }

        Request only(int partition) {
            return new Request(List.of(partition), span, limit, partitionLimit, valueBytes, expiryCutoff, forLeader);
        }

        Request withoutPartitionLimit() {
            return new Request(partitions, span, limit, limit, valueBytes, expiryCutoff, forLeader);
        }
    }

    @Override
    public void bind(List<Request> requests, Tuple parameters) {
        Request first = requests.get(0);
        List<KeySpan> spans =
                requests.stream().filter(first::isSimilarTo).map(Request::span).toList();
        parameters
                .addValue(first.partitions.toArray(Integer[]::new))
                .addValue(spans.stream()
                        .map(KeySpan::from)
                        .map(RowColumns::buffer)
                        .toArray(Buffer[]::new))
                .addValue(
                        spans.stream().map(KeySpan::to).map(RowColumns::buffer).toArray(Buffer[]::new))
                .addValue(first.limit + 1L)
                .addValue(first.expiryCutoff)
                .addValue(first.withValues())
                .addValue(first.maxBytes())
                .addValue(first.forLeader)
                .addValue(first.span.withDeleted());
        if (!usesIndex) {
            parameters.addValue(first.partitionLimit);
        }
    }

    @Override
    public List<Optional<ListPage>> results(List<Request> requests, RowSet<Row> found) {
        if (!found.iterator().next().getBoolean("served")) {
            return Collections.nCopies(requests.size(), Optional.of(UNSERVED));
        }
        Request first = requests.get(0);
        Deque<Row> rows = new ArrayDeque<>(found.size());
        found.forEach(rows::add);
        rows.removeIf(row -> row.getValue(0) == null);
        boolean truncated = found.size() >= Math.max(first.limit + 1L, SHARED_ROWS);
        List<Optional<ListPage>> pages = new ArrayList<>();
        int span = 0;
        for (Request request : requests) {
            pages.add(first.isSimilarTo(request) ? takePage(request, ++span, rows, truncated) : Optional.empty());
        }
        return pages;
    }

    /** Returns empty if earlier spans have used up the statement's rows or bytes. */
    private Optional<ListPage> takePage(Request request, int span, Deque<Row> rows, boolean truncated) {
        List<ListedKey> items = new ArrayList<>();
        boolean hasMore = false;
        while (!rows.isEmpty() && rows.peek().getLong("span") == span) {
            Row row = rows.remove();
            boolean surplus = row.getBoolean("surplus");
            if (surplus && usesIndex) {
                return Optional.of(UNSERVED);
            }
            hasMore |= surplus || items.size() == request.limit || row.getLong("bytes_before") >= request.maxBytes();
            if (!hasMore) {
                items.add(item(row, request.withValues()));
            }
        }
        boolean shortened = hasMore ? span > 1 && items.size() < request.limit : truncated && rows.isEmpty();
        return shortened ? Optional.empty() : Optional.of(new ListPage(items, hasMore));
    }

    private static ListedKey item(Row row, boolean withValue) {
        Bytes key = RowColumns.bytes(row, 0);
        if (row.getValue(1) == null) {
            return ListedKey.doubtful(key);
        }
        KeyState state = RowColumns.decodableRow(row, 1)
                .filter(stored -> !withValue || RowDigest.of(key, stored, RowColumns.DIGEST_SEED) == row.getLong(3))
                .orElseThrow(() -> new UnreadableRowException(row.getInteger("partition"), key))
                .state();
        ListedKey item = row.getValue("size") == null
                ? ListedKey.deleted(key, state)
                : ListedKey.of(key, state, row.getInteger("size"), withValue);
        return item.withHistoryBytes(row.getInteger("history_bytes"));
    }
}
