package io.trivet.system.rest;

import static io.trivet.system.rest.HttpCall.batch;
import static io.trivet.system.rest.HttpCall.transaction;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.RANDOM;
import static io.trivet.system.rest.LoadData.anyOf;
import static io.trivet.system.rest.LoadData.keys;
import static io.trivet.system.rest.LoadData.newKey;
import static io.trivet.system.rest.LoadData.put;
import static io.trivet.system.rest.LoadData.restore;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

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
        run.clients().flood(36, () -> transaction(128, () -> put(newKey(run.group()))));
    }

    private static void historyRules(LoadRun run) {
        List<String> folders =
                keys(run.group(), 16).stream().map(key -> key + "/").toList();
        folders.forEach(folder -> run.awaitSuccess("PUT /v1/history-rules?versions=100&for=1m&prefix=" + folder));
        run.clients().flood(12, () -> batch(250, () -> put(anyOf(folders) + RANDOM.nextInt(20), 30 * KIB)));
        folders.forEach(folder -> run.awaitSuccess("DELETE /v1/history-rules?prefix=" + folder));
    }
}
