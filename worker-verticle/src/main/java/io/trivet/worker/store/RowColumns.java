package io.trivet.worker.store;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.RowStamp;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Tuple;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts a {@link Row} to and from the columns of the {@code rows} table. */
final class RowColumns {
    /** Must never change: digests are stored, and compared between workers. */
    static final long DIGEST_SEED = 0;

    /** The current generation of the partition {@code $3}. */
    static final String GENERATION = "coalesce((select fill from partitions where partition = $3), 0)";

    /** Selects the visible rows {@code r} of the partition {@code $3}. */
    static final String IN_PARTITION = "r.partition = $3 and r.fill = " + GENERATION;

    /** The rows {@code r} of a {@link KeyRange}, without its limit. */
    static final String RANGE = "rows r where " + rechecked(IN_PARTITION + " and r.key >= $4");

    /** True if linked sites share the row {@code r}. The row's flags follow the format. */
    static final String IS_SHARED = "(get_byte(substring(r.state for 2), 1) & " + RowCodec.IS_SHARED + " <> 0)";

    private RowColumns() {}

    /**
     * Tests a condition on the index, and again on the row. Once PostgreSQL has reused a lost page, the old entries of
     * the index lead to the rows of other keys.
     */
    static String rechecked(String condition) {
        return "%1$s and case when %1$s then true end".formatted(condition);
    }

    /** Replaces {@link #RANGE} in a careful query. It reads states and values only up to this size. */
    static String carefulRange(long maxBytes) {
        return "rows_until_stub($3, %s, $4, $5::int + 1, %d) r".formatted(GENERATION, maxBytes);
    }

    /** Reads the columns {@code ballot} and {@code step}. The stub of an unreadable row has {@link RowStamp#NONE}. */
    static RowStamp stamp(io.vertx.sqlclient.Row found, int from) {
        return new RowStamp(new Ballot(found.getLong(from)), found.getLong(from + 1));
    }

    /** Reads the columns {@code state, value, digest, ballot, step, due_at}. Returns nothing unless they agree. */
    static Optional<Row> checkedRow(Bytes key, io.vertx.sqlclient.Row found, int from) {
        return decodableRow(found, from)
                .filter(row -> RowDigest.of(key, row, DIGEST_SEED) == found.getLong(from + 2)
                        && row.isTombstone() == (found.getValue(from + 1) == null)
                        && row.stamp().equals(stamp(found, from + 3))
                        && StateColumn.hasValidHeader(key, row, found.getBuffer(from))
                        && row.state().dueAt() == Objects.requireNonNullElse(found.getLong(from + 5), KeyState.NEVER));
    }

    /** Reads the columns {@code state} and {@code value}, which start at {@code from}. A null value stays empty. */
    static Optional<Row> decodableRow(io.vertx.sqlclient.Row found, int from) {
        try {
            Row row = StateColumn.decode(found.getBuffer(from));
            return Optional.of(
                    found.getValue(from + 1) == null
                            ? row
                            : new Row(row.stamp(), row.state().withValueBytes(bytes(found, from + 1))));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    static Bytes bytes(io.vertx.sqlclient.Row found, int at) {
        return Bytes.of(found.getBuffer(at).getBytes());
    }

    static Buffer buffer(Bytes bytes) {
        return Buffer.buffer(bytes.array());
    }

    /** Sorts like the table's index. Statements lock rows in this order, which prevents deadlocks. */
    record PrimaryKey(int partition, int generation, Bytes key) implements Comparable<RowColumns.PrimaryKey> {
        @Override
        public int compareTo(PrimaryKey other) {
            int byPartition = Integer.compare(partition, other.partition);
            int byGeneration = byPartition != 0 ? byPartition : Integer.compare(generation, other.generation);
            return byGeneration != 0 ? byGeneration : key.compareTo(other.key);
        }
    }

    /** Holds rows as one array for each column, so that one prepared statement can write any number of rows. */
    static final class Parameters {
        /** In the order of the table's columns. */
        private static final List<String> TYPES =
                List.of("int", "int", "bigint", "bigint", "bigint", "bigint", "bigint", "bytea", "bytea", "bytea");

        private static final int KEY_COLUMN = 7;

        /** The cluster map has this partition too. It needs no entries, because its leader repairs it from memory. */
        private static final Integer NO_ENTRY = -1;

        private static final String UPSERT = """
                , r as (
                  insert into rows
                  select %s from f
                  on conflict (partition, fill, key) do update set
                    ballot = excluded.ballot, step = excluded.step, version = excluded.version,
                    digest = excluded.digest, due_at = excluded.due_at, state = excluded.state, value = excluded.value
                  where case
                    when (excluded.partition, excluded.fill, excluded.key) = (rows.partition, rows.fill, rows.key)
                    then (excluded.ballot, excluded.step) > (rows.ballot, rows.step)
                    else damaged('the index leads to the row of another key') end
                  returning 1
                )""";

        private static final String CAREFUL_UPSERT = """
                , r as (
                  select n.at, store_row(n) as kept from f, rows from (%s, unnest(%s::bigint[])) with ordinality
                    as n(partition, fill, ballot, step, version, digest, due_at, key, state, value, damaged_xmin, at)
                )""";

        private static final String NOTE_KEYS =
                ", w as (insert into written_keys (lane, partitions, keys) select $1, $%d::int[], $%d::bytea[] from f)";

        private final Integer[] partitions;
        private final Integer[] generations;
        private final Long[] ballots;
        private final Long[] steps;
        private final Long[] versions;
        private final Long[] digests;
        private final Long[] dueTimes;
        private final Buffer[] keys;
        private final Buffer[] states;
        private final Buffer[] values;
        private final ByteWriter packed = new ByteWriter();
        private int size;

        Parameters(int rows) {
            partitions = new Integer[rows];
            generations = new Integer[rows];
            ballots = new Long[rows];
            steps = new Long[rows];
            versions = new Long[rows];
            digests = new Long[rows];
            dueTimes = new Long[rows];
            keys = new Buffer[rows];
            states = new Buffer[rows];
            values = new Buffer[rows];
        }

        /**
         * Returns the part {@code r} of a statement, which stores the higher rows if the part {@code f} has a row. The
         * lane must be {@code $1}.
         */
        static String upsert(int firstParameter) {
            return UPSERT.formatted(columns(firstParameter)) + noteKeys(firstParameter);
        }

        /** Like {@link #upsert}, but {@code r} has the result of the function {@code store_row} for each row. */
        static String carefulUpsert(int firstParameter, String damagedXmins) {
            return CAREFUL_UPSERT.formatted(columns(firstParameter), damagedXmins) + noteKeys(firstParameter);
        }

        private static String columns(int firstParameter) {
            return IntStream.range(0, TYPES.size())
                    .mapToObj(i -> "unnest($" + (firstParameter + i) + "::" + TYPES.get(i) + "[])")
                    .collect(Collectors.joining(", "));
        }

        private static String noteKeys(int firstParameter) {
            return NOTE_KEYS.formatted(firstParameter + TYPES.size(), firstParameter + KEY_COLUMN);
        }

        /** Returns the row's digest. */
        long add(PrimaryKey primaryKey, Row row) {
            KeyState state = row.state();
            long digest = RowDigest.of(primaryKey.key(), row, DIGEST_SEED);
            int at = size++;
            partitions[at] = primaryKey.partition();
            generations[at] = primaryKey.generation();
            ballots[at] = row.stamp().ballot().bits();
            steps[at] = row.stamp().step();
            versions[at] = state.version();
            digests[at] = digest;
            dueTimes[at] = state.dueAt() == KeyState.NEVER ? null : (Long) state.dueAt();
            keys[at] = buffer(primaryKey.key());
            states[at] = StateColumn.encode(primaryKey.key(), row, packed);
            values[at] = state.content() instanceof KeyState.Content.Value value ? buffer(value.bytes()) : null;
            return digest;
        }

        /** @param allUnsettled the partitions whose rows all become unsettled, so that their keys need no entries */
        void addTo(Tuple parameters, Set<Integer> allUnsettled) {
            Integer[] entries = Arrays.copyOf(partitions, size + allUnsettled.size());
            int at = 0;
            for (; at < size; at++) {
                entries[at] = allUnsettled.contains(entries[at]) ? NO_ENTRY : entries[at];
            }
            for (Integer partition : allUnsettled) {
                entries[at++] = partition;
            }
            List.<Object>of(
                            partitions,
                            generations,
                            ballots,
                            steps,
                            versions,
                            digests,
                            dueTimes,
                            keys,
                            states,
                            values,
                            entries)
                    .forEach(parameters::addValue);
        }
    }
}
