package io.trivet.system.rest;

import static io.trivet.system.rest.HttpCall.batch;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.MIB;
import static io.trivet.system.rest.LoadData.newKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.rest.LoadClients.Reply;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Uses a cluster while one of its three workers stays dead. With early purges, seconds stand for hours. */
final class OutageLoad {
    static final ExtremeLoad LOAD =
            ExtremeLoad.of("one-worker-dead", OutageLoad::run).withFault();

    private static final String DEAD = "w1";

    /** The names of these keys take one and a half times the quota. */
    private static final int DELETES = 1_500;

    private static final int DELETES_AT_ONCE = 50;
    private static final Duration PAUSE = Duration.ofMillis(200);

    private OutageLoad() {}

    private static void run(LoadRun run) {
        LoadedCluster cluster = run.cluster();
        String queue = run.group();
        QuotaLoads.underQuota(run, MIB, () -> {
            cluster.whileDead(DEAD, () -> {
                for (ExtremeLoad load : List.of(
                        ExtremeLoad.of("admin", OutageLoad::nothingWaitsForTheWorker),
                        ExtremeLoad.of("queue", own -> useQueue(own, queue, DELETES)),
                        VolumeLoads.LOCKS,
                        VolumeLoads.MASS_EXPIRY)) {
                    try (LoadRun own = cluster.newRun("outage-" + load.name(), run.patience())) {
                        load.steps().accept(own);
                        own.assertNoStatus(400, 500, 507);
                    }
                }
            });
            // The backlog must not count when the worker is back, and must be purged.
            useQueue(run, queue, DELETES / 3);
            run.assertNoStatus(507);
            TimedWait.until(
                    "waiting for the purge of the backlog",
                    run.patience().multipliedBy(3),
                    () -> Optional.of(cluster.rowsOf(queue))
                            .filter(rows -> rows > 0)
                            .map(rows -> rows + " tombstones remain."));
        });
    }

    private static void nothingWaitsForTheWorker(LoadRun run) {
        for (int port : run.cluster().ports()) {
            TimedWait.until(
                    "waiting until " + DEAD + " counts as down",
                    run.patience(),
                    () -> Optional.of(run.cluster().metrics(port).sum("partitions_under_replicated"))
                            .filter(count -> count == 0)
                            .map(none -> "No partition lacks a replica."));
        }
        Reply rule = run.clients().call(HttpCall.of("PUT /v1/history-rules?prefix=" + run.prefix()));
        assertTrue(rule.status() == 409 && rule.body().toString().contains("waiting for " + DEAD), rule::toString);
        Reply rules = run.clients().call(HttpCall.of("GET /v1/history-rules"));
        assertEquals("{\"rules\":[]}", rules.body().toString().strip());

        long start = System.nanoTime();
        assertTrue(run.clients()
                .call(HttpCall.of("PUT /v1/kv/" + run.prefix() + "?acks=all&timeout=30s", "x"))
                .isOk());
        assertTrue(Duration.ofNanos(System.nanoTime() - start).toSeconds() < 25, "acks=all has waited for " + DEAD);
    }

    /** The pauses keep the rate at what the quota allows on a healthy cluster. */
    private static void useQueue(LoadRun run, String queue, int messages) {
        for (int sent = 0; sent < messages; sent += DELETES_AT_ONCE) {
            Stream<String> keys = Stream.generate(() -> newKey(queue, KIB)).limit(DELETES_AT_ONCE);
            run.clients().call(batch(keys.flatMap(LoadData::putAndDelete)));
            TimedWait.sleep(PAUSE);
        }
        run.awaitSuccess("GET /v1/kv?limit=1&prefix=" + queue);
    }
}
