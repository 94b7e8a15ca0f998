package io.trivet.system.rest;

import static io.trivet.system.rest.HttpCall.batch;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.MIB;
import static io.trivet.system.rest.LoadData.RANDOM;
import static io.trivet.system.rest.LoadData.anyOf;
import static io.trivet.system.rest.LoadData.keys;
import static io.trivet.system.rest.LoadData.newKey;
import static io.trivet.system.rest.LoadData.noise;
import static io.trivet.system.rest.LoadData.put;
import static io.trivet.system.rest.LoadData.restore;
import static io.trivet.system.rest.LoadData.someOf;

import io.trivet.system.rest.LoadClients.Crowd;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads with thousands of watches, locks or keys, or with the largest values. */
final class VolumeLoads {
    static final ExtremeLoad LARGEST_VALUES = ExtremeLoad.of("largest-values", VolumeLoads::largestValues);
    static final ExtremeLoad LOCKS = ExtremeLoad.of("many-locks", VolumeLoads::manyLocks);
    static final ExtremeLoad MASS_EXPIRY = ExtremeLoad.of("mass-expiry", run -> expireTogether(run, run.prefix()));

    static final List<ExtremeLoad> ALL = List.of(
            ExtremeLoad.of("watches-on-new-prefixes", VolumeLoads::watchesOnNewPrefixes),
            ExtremeLoad.of("long-polls", VolumeLoads::longPolls),
            LOCKS,
            ExtremeLoad.of("consul-sessions", VolumeLoads::consulSessions),
            ExtremeLoad.of("owned-keys", VolumeLoads::ownedKeys),
            LARGEST_VALUES,
            ExtremeLoad.of("lists-of-new-prefixes", VolumeLoads::listsOfNewPrefixes),
            MASS_EXPIRY,
            ExtremeLoad.of("mass-expiry-in-a-group", run -> expireTogether(run, run.group())),
            ExtremeLoad.of("several-users", VolumeLoads::severalUsers).essential());

    /** This is more than three nodes accept. */
    private static final int WATCHERS = 6_300;

    private static final int CONSUL_PORT_OFFSET = 500;

    private VolumeLoads() {}

    private static void watchesOnNewPrefixes(LoadRun run) {
        run.holdMany(WATCHERS, () -> HttpCall.of("GET /v1/watch?prefix=" + newKey(run.prefix(), 1_000)));
        run.clients().flood(3, () -> batch(200, () -> put(newKey(run.prefix())).put("ttl", "1s")));
    }

    private static void longPolls(LoadRun run) {
        List<String> keys = keys(run.group(), 1_500);
        run.holdMany(WATCHERS, () -> HttpCall.of("GET /v1/kv/" + anyOf(keys) + "?wait=30s"));
        run.clients().fill(keys, key -> put(key, 16 * KIB));
    }

    private static void manyLocks(LoadRun run) {
        String query = "?lease=1s&prefix=" + run.prefix();
        run.clients().flood(600, () -> HttpCall.of("POST /v1/locks/" + newKey("job") + query + "&owner=" + noise(512)));
        run.awaitSuccess("GET /v1/locks?prefix=" + run.prefix());
    }

    private static void consulSessions(LoadRun run) {
        String session = "{\"TTL\": \"1s\", \"Behavior\": \"delete\", \"LockDelay\": \"0s\"}";
        run.clients().flood(new Crowd(200, () -> {
            int port = anyOf(run.cluster().ports()) + CONSUL_PORT_OFFSET;
            return run.clients()
                    .send(HttpCall.of("PUT /v1/session/create", session).to(port))
                    .compose(created -> created.isOk()
                            ? run.clients()
                                    .send(acquire(newKey(run.prefix()), created).to(port))
                            : Future.succeededFuture(created));
        }));
        run.awaitSuccess(() ->
                HttpCall.of("GET /v1/session/list").to(run.cluster().ports().get(0) + CONSUL_PORT_OFFSET));
    }

    private static HttpCall acquire(String key, LoadClients.Reply session) {
        return HttpCall.of(
                "PUT /v1/kv/" + key + "?acquire="
                        + session.body().toJsonObject().getString("ID"),
                "x");
    }

    private static void ownedKeys(LoadRun run) {
        Map<String, String> etags =
                run.clients().fill(keys(run.prefix(), 4_000), key -> put(key).put("ttl", "4s")).stream()
                        .filter(result -> result.containsKey("etag"))
                        .collect(Collectors.toMap(
                                result -> result.getString("key"), result -> result.getString("etag")));
        List<String> keys = List.copyOf(etags.keySet());
        Function<String, JsonObject> renewal =
                key -> JsonObject.of("op", "touch", "key", key, "ttl", "2s", "if_match", etags.get(key));
        run.clients()
                .flood(200, () -> batch(16, () -> renewal.apply(anyOf(keys))).with("Trivet-Renewal", "true"));
        run.awaitSuccess("GET /v1/kv?prefix=" + run.prefix());
    }

    private static void largestValues(LoadRun run) {
        List<String> keys =
                Stream.generate(() -> newKey(run.prefixOrGroup())).limit(150).toList();
        run.clients().flood(96, () -> HttpCall.of("PUT /v1/kv/" + anyOf(keys), noise(MIB)));
        run.clients().flood(96, () -> batch(someOf(keys, 7).map(LoadData::get)));
    }

    /** The second list of a prefix loads its folder into the cache. */
    private static void listsOfNewPrefixes(LoadRun run) {
        List<String> kinds = List.of("", "&values=true", "&delimiter=/", "&consistency=snapshot");
        run.clients().flood(new Crowd(200, () -> {
            HttpCall list = HttpCall.of("GET /v1/kv?prefix=" + newKey(run.prefixOrGroup(), 1_000) + anyOf(kinds))
                    .to(run.cluster().ports().get(0));
            return run.clients().send(list).compose(first -> run.clients().send(list));
        }));
    }

    private static void expireTogether(LoadRun run, String prefix) {
        Duration lifetime = Duration.ofSeconds(10);
        Instant expiry = Instant.now().plus(lifetime);
        run.clients()
                .floodFor(lifetime, run.clients().crowd(1, () -> batch(450, () -> restore(newKey(prefix), 1, expiry))));
        run.awaitSuccess("GET /v1/kv?limit=1&prefix=" + prefix);
    }

    /** Each user exceeds its shares of the watches, the memory and the queues, and must get them back. */
    private static void severalUsers(LoadRun run) {
        List<LoadUser> teams = List.of(LoadUser.ADS, LoadUser.SHOP);
        int port = run.cluster().ports().get(0);
        Function<HttpCall, HttpCall> byAnyTeam = call -> call.as(anyOf(teams)).to(port);
        Supplier<HttpCall> upload = () -> HttpCall.of("PUT /v1/kv/" + run.prefix() + RANDOM.nextInt(20), noise(MIB));
        run.holdMany(2_100, () -> byAnyTeam.apply(HttpCall.of("GET /v1/kv/" + newKey(run.prefix()) + "?wait=30s")));
        run.clients()
                .flood(
                        run.clients().crowd(64, () -> byAnyTeam.apply(upload.get())),
                        run.clients().crowd(8, () -> byAnyTeam.apply(batch(1_000, () -> put(newKey(run.group()))))),
                        new Crowd(16, () -> run.rude().abandon(byAnyTeam.apply(upload.get()), RANDOM.nextInt(500))));
        run.rude().resetAll();
        for (LoadUser team : teams) {
            run.awaitSuccess(() -> upload.get().as(team).to(port));
            run.awaitSuccess(() -> HttpCall.of("HEAD /v1/watch?prefix=" + run.prefix())
                    .as(team)
                    .to(port));
        }
    }
}
