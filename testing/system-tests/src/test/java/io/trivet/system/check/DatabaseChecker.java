package io.trivet.system.check;

import io.trivet.fixture.Waits;
import io.trivet.postgres.PostgresAccess;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Compares replicas by querying the workers' databases directly. */
public final class DatabaseChecker {
    private static final int REPLICAS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String ENTRIES =
            "select key, stamp, version, value from entries where starts_with(key, $1) and not deleted";
    private static final String DIGESTS = """
            select r.partition, count(*) as live, bit_xor(r.digest) as digest
            from rows r left join partitions p using (partition)
            where r.partition >= 0 and r.fill = coalesce(p.fill, 0) and ($1 or r.value is not null)
            group by r.partition
            """;

    private final Vertx vertx;
    private final ClusterUnderTest cluster;

    public DatabaseChecker(Vertx vertx, ClusterUnderTest cluster) {
        this.vertx = vertx;
        this.cluster = cluster;
    }

    /** Polls, because a write is acknowledged before the third replica has stored it. */
    public void awaitThreeReplicas(String prefix, Map<String, String> expected) {
        TimedWait.until("waiting for three equal replicas of every key", TIMEOUT, () -> {
            Map<String, Map<String, String>> found = new HashMap<>();
            queryAll(
                    ENTRIES,
                    Tuple.of(prefix),
                    (worker, row) -> found.computeIfAbsent(row.getString("key"), key -> new TreeMap<>())
                            .put(
                                    worker,
                                    "'%s' (version %d, stamp %s)"
                                            .formatted(
                                                    row.getString("value"),
                                                    row.getLong("version"),
                                                    row.getString("stamp"))));
            return expected.entrySet().stream()
                    .flatMap(entry ->
                            mismatch(entry.getKey(), entry.getValue(), found.getOrDefault(entry.getKey(), Map.of()))
                                    .stream())
                    .findFirst();
        });
    }

    private static Optional<String> mismatch(String key, String value, Map<String, String> replicas) {
        boolean matches = replicas.size() == REPLICAS
                && replicas.values().stream().distinct().count() == 1
                && replicas.values().iterator().next().startsWith("'" + value + "' (");
        return matches
                ? Optional.empty()
                : Optional.of("Key %s: expected '%s' with the same stamp on three workers, found %s"
                        .formatted(key, value, replicas));
    }

    /**
     * Waits until each partition's voters have the same row count and digest, and no other worker has rows of it.
     *
     * @param partitions the list from /v1/partitions
     * @param withTombstones whether tombstones count as rows. Pass false if purges ran during faults: a replica that
     *     misses a purge keeps the tombstone until a scrub finds it.
     */
    public void awaitEqualDigests(JsonArray partitions, boolean withTombstones) {
        TimedWait.until("waiting for equal digests", TIMEOUT, () -> {
            Map<Integer, Map<String, String>> found = new HashMap<>();
            queryAll(
                    DIGESTS,
                    Tuple.of(withTombstones),
                    (worker, row) -> found.computeIfAbsent(row.getInteger("partition"), partition -> new TreeMap<>())
                            .put(
                                    worker,
                                    "%d rows with digest %x".formatted(row.getLong("live"), row.getLong("digest"))));
            List<String> mismatches = new ArrayList<>();
            for (int i = 0; i < partitions.size(); i++) {
                mismatch(partitions.getJsonObject(i), found).ifPresent(mismatches::add);
            }
            return mismatches.isEmpty()
                    ? Optional.empty()
                    : Optional.of(mismatches.size() + " partitions differ; the first: " + mismatches.get(0));
        });
    }

    private static Optional<String> mismatch(JsonObject partition, Map<Integer, Map<String, String>> found) {
        int number = partition.getInteger("partition");
        List<?> voters = partition.getJsonArray("voters").getList();
        Map<String, String> rows = found.getOrDefault(number, Map.of());
        boolean matches = rows.isEmpty()
                || rows.size() == REPLICAS
                        && voters.containsAll(rows.keySet())
                        && rows.values().stream().distinct().count() == 1;
        return matches
                ? Optional.empty()
                : Optional.of("Partition %d: expected equal rows on %s, found %s".formatted(number, voters, rows));
    }

    /** Saves the rows of all workers as text. It cuts off large rows, which together may not fit into the heap. */
    public void saveRows(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        queryAll(
                "select left(to_json(r)::text, 16384) from rows r",
                Tuple.tuple(),
                (worker, row) -> lines.add(worker + " " + row.getString(0)));
        Files.write(file, lines);
    }

    public RowSet<Row> query(String worker, String sql) {
        return Waits.await(
                sql,
                TIMEOUT,
                withConnection(
                        cluster.postgresOf(worker),
                        connection -> connection.query(sql).execute()));
    }

    private interface Reader {
        void read(String worker, Row row);
    }

    /** Waits until a failover no longer compares any key. */
    public void awaitSettledRows() {
        String unsettled = "select from unsettled union all select from written_keys where 0 <= any (partitions)";
        TimedWait.until("waiting for all rows to settle", TIMEOUT, () -> {
            List<String> workers = new ArrayList<>();
            queryAll(unsettled, Tuple.tuple(), (worker, row) -> workers.add(worker));
            return workers.stream().findAny();
        });
    }

    /** Removes every twentieth row behind the back of a worker, as a page of zeros does. */
    public void loseRows(String worker) {
        query(worker, "delete from rows where partition >= 0 and digest % 20 = 0");
    }

    private void queryAll(String query, Tuple parameters, Reader reader) {
        List<String> workers = cluster.workersWithData();
        List<Future<RowSet<Row>>> answers = workers.stream()
                .map(worker -> withConnection(
                        cluster.postgresOf(worker),
                        connection -> connection.preparedQuery(query).execute(parameters)))
                .toList();
        Waits.await("querying the databases", TIMEOUT, Future.all(answers));
        for (int i = 0; i < answers.size(); i++) {
            String worker = workers.get(i);
            answers.get(i).result().forEach(row -> reader.read(worker, row));
        }
    }

    private <T> Future<T> withConnection(PostgresAccess access, Function<PgConnection, Future<T>> action) {
        PgConnectOptions options = new PgConnectOptions()
                .setHost(access.host())
                .setPort(access.port())
                .setDatabase(access.database())
                .setUser(access.user())
                .setPassword(access.password());
        return PgConnection.connect(vertx, options)
                .compose(connection -> action.apply(connection).eventually(connection::close));
    }
}
