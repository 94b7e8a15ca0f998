package io.trivet.worker.store;

import io.trivet.core.codec.RowCodec;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowDigest;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.VectorClock;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Tuple;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Rows as they come out of the table. */
final class RowColumns {
    /** What is needed of a row {@code r}, in the order in which {@link #row} takes it. */
    static final String COLUMNS = """
            r.ballot, r.step, r.etag_ballot, r.etag_step, r.version, r.value, r.content_type, r.expires_at,
            r.written_at, r.clock, r.other_clocks, r.recent""";

    /** Digests are compared between workers, and stored: so this never changes. */
    static final long DIGEST_SEED = 0;

    private RowColumns() {}

    /** From this column on; nothing if there is no row. */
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
                Clocks.clock(found.getLong(from + 9), Optional.ofNullable(found.getString(from + 10))),
                RowCodec.decodeRecentOperations(found.getBuffer(from + 11).getBytes()));
        return Optional.of(new Row(stamp(found, from), state));
    }

    static Stamp stamp(io.vertx.sqlclient.Row found, int from) {
        return new Stamp(new Ballot(found.getLong(from)), found.getLong(from + 1));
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

    /** Where a row is, in the order of the table's index. Statements take rows in this order: none wait in a circle. */
    record PrimaryKey(int partition, int generation, Bytes key) implements Comparable<RowColumns.PrimaryKey> {
        @Override
        public int compareTo(PrimaryKey other) {
            int byPartition = Integer.compare(partition, other.partition);
            int byGeneration = byPartition != 0 ? byPartition : Integer.compare(generation, other.generation);
            return byGeneration != 0 ? byGeneration : key.compareTo(other.key);
        }
    }

    /**
     * Rows as arrays, one per column, which is how a statement of fixed form takes any number of them.
     *
     * <p>Everything a client can choose goes in as bytes: text would refuse U+0000, and then no row of its statement would
     * be stored, nor of the next.
     */
    static final class Parameters {
        /** In the order of the table's columns. */
        static final String TYPES = """
                $4::int[], $5::int[], $6::bytea[], $7::smallint[], $8::bigint[], $9::bigint[], $10::bigint[],
                $11::bigint[], $12::bigint[], $13::bytea[], $14::bytea[], $15::bigint[], $16::bigint[], $17::bigint[],
                $18::text[], $19::bytea[], $20::bigint[]""";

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
            otherClocks[at] = Clocks.otherClocksJson(state.clock()).orElse(null);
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
