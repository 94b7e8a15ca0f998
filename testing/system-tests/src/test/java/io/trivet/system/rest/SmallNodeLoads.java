package io.trivet.system.rest;

import static io.trivet.system.rest.HttpCall.batch;
import static io.trivet.system.rest.HttpCall.transaction;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.MIB;
import static io.trivet.system.rest.LoadData.keys;
import static io.trivet.system.rest.LoadData.newKey;
import static io.trivet.system.rest.LoadData.noise;
import static io.trivet.system.rest.LoadData.put;

import io.trivet.system.support.TimedWait;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Loads that need nodes with small caches, which purge their tombstones after a second. */
final class SmallNodeLoads {
    static final List<ExtremeLoad> ALL = List.of(
            ExtremeLoad.of("purge-of-a-queue", SmallNodeLoads::purgeOfAQueue),
            ExtremeLoad.of("transaction-after-full-caches", SmallNodeLoads::transactionAfterFullCaches),
            OutageLoad.LOAD);

    private static final int DELETED = 204;

    private SmallNodeLoads() {}

    /** One client uses a group as a queue. */
    private static void purgeOfAQueue(LoadRun run) {
        long before = run.cluster().total("rows_purged_total");
        Supplier<HttpCall> messages = () ->
                batch(Stream.generate(() -> newKey(run.group())).limit(400).flatMap(LoadData::putAndDelete));
        run.clients()
                .floodFor(LoadClients.FLOOD_TIME.multipliedBy(2), run.clients().crowd(1, messages));
        int deleted = run.clients().statuses().get(DELETED);
        TimedWait.until(
                "waiting for the purges",
                ClusterRestCheck.PATIENCE,
                () -> Optional.of(run.cluster().total("rows_purged_total") - before)
                        .filter(purged -> purged < deleted * 9 / 10)
                        .map(purged -> purged + " of " + deleted + " tombstones are purged."));
    }

    /** The largest transaction must still run once all partitions have filled their caches. */
    private static void transactionAfterFullCaches(LoadRun run) {
        List<String> keys = keys(run.group(), 7);
        run.clients().repeat(80, 3, () -> run.clients().send(batch(100, () -> put(newKey(run.prefix()), 12 * KIB))));
        keys.forEach(key -> run.awaitSuccess(() -> HttpCall.of("PUT /v1/kv/" + key, noise(MIB))));
        run.awaitSuccess(() -> transaction(keys.stream().map(key -> put(key, 128 * KIB))));
    }
}
