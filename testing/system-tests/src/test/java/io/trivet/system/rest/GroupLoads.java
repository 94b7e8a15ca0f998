package io.trivet.system.rest;

import static io.trivet.api.impl.TransactionLimit.MAX_KEYS;
import static io.trivet.system.rest.HttpCall.batch;
import static io.trivet.system.rest.HttpCall.transaction;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.RANDOM;
import static io.trivet.system.rest.LoadData.anyOf;
import static io.trivet.system.rest.LoadData.keys;
import static io.trivet.system.rest.LoadData.newKey;
import static io.trivet.system.rest.LoadData.put;
import static io.trivet.system.rest.LoadData.restore;

import io.trivet.system.rest.LoadClients.Crowd;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Loads that send more new keys to one partition than its cache holds. */
final class GroupLoads {
    static final ExtremeLoad PUTS = ExtremeLoad.of("group-puts", run -> floodWithBatches(run, LoadData::put));
    static final ExtremeLoad DELETES =
            ExtremeLoad.of("group-deletes", run -> floodWithBatches(run, LoadData::deleteOnce));
    static final ExtremeLoad TRANSACTIONS = ExtremeLoad.of("group-transactions", GroupLoads::transactions);

    static final List<ExtremeLoad> ALL = List.of(
            PUTS.essential(),
            DELETES,
            ExtremeLoad.of("group-gets", run -> floodWithBatches(run, LoadData::get)),
            ExtremeLoad.of("group-restores", run -> floodWithBatches(run, key -> restore(key, 1))),
            ExtremeLoad.of("group-single-puts", GroupLoads::singlePuts),
            TRANSACTIONS,
            ExtremeLoad.of("history-rules", GroupLoads::historyRules));

    private GroupLoads() {}

    private static void floodWithBatches(LoadRun run, Function<String, JsonObject> operation) {
        run.clients().flood(6, () -> batch(1_000, () -> operation.apply(newKey(run.group()))));
    }

    private static void singlePuts(LoadRun run) {
        run.clients().flood(2_400, () -> HttpCall.of("PUT /v1/kv/" + newKey(run.group()), "x"));
    }

    private static void transactions(LoadRun run) {
        Supplier<HttpCall> largest = () -> transaction(MAX_KEYS, () -> put(newKey(run.group())));
        run.clients()
                .flood(
                        run.clients().crowd(36, largest),
                        new Crowd(6, () -> run.rude().abandon(largest.get(), RANDOM.nextInt(500))));
        // The anchor's row lists all other keys, so long keys make that row large.
        run.awaitSuccess(() -> transaction(MAX_KEYS, () -> put(newKey(run.group(), KIB), 2 * KIB)));
        // Each intent would replicate its key's value again. No single value is large, but together they are.
        List<String> stored = keys(run.group(), MAX_KEYS);
        run.clients().fill(stored, key -> put(key, 20 * KIB));
        HttpCall overwrite = transaction(stored.stream().map(LoadData::put));
        TimedWait.until(
                "waiting for a 413",
                run.patience(),
                () -> Optional.of(run.clients().call(overwrite))
                        .filter(reply -> reply.status() != 413)
                        .map(String::valueOf));
    }

    private static void historyRules(LoadRun run) {
        List<String> folders =
                keys(run.group(), 16).stream().map(key -> key + "/").toList();
        folders.forEach(folder -> run.awaitSuccess("PUT /v1/history-rules?versions=100&for=1m&prefix=" + folder));
        run.clients().flood(12, () -> batch(250, () -> put(anyOf(folders) + RANDOM.nextInt(20), 30 * KIB)));
        folders.forEach(folder -> run.awaitSuccess("DELETE /v1/history-rules?prefix=" + folder));
    }
}
