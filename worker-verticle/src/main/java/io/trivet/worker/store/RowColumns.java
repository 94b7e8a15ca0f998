package io.trivet.worker.store;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowCodec;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.VectorClock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Tuple;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts a {@link Row} to and from the columns of the {@code rows} table. */
final class RowColumns {
    /** The columns that {@link #row} expects, in order. */
    static final String COLUMNS = """
            r.ballot, r.step, r.etag_ballot, r.etag_step, r.version, r.value, r.content_type, r.expires_at,
            r.written_at, r.clock, r.other_clocks, r.recent""";

    /** Must never change: digests are stored, and compared between workers. */
    static final long DIGEST_SEED = 0;

    private RowColumns() {}

    /** Reads a row that starts at column {@code from}. Returns empty if the outer join found no row. */
    static Optional<Row> row(io.vertx.sqlclient.Row found, int from) {
        if (found.getValue(from) == null) {
            return Optional.empty();
        }
        KeyState state = new KeyState(
                content(found, from + 5),
                stamp(found, from + 2),
                found.getLong(from + 4),
                expiry(found, from + 7),
                found.getLong(from + 8),
                clock(found.getLong(from + 9), Optional.ofNullable(found.getString(from + 10))),
                RowCodec.decodeRecentOperations(found.getBuffer(from + 11).getBytes()));
        return Optional.of(new Row(stamp(found, from), state));
    }

    static RowStamp stamp(io.vertx.sqlclient.Row found, int from) {
        return new RowStamp(new Ballot(found.getLong(from)), found.getLong(from + 1));
    }

    static long expiry(io.vertx.sqlclient.Row found, int at) {
        return Optional.ofNullable(found.getLong(at)).orElse(KeyState.NEVER);
    }

    static Bytes bytes(io.vertx.sqlclient.Row found, int at) {
        return Bytes.of(found.getBuffer(at).getBytes());
    }

    static String text(io.vertx.sqlclient.Row found, int at) {
        return found.getBuffer(at).toString(StandardCharsets.UTF_8);
    }

    private static KeyState.Content content(io.vertx.sqlclient.Row found, int at) {
        Optional<Buffer> value = Optional.ofNullable(found.getBuffer(at));
        return value.isEmpty()
                ? KeyState.Content.TOMBSTONE
                : new KeyState.Content.Value(bytes(found, at), text(found, at + 1));
    }

    /**
     * A vector clock uses two columns: a number for the local site, and JSON for any other sites. A local count of zero
     * also goes into the JSON, because it differs from having no count.
     */
    private static Optional<String> otherClocksJson(VectorClock clock) {
        Map<String, Long> counts = clock.counts();
        boolean local = counts.size() == 1 && clock.count(VectorClock.LOCAL) > 0;
        if (counts.isEmpty() || local) {
            return Optional.empty();
        }
        JsonObject json = new JsonObject();
        counts.forEach((site, count) -> {
            if (!site.equals(VectorClock.LOCAL) || count <= 0) {
                json.put(site, count);
            }
        });
        return Optional.of(json.encode());
    }

    private static VectorClock clock(long local, Optional<String> others) {
        if (others.isEmpty()) {
            return local == 0 ? VectorClock.NONE : new VectorClock(Map.of(VectorClock.LOCAL, local));
        }
        TreeMap<String, Long> counts = new TreeMap<>();
        JsonObject json = new JsonObject(others.get());
        json.fieldNames().forEach(site -> counts.put(site, json.getLong(site)));
        if (local != 0) {
            counts.put(VectorClock.LOCAL, local);
        }
        return new VectorClock(Collections.unmodifiableMap(counts));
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

    /**
     * Holds rows as one array for each column, so that one prepared statement can write any number of rows.
     *
     * <p>Client data is always sent as bytes. A text column rejects U+0000, which would fail this statement and the
     * next.
     */
    static final class Parameters {
        /** In the order of the table's columns. */
        private static final List<String> TYPES = List.of(
                "int",
                "int",
                "bytea",
                "smallint",
                "bigint",
                "bigint",
                "bigint",
                "bigint",
                "bigint",
                "bytea",
                "bytea",
                "bigint",
                "bigint",
                "bigint",
                "text",
                "bytea",
                "bigint");

        private static final String UPSERT = """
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
                )""";

        private final Integer[] partitions;
        private final Integer[] generations;
        private final Buffer[] keys;
        private final Short[] buckets;
        private final Long[] ballots;
        private final Long[] steps;
        private final Long[] etagBallots;
        private final Long[] etagSteps;
        private final Long[] versions;
        private final Buffer[] values;
        private final Buffer[] types;
        private final Long[] expiries;
        private final Long[] writtenAts;
        private final Long[] clocks;
        private final String[] otherClocks;
        private final Buffer[] recents;
        private final Long[] digests;
        private int size;

        Parameters(int rows) {
            partitions = new Integer[rows];
            generations = new Integer[rows];
            keys = new Buffer[rows];
            buckets = new Short[rows];
            ballots = new Long[rows];
            steps = new Long[rows];
            etagBallots = new Long[rows];
            etagSteps = new Long[rows];
            versions = new Long[rows];
            values = new Buffer[rows];
            types = new Buffer[rows];
            expiries = new Long[rows];
            writtenAts = new Long[rows];
            clocks = new Long[rows];
            otherClocks = new String[rows];
            recents = new Buffer[rows];
            digests = new Long[rows];
        }

        /** Returns the part {@code r} of a statement, which stores the higher rows if the part {@code f} has a row. */
        static String upsert(int firstParameter) {
            return UPSERT.formatted(IntStream.range(0, TYPES.size())
                    .mapToObj(i -> "$" + (firstParameter + i) + "::" + TYPES.get(i) + "[]")
                    .collect(Collectors.joining(", ")));
        }

        /** Returns the row's digest. */
        long add(PrimaryKey primaryKey, Row row) {
            KeyState state = row.state();
            long digest = RowDigest.of(primaryKey.key(), row, RowColumns.DIGEST_SEED);
            int at = size++;
            partitions[at] = primaryKey.partition();
            generations[at] = primaryKey.generation();
            keys[at] = Buffer.buffer(primaryKey.key().array());
            buckets[at] = (short) RowDigest.bucket(primaryKey.key());
            ballots[at] = row.stamp().ballot().bits();
            steps[at] = row.stamp().step();
            etagBallots[at] = state.etag().ballot().bits();
            etagSteps[at] = state.etag().step();
            versions[at] = state.version();
            expiries[at] = state.expiresAt() == KeyState.NEVER ? null : (Long) state.expiresAt();
            writtenAts[at] = state.writtenAt();
            clocks[at] = state.clock().count(VectorClock.LOCAL);
            otherClocks[at] = otherClocksJson(state.clock()).orElse(null);
            recents[at] = Buffer.buffer(RowCodec.encodeRecentOperations(state.recent()));
            digests[at] = digest;
            add(at, state.content());
            return digest;
        }

        private void add(int at, KeyState.Content content) {
            if (content instanceof KeyState.Content.Value value) {
                values[at] = Buffer.buffer(value.bytes().array());
                types[at] = Buffer.buffer(value.mediaType().getBytes(StandardCharsets.UTF_8));
            }
        }

        void addTo(Tuple parameters) {
            parameters
                    .addValue(partitions)
                    .addValue(generations)
                    .addValue(keys)
                    .addValue(buckets)
                    .addValue(ballots)
                    .addValue(steps)
                    .addValue(etagBallots)
                    .addValue(etagSteps)
                    .addValue(versions)
                    .addValue(values)
                    .addValue(types)
                    .addValue(expiries)
                    .addValue(writtenAts)
                    .addValue(clocks)
                    .addValue(otherClocks)
                    .addValue(recents)
                    .addValue(digests);
        }
    }
}
