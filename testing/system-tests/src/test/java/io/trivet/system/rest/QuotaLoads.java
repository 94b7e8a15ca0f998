package io.trivet.system.rest;

import static io.trivet.api.impl.TransactionLimit.MAX_KEYS;
import static io.trivet.system.rest.HttpCall.batch;
import static io.trivet.system.rest.HttpCall.transaction;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.MIB;
import static io.trivet.system.rest.LoadData.delete;
import static io.trivet.system.rest.LoadData.deleteOnce;
import static io.trivet.system.rest.LoadData.newId;
import static io.trivet.system.rest.LoadData.newKey;
import static io.trivet.system.rest.LoadData.put;
import static io.trivet.system.rest.LoadData.restore;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.rest.LoadClients.Crowd;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Loads that try to fill the disks although their prefix has a small quota. */
final class QuotaLoads {
    static final List<ExtremeLoad> ALL = List.of(
            bounded("quota-live-values", prefix -> batch(16, () -> put(newKey(prefix), 60 * KIB))),
            bounded("quota-absent-deletes", prefix -> batch(1_000, () -> deleteOnce(newKey(prefix, KIB)))),
            bounded("quota-absent-transactions", QuotaLoads::absentKeyTransaction)
                    .essential(),
            bounded("quota-puts-and-deletes", QuotaLoads::putsAndDeletes),
            expired("quota-expired-restores", key -> restore(key, 60 * KIB, Instant.parse("2001-01-01T00:00:00Z"))),
            expired("quota-short-ttl", key -> put(key, 60 * KIB).put("ttl", "1ms"))
                    .essential());

    private static final int QUOTA_BYTES = 2 * MIB;
    private static final int QUOTA_FULL = 507;
    private static final int CLIENTS = 3;

    private QuotaLoads() {}

    private static HttpCall absentKeyTransaction(String prefix) {
        return transaction(MAX_KEYS, () -> delete(newKey(prefix, KIB))).withId(newId());
    }

    private static HttpCall putsAndDeletes(String prefix) {
        return batch(Stream.generate(() -> newKey(prefix, KIB)).limit(500).flatMap(LoadData::putAndDelete));
    }

    /** A quota is soft, so a flood exceeds it at first. After that, the databases may hardly grow. */
    private static ExtremeLoad bounded(String name, Function<String, HttpCall> call) {
        return ExtremeLoad.of(
                name,
                run -> underQuota(run, QUOTA_BYTES, () -> {
                    Crowd crowd = run.clients().crowd(CLIENTS, () -> call.apply(run.prefix()));
                    floodUntilRefused(run, crowd);
                    long before = run.cluster().databaseBytes();
                    run.clients().floodFor(LoadClients.FLOOD_TIME.multipliedBy(2), crowd);
                    long grown = run.cluster().databaseBytes() - before;
                    assertTrue(
                            grown <= 4 * QUOTA_BYTES, "A full quota let a database grow by " + grown / MIB + " MiB.");
                }));
    }

    /** The quota has room again whenever expired values are deleted, and dead rows grow the files until a vacuum. */
    private static ExtremeLoad expired(String name, Function<String, JsonObject> operation) {
        return ExtremeLoad.of(
                name,
                run -> underQuota(run, QUOTA_BYTES, () -> {
                    Crowd crowd =
                            run.clients().crowd(CLIENTS, () -> batch(16, () -> operation.apply(newKey(run.prefix()))));
                    run.clients().floodFor(LoadClients.FLOOD_TIME.multipliedBy(2), crowd);
                    TimedWait.until(
                            "waiting for expired values to be deleted",
                            ClusterRestCheck.PATIENCE,
                            () -> Optional.of(run.cluster().valueBytes(run.prefix()))
                                    .filter(left -> left > 2 * QUOTA_BYTES)
                                    .map(left -> left / MIB + " MiB remain."));
                }));
    }

    private static void floodUntilRefused(LoadRun run, Crowd crowd) {
        TimedWait.until("flooding until the quota is full", ClusterRestCheck.PATIENCE, () -> {
            run.clients().flood(crowd);
            return Optional.of(run.clients().statuses())
                    .filter(statuses -> !statuses.containsKey(QUOTA_FULL))
                    .map(statuses -> "The responses were " + statuses);
        });
    }

    static void underQuota(LoadRun run, int bytes, Runnable steps) {
        String quota = "/v1/quotas?prefix=" + run.prefix();
        run.awaitSuccess("PUT " + quota + "&max_bytes=" + bytes);
        for (int port : run.cluster().ports()) {
            TimedWait.until(
                    "waiting for the first count",
                    ClusterRestCheck.PATIENCE,
                    () -> Optional.of(run.clients()
                                    .call(HttpCall.of("GET /v1/quotas").to(port))
                                    .body()
                                    .toString())
                            .filter(quotas -> !quotas.contains(run.prefix()) || quotas.contains("counting")));
        }
        try {
            steps.run();
        } finally {
            run.awaitSuccess("DELETE " + quota);
        }
    }
}
