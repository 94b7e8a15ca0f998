package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.listing.KeyListing;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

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

    // Looking a column up by its name is slow.
    private static final int DIGEST = 3;
    private static final int SIZE = 4;
    private static final int BYTES_BEFORE = 5;
    private static final int SURPLUS = 6;
    private static final int SPAN = 8;
    private static final int HISTORY_BYTES = 9;

    /** A lateral join returns its rows in the order of the spans, so the statement needs no sort. */
    private static final String SQL = Fence.READ_GUARD + """
            select l.key, case when l.bytes_before < $9 then l.state end,
              case when l.bytes_before < $9 then l.value end,
              l.digest, l.size, l.bytes_before, l.surplus, l.partition, l.span, l.history_bytes, %1$s as served
            from f left join lateral (
              select r.*, s.span, sum(r.bytes) over (rows unbounded preceding) - r.bytes as bytes_before
              from unnest($4::bytea[], $5::bytea[]) with ordinality as s(low, high, span), lateral (%2$s limit $6) r
              where %1$s limit greatest($6, %3$d)
            ) l on true""";

    private static final String HAS_INTENT = "r.due_at = " + KeyState.INTENT_DUE_AT;

    private static final String HAS_VALUE = "($8::bool[])[r.partition + 1]";

    private static final String COLUMNS = """
            case when $10 and %1$s then null else %3$s end as state, case when %2$s then %4$s end as digest,
            octet_length(value) as size, case when %2$s then value end as value,
            case when %2$s then coalesce(octet_length(value), 0) else 0 end
              + case when %5$s then octet_length(state) else 0 end as bytes,
            case when $11 then %6$s else 0 end as history_bytes
            """.formatted(
                    HAS_INTENT,
                    HAS_VALUE,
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
     * Reads the rows straight from the index, because a witness notices its damage. The array $3 has the generation of
     * each wanted partition. After many other rows, the span ends with a surplus key, and is not served.
     */
    private static final String BY_INDEX = """
            select r.partition, r.key, %2$s, r.surplus from (
              select r.*, row_number() over (rows unbounded preceding) > 4 * $6::bigint + 200 as surplus from (
                select partition, fill, key, due_at, digest, state, value from rows e
                where %5$s and %3$s order by e.key %1$s limit 4 * $6::bigint + 201
              ) r
            ) r
            where r.surplus or r.fill = ($3::int[])[r.partition + 1] and %4$s""";

    /** Descends the primary key once for each partition. */
    static ListQuery byPartition(boolean reverse) {
        String keys = RowColumns.rechecked(
                "r.partition = i.partition and r.fill = coalesce(p.fill, 0) and r.key >= s.low and r.key < s.high");
        String rows = BY_PARTITION.formatted(reverse ? "desc" : "asc", COLUMNS, keys, IS_LISTED);
        return new ListQuery(SQL.formatted("true", rows, SHARED_ROWS), false);
    }

    /** Scans the {@link ListIndex} once. Without the index, each page is {@link #UNSERVED}. */
    static ListQuery byIndex(boolean reverse, int lanes) {
        String keys = RowColumns.rechecked("e.key >= s.low and e.key < s.high");
        String rows = BY_INDEX.formatted(reverse ? "desc" : "asc", COLUMNS, keys, IS_LISTED, ListIndex.inLane(lanes));
        return new ListQuery(SQL.formatted("(select " + ListIndex.exists(lanes) + ")", rows, SHARED_ROWS), true);
    }

    /**
     * @param led only these of the partitions are listed with values
     * @param partitionLimit a page {@link #byPartition} ends early if one partition has more of its keys than this
     * @param valueBytes the page ends once its values reach this size; 0 lists no values
     * @param forLeader also lists the keys that only a leader can judge. These are keys with an intent, which are
     *     doubtful, and expired shared keys, because another version may outlive the shown one.
     */
    record Request(
            List<Integer> partitions,
            List<Integer> led,
            KeySpan span,
            int limit,
            int partitionLimit,
            long valueBytes,
            long expiryCutoff,
            boolean forLeader,
            IntUnaryOperator generationOf) {

        /** The index of the array is the partition. An unwanted partition has no generation. */
        Integer[] generations() {
            Integer[] generations = new Integer[arrayLength()];
            Arrays.fill(generations, -1);
            partitions.forEach(partition -> generations[partition] = generationOf.applyAsInt(partition));
            return generations;
        }

        Boolean[] wantsValues() {
            Boolean[] wanted = new Boolean[arrayLength()];
            Arrays.fill(wanted, false);
            led.forEach(partition -> wanted[partition] = withValues());
            return wanted;
        }

        private int arrayLength() {
            return partitions.isEmpty() ? 0 : Collections.max(partitions) + 1;
        }

        boolean withValues() {
            return valueBytes > 0;
        }

        long maxBytes() {
            return withValues() ? valueBytes : PostgresStore.MAX_LIST_BYTES;
        }

        /** The primary key has these keys in order too. Only small lists gain from sharing a statement of the index. */
        boolean isLargeListOfOnePartition() {
            return partitions.size() == 1
                    && (limit > KeyListing.SMALL_KEYS || !span.after().isEmpty());
        }

        boolean isSimilarTo(Request other) {
            return limit == other.limit
                    && valueBytes == other.valueBytes
                    && led.equals(other.led)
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
                            && page.items().stream()
                                            .mapToLong(ScannedKey::bytes)
                                            .sum()
                                    >= valueBytes);
        }

        Request only(int partition) {
            return with(List.of(partition), partitionLimit);
        }

        Request withoutPartitionLimit() {
            return with(partitions, limit);
        }

        private Request with(List<Integer> some, int keysOfEach) {
            List<Integer> someLed = led.stream().filter(some::contains).toList();
            return new Request(
                    some, someLed, span, limit, keysOfEach, valueBytes, expiryCutoff, forLeader, generationOf);
        }
    }

    @Override
    public void bind(List<Request> requests, Tuple parameters) {
        Request first = requests.get(0);
        List<KeySpan> spans =
                requests.stream().filter(first::isSimilarTo).map(Request::span).toList();
        parameters
                .addValue(usesIndex ? first.generations() : first.partitions.toArray(Integer[]::new))
                .addValue(spans.stream()
                        .map(KeySpan::from)
                        .map(RowColumns::buffer)
                        .toArray(Buffer[]::new))
                .addValue(
                        spans.stream().map(KeySpan::to).map(RowColumns::buffer).toArray(Buffer[]::new))
                .addValue(first.limit + 1L)
                .addValue(first.expiryCutoff)
                .addValue(first.wantsValues())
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
        List<ScannedKey> items = new ArrayList<>();
        boolean hasMore = false;
        while (!rows.isEmpty() && rows.peek().getLong(SPAN) == span) {
            Row row = rows.remove();
            boolean surplus = row.getBoolean(SURPLUS);
            if (usesIndex && (surplus || isOutOfOrder(row, items, request.span))) {
                return Optional.of(UNSERVED);
            }
            hasMore |= surplus || items.size() == request.limit || row.getLong(BYTES_BEFORE) >= request.maxBytes();
            if (!hasMore) {
                items.add(item(row));
            }
        }
        boolean shortened = hasMore ? span > 1 && items.size() < request.limit : truncated && rows.isEmpty();
        return shortened ? Optional.empty() : Optional.of(new ListPage(items, hasMore));
    }

    /** After a lost page, an entry of the index may lead to the row of another key. */
    private static boolean isOutOfOrder(Row row, List<ScannedKey> earlier, KeySpan span) {
        return !earlier.isEmpty() && span.order().compare(earlier.getLast().key(), RowColumns.bytes(row, 0)) >= 0;
    }

    private static ScannedKey item(Row row) {
        Bytes key = RowColumns.bytes(row, 0);
        if (row.getValue(1) == null) {
            return new DoubtfulKey(key);
        }
        boolean withValue = row.getValue(DIGEST) != null;
        KeyState state = RowColumns.decodableRow(row, 1)
                .filter(stored ->
                        !withValue || RowDigest.of(key, stored, RowColumns.DIGEST_SEED) == row.getLong(DIGEST))
                .orElseThrow(() -> new UnreadableRowException(row.getInteger("partition"), key))
                .state();
        ListedKey item = row.getValue(SIZE) == null
                ? ListedKey.deleted(key, state)
                : ListedKey.of(key, state, row.getInteger(SIZE), withValue);
        return item.withHistoryBytes(row.getInteger(HISTORY_BYTES));
    }
}
