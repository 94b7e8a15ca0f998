package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.TestVersions;
import io.trivet.core.sharing.Version;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests listing the keys of the cluster and of single workers. */
class ListKeysEndpointTest {
    private static final HttpTestServer SERVER = new HttpTestServer();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
        SERVER.backend.listable = true;
        SERVER.backend.smallQueriesGiveUp = false;
        SERVER.cluster.map = Optional.of(FakeAdminCluster.MAP);
    }

    private static void store(int keys) {
        for (int i = 0; i < keys; i++) {
            SERVER.put("/v1/kv/k%d".formatted(i + 100), "" + i).is(201);
        }
    }

    /** Follows {@code next} to the end. */
    private static List<String> walk(String path, String field) {
        List<String> keys = new ArrayList<>();
        String next = "";
        do {
            JsonObject page = SERVER.get(path + next).is(200).json();
            for (Object key : page.getJsonArray(field)) {
                keys.add(key instanceof JsonObject object ? object.getString("key") : (String) key);
            }
            next = page.containsKey("next") ? "&after=" + page.getString("next") : "";
        } while (!next.isEmpty());
        return keys;
    }

    @Test
    void itemsIncludeMetadata() {
        RawHttpResponse put = SERVER.put("/v1/kv/a?ttl=1h", "héllo", "Content-Type: text/plain");
        JsonObject item =
                SERVER.get("/v1/kv").is(200).json().getJsonArray("keys").getJsonObject(0);
        assertEquals("a", item.getString("key"));
        assertEquals(1, item.getInteger("version"));
        assertEquals(6, item.getInteger("size"));
        assertEquals("text/plain", item.getString("type"));
        assertEquals(put.etag(), item.getString("etag"));
        assertTrue(item.containsKey("expires_at") && item.containsKey("modified_at") && !item.containsKey("value"));
    }

    @Test
    void valuesAreTextOrBase64() {
        SERVER.put("/v1/kv/a", "héllo").is(201);
        byte[] bytes = {(byte) 0xFF, 0, 1};
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HttpTestServer.request("PUT", "/v1/kv/b", bytes)).read().is(201);
        }
        JsonArray keys = SERVER.get("/v1/kv?values=true").json().getJsonArray("keys");
        assertEquals("héllo", keys.getJsonObject(0).getJsonObject("value").getString("text"));
        String base64 = keys.getJsonObject(1).getJsonObject("value").getString("base64");
        assertEquals(Base64.getEncoder().encodeToString(bytes), base64);
    }

    /** Gives the key a further version from another site. */
    private static void addConflict(String key, long expiresAt) {
        KeyState.Content.Value value = new KeyState.Content.Value(Bytes.utf8("v"), "text/plain");
        Bytes shared = TestVersions.conflict(
                new Version(new SiteId("eu", 1), 1, 9, KeyState.NEVER, value),
                new Version(new SiteId("us", 1), 1, 8, expiresAt, value));
        SERVER.workers.states.compute(
                Bytes.utf8(key),
                (any, state) -> new KeyState(
                        value, state.etag(), 1, KeyState.NEVER, 9, new KeyClock(1, shared), state.recent()));
    }

    @Test
    void aSearchForConflictsReadsOnePageForEachRequest() {
        store(4);
        KeyState plain = SERVER.workers.states.get(Bytes.utf8("k100"));
        IntStream.range(0, 1_000).forEach(i -> SERVER.workers.states.put(Bytes.utf8("a" + i), plain));
        addConflict("k100", KeyState.NEVER);
        addConflict("k101", 1);
        addConflict("k102", KeyState.NEVER);

        JsonObject first = SERVER.get("/v1/kv?conflicts=true").is(200).json();
        assertTrue(first.getJsonArray("keys").isEmpty() && first.containsKey("next"), first::encode);
        for (int limit : new int[] {1, 2, 3}) {
            assertEquals(List.of("k100", "k102"), walk("/v1/kv?conflicts=true&limit=" + limit, "keys"));
        }
        JsonArray keys =
                SERVER.get("/v1/kv?conflicts=true&prefix=k&limit=1").json().getJsonArray("keys");
        assertEquals(1, keys.size());
        assertEquals(1, keys.getJsonObject(0).getInteger("conflicts"));
        assertTrue(!keys.getJsonObject(0).containsKey("value"), keys::encode);
        SERVER.get("/v1/kv?conflicts=yes").is(400);
    }

    @Test
    void pagesFollowOneAnotherWithoutGaps() {
        store(25);
        List<String> all = IntStream.range(100, 125).mapToObj(i -> "k" + i).toList();
        for (int limit : new int[] {1, 7, 24, 25, 26, 1000}) {
            assertEquals(all, walk("/v1/kv?limit=" + limit, "keys"));
            assertEquals(all, walk("/keys?limit=" + limit, "keys"));
            assertEquals(all, walk("/api/kv/worker/w1?limit=" + limit, "entries"));
        }
    }

    @Test
    void filtersByPrefix() {
        store(25);
        SERVER.put("/v1/kv/z%2F1", "1").is(201);
        assertEquals(10, walk("/v1/kv?prefix=k11&limit=3", "keys").size());
        assertEquals(List.of("z/1"), walk("/v1/kv?prefix=z/&limit=3", "keys"));
        assertEquals(List.of(), walk("/v1/kv?prefix=x&limit=3", "keys"));
    }

    @Test
    void aSnapshotIsWholeOrRefused() {
        store(1);
        KeyState state = SERVER.workers.states.get(Bytes.utf8("k100"));
        IntStream.range(0, 10_000).forEach(i -> SERVER.workers.states.put(Bytes.utf8("a" + i), state));

        assertEquals(
                10_000, walk("/v1/kv?consistency=snapshot&prefix=a", "keys").size());
        SERVER.get("/v1/kv?consistency=snapshot").problem(413, "content-too-large");
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit=1000", "consistency=snapshot"})
    void aSmallQueryComesFirstAndALargeOneOnlyIfNeeded(String parameter) {
        store(KeyListing.SMALL_KEYS);
        assertQueries(parameter, KeyListing.SMALL_KEYS, List.of(true));

        SERVER.backend.smallQueriesGiveUp = true;
        assertQueries(parameter, KeyListing.SMALL_KEYS, List.of(true, false));

        SERVER.backend.smallQueriesGiveUp = false;
        SERVER.put("/v1/kv/more", "v").is(201);
        assertQueries(parameter, KeyListing.SMALL_KEYS + 1, List.of(true, false));
    }

    private static void assertQueries(String parameter, int keys, List<Boolean> areSmall) {
        SERVER.backend.queries.clear();
        JsonObject page = SERVER.get("/v1/kv?values=true&" + parameter).is(200).json();
        assertEquals(keys, page.getJsonArray("keys").size());
        assertEquals(
                areSmall,
                SERVER.backend.queries.stream().map(KeyListing.Query::small).toList());
    }

    @Test
    void anEmptyBoundDeletesNothing() {
        SERVER.delete("/v1/kv?prefix=k&end=").problem(400, "malformed-parameter");
    }

    @Test
    void boundsMayBeEqualButNotSwapped() {
        SERVER.get("/v1/kv?start=k1&end=k1").is(200);
        SERVER.get("/v1/kv?start=k2&end=k1&reverse=true").problem(400, "malformed-parameter");
        SERVER.get("/v1/count?start=k2&end=k1").problem(400, "malformed-parameter");
        SERVER.delete("/v1/kv?prefix=k&start=k2&end=k1").problem(400, "malformed-parameter");
    }

    @Test
    void aBoundWithoutThePrefixDeletesNothing() {
        store(1);

        SERVER.delete("/v1/kv?prefix=k&start=200").problem(400, "malformed-parameter");
        SERVER.delete("/v1/kv?prefix=k&end=z").problem(400, "malformed-parameter");
        SERVER.get("/v1/kv/k100").is(200);
    }

    @Test
    void pagingSkipsDeletedAndExpiredKeys() {
        store(10);
        SERVER.delete("/v1/kv/k100").is(204);
        SERVER.put("/v1/kv/k101?ttl=1s", "1").is(200);
        SERVER.put("/v1/kv/k102?ttl=1s", "1").is(200);
        SERVER.workers.clockAhead.set(2_000);
        List<String> left = IntStream.range(103, 110).mapToObj(i -> "k" + i).toList();
        assertEquals(left, walk("/v1/kv?limit=2", "keys"));
        assertEquals(left, walk("/keys?limit=2", "keys"));
        assertEquals(left, walk("/api/kv/worker/w1?limit=2", "entries"));
    }

    @Test
    void aPageHasAMegabyteAtMost() {
        for (int i = 0; i < 5; i++) {
            SERVER.put("/v1/kv/k" + i, "x".repeat(400_000)).is(201);
        }
        JsonObject page = SERVER.get("/v1/kv?values=true").json();
        assertEquals(2, page.getJsonArray("keys").size());
        assertEquals(5, walk("/v1/kv?values=true", "keys").size());
        assertEquals(5, SERVER.get("/v1/kv").json().getJsonArray("keys").size());
        assertEquals(5, walk("/api/kv/worker/w1?limit=1000", "entries").size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limit=0",
                "limit=1001",
                "limit=x",
                "limit=",
                "limit=-1",
                "limit=99999999999",
                "values=yes",
                "reverse=yes",
                "consistency=local",
                "consistency=snapshot&limit=1",
                "consistency=snapshot&after=AWE",
                "consistency=snapshot&conflicts=true",
                "delimiter=",
                "conflicts=true&delimiter=/",
                "after=k100",
                "after=",
                "after=%2F%2F",
                "after=AQ",
                "after=Af8",
                "timeout=1"
            })
    void rejectsInvalidParameters(String query) {
        SERVER.get("/v1/kv?" + query).problem(400, "malformed-parameter");
    }

    @Test
    void aListThatWouldHaveGapsIsRefused() {
        SERVER.backend.listable = false;
        RawHttpResponse response =
                SERVER.get("/v1/kv").problem(503, "unavailable").has("retry-after", "1");
        assertEquals(
                "Partition 3 has no leader at the moment. Retry in a moment. If this persists, check"
                        + " /v1/cluster for workers that are down.",
                response.json().getString("detail"));
    }

    @Test
    void listsTheKeysOfOneWorker() {
        store(1);
        assertEquals("w1", SERVER.get("/keys").is(200).json().getString("node_id"));
        JsonObject other = SERVER.get("/keys?worker=w4").is(200).json();
        assertEquals("w4", other.getString("node_id"));
        assertEquals(0, other.getJsonArray("keys").size());
        SERVER.get("/keys?worker=w3").problem(503, "unavailable");
        SERVER.get("/keys?worker=w9").problem(404, "no-such-worker");
        SERVER.get("/api/kv/worker/w9").problem(404, "no-such-worker");
        SERVER.get("/api/kv/worker/%FF").problem(404, "no-such-worker");
    }
}
