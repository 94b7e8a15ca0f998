package io.trivet.system.rest;

import static io.trivet.system.rest.HttpCall.transaction;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.RANDOM;
import static io.trivet.system.rest.LoadData.anyOf;
import static io.trivet.system.rest.LoadData.keys;
import static io.trivet.system.rest.LoadData.newId;
import static io.trivet.system.rest.LoadData.put;
import static io.trivet.system.rest.LoadData.someOf;

import io.trivet.system.rest.LoadClients.Crowd;
import io.trivet.system.rest.LoadClients.Reply;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.List;

/** Loads in which many clients want the same keys. */
final class ContentionLoads {
    static final ExtremeLoad TRANSACTIONS =
            ExtremeLoad.of("conflicting-transactions", ContentionLoads::conflictingTransactions);
    static final ExtremeLoad PREFIX_DELETES = ExtremeLoad.of("prefix-deletes", ContentionLoads::prefixDeletes);

    static final List<ExtremeLoad> ALL = List.of(
            TRANSACTIONS,
            ExtremeLoad.of("idempotency-keys", ContentionLoads::idempotencyKeys),
            ExtremeLoad.of("idempotency-keys-ahead", ContentionLoads::idempotencyKeysAhead),
            ExtremeLoad.of("lock-waiters", ContentionLoads::lockWaiters),
            PREFIX_DELETES);

    private ContentionLoads() {}

    private static void conflictingTransactions(LoadRun run) {
        List<String> keys = keys(run.prefix(), 128);
        run.clients().flood(24, () -> transaction(someOf(keys, 128).map(key -> put(key, 8 * KIB))));
        run.awaitSuccess(() -> transaction(keys.stream().map(LoadData::put)));
    }

    private static void idempotencyKeys(LoadRun run) {
        List<String> keys = keys(run.prefix(), 4);
        // Each key has more writers than it remembers writes, so it must refuse a write that many others overtake.
        run.clients().acceptTooOldIds();
        run.clients()
                .flood(300, () -> HttpCall.of("PUT /v1/kv/" + anyOf(keys), "x").withId(newId()));
        run.awaitSuccess(() -> HttpCall.of("PUT /v1/kv/" + keys.get(0), "x").withId(newId()));
    }

    /** One client's clock is ahead by as much as a node accepts. The others follow the advice in their refusal. */
    private static void idempotencyKeysAhead(LoadRun run) {
        HttpCall write = HttpCall.of("PUT /v1/kv/" + run.prefix() + "key", "x");
        run.clients().flood(8, () -> write.withId(newId(Duration.ofSeconds(55))));
        run.clients().acceptTooOldIds();
        run.awaitSuccess(() -> {
            Reply first = run.clients().call(write.withId(newId()));
            long now = System.currentTimeMillis();
            long newest = first.isOk() ? now : first.body().toJsonObject().getLong("newest_time_ms", now);
            return write.withId(newId(Duration.ofMillis(newest - now + 2)));
        });
    }

    /** The waiters fill the lock, and all disconnect at one moment. */
    private static void lockWaiters(LoadRun run) {
        String lock = "/v1/locks/job?prefix=" + run.prefix();
        String lease = newId();
        run.awaitSuccess(() -> HttpCall.of("POST " + lock + "&lease=2m").withId(lease));
        run.holdMany(3_000, () -> HttpCall.of("POST " + lock + "&wait=30s&lease=60s"));
        TimedWait.sleep(LoadClients.FLOOD_TIME);
        run.rude().resetAll();
        run.awaitSuccess("DELETE " + lock + "&lease_id=" + lease);
        run.awaitSuccess("POST " + lock + "&wait=1s&lease=1s");
    }

    private static void prefixDeletes(LoadRun run) {
        HttpCall deleteAll = HttpCall.of("DELETE /v1/kv?prefix=" + run.group());
        run.clients().fill(keys(run.group(), 6_000), LoadData::put);
        run.clients()
                .flood(
                        run.clients().crowd(48, () -> deleteAll),
                        new Crowd(12, () -> run.rude().abandon(deleteAll, RANDOM.nextInt(500))));
        run.awaitSuccess("GET /v1/kv?prefix=" + run.group());
    }
}
