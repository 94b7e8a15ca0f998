package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the commands for linked sites against fixed responses. */
final class CliSitesTest {
    private static final String APPLY = "PUT /v1/sites/plan";
    private static final String LEAVE = "DELETE /v1/sites/plan";
    private static final String STATUS = "GET /v1/sites";
    private static final String WAITING = """
            {"state": "waiting", "reason": "The site us has no plan.", "site": "eu", "links": []}""";
    private static final String ACTIVE = """
            {"state": "active", "site": "eu",
             "plan": {"version": 2, "sites": ["ap", "eu", "us"], "prefixes": {"a/": {}, "locks/": {"home": "eu"}}},
             "links": [{"site": "ap", "state": "down", "lag_ms": 90500, "error": "refused"},
                       {"site": "us", "state": "up", "lag_ms": 130}]}""";
    private static final String VERSIONS = """
            {"etag": "e", "clock": {"eu.1": 3, "us.1": 1}, "versions": [
             {"site": "eu.1", "count": 3, "modified_at": "2026-01-01T00:00:02Z", "type": "text/plain",
              "value": {"text": "red"}},
             {"site": "us.1", "count": 1, "modified_at": "2026-01-01T00:00:01Z", "type": "image/png",
              "expires_at": "2026-02-01T00:00:00Z", "value": {"base64": "//4="}}]}""";

    private final Map<String, String> answers =
            new ConcurrentHashMap<>(Map.of(STATUS, ACTIVE, APPLY, WAITING, LEAVE, "{}"));
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server = CliRun.RUNTIME
            .vertx()
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .await();

    @AfterEach
    void stop() {
        server.close().await();
    }

    private void answer(HttpServerRequest request) {
        requests.add(request.method() + " " + request.uri());
        String body = answers.get(request.method() + " " + request.path());
        request.response()
                .setStatusCode(body == null ? 403 : 200)
                .putHeader("ETag", "e")
                .putHeader("Trivet-Version", "1")
                .putHeader("Trivet-Replica", "w1")
                .putHeader("Trivet-Conflicts", "1")
                .end(body == null ? "" : body);
    }

    /** The URL stands before the command, from where it must reach a subcommand too. */
    private CliRun run(String terminals, String input, String line) {
        String options = "--timeout 30s --url http://127.0.0.1:" + server.actualPort() + " ";
        return CliRun.of("http://127.0.0.1:1", terminals, input.getBytes(StandardCharsets.UTF_8), options + line);
    }

    private CliRun run(String line) {
        return run("", "{}", line);
    }

    @Test
    void showsThePlanAndTheLinks() {
        assertEquals("""
                Site   eu
                State  ACTIVE
                Plan   version 2, with the sites ap, eu, us

                PREFIX  HOME
                a/      -
                locks/  eu

                FROM  STATE  LAG    ERROR
                ap    DOWN   1m30s  refused
                us    UP     130ms  -
                """, run("sites").out());
        answers.put(STATUS, WAITING);
        assertTrue(run("sites").out().contains("The site us has no plan."));
        assertEquals(new JsonObject(WAITING), run("sites -o json").json());
    }

    @Test
    void statusSumsUpTheLinksIfTheUserMaySeeThem() {
        answers.put("GET /v1/cluster", """
                {"nodes": [], "progress": {"unavailable": 0, "under_replicated": 0}}""");
        answers.put("GET /v1/whoami", "{\"users\": [{\"role\": \"client\"}]}");
        assertFalse(run("status").exits(0).out().contains("Sites"));
        assertFalse(requests.contains(STATUS));
        answers.put("GET /v1/whoami", "{\"users\": [{\"role\": \"viewer\"}]}");
        assertTrue(run("status").out().endsWith("Sites       plan ACTIVE; ap DOWN, lag 1m30s; us UP, lag 130ms\n"));
        answers.remove(STATUS);
        assertFalse(run("status").exits(0).out().contains("Sites"));
    }

    @Test
    void waitsForThePlan() {
        assertEquals(
                new JsonObject(ACTIVE),
                run("sites apply - --site eu --keep-keys -o json").json());
        assertTrue(requests.contains(APPLY + "?site=eu&keep_keys=true"), requests::toString);
    }

    @Test
    void aStoredPlanIsNeverAFailure() {
        assertTrue(run("sites apply - --wait 0").exits(0).err().contains("The site us has no plan."));
        answers.remove(STATUS);
        assertTrue(run("sites apply - --wait 100ms").exits(0).err().contains("at each of its sites"));
    }

    @Test
    void rejectsAPlanThatIsNotAJsonObject() {
        List.of("", "{", "[]").forEach(plan -> run("", plan, "sites apply -").exits(2));
    }

    @Test
    void leavesOnlyAfterAConfirmation() {
        assertTrue(run("sites leave").exits(5).err().contains("--yes"));
        run("sites leave --confirm us").exits(5);
        run("02", "no\n", "sites leave").exits(5);
        assertFalse(requests.contains(LEAVE));
        run("02", "leave\n", "sites leave").exits(0);
        assertTrue(requests.remove(LEAVE));
        run("sites leave --confirm eu").exits(0);
        assertTrue(requests.remove(LEAVE));
    }

    @Test
    void aSearchForConflictsSaysIfTheClusterIsNotLinked() {
        answers.put("GET /v1/kv", "{\"keys\": []}");
        answers.put("GET /v1/whoami", "{\"users\": [{\"role\": \"viewer\"}]}");
        assertEquals("", run("list --conflicts").exits(0).err());
        answers.put(STATUS, "{\"state\": \"none\"}");
        assertTrue(run("list --conflicts").exits(0).err().contains("is not linked"));
        assertEquals("", run("list").exits(0).err());
    }

    @Test
    void showsAConflict() {
        answers.put("GET /v1/kv/a", "red");
        assertEquals("red", run("get a").out());
        assertTrue(run("get a").err().contains("--versions"));
        assertEquals(1, run("get a -o json").json().getInteger("conflicts"));
        answers.put("GET /v1/kv/a", VERSIONS);
        assertEquals(
                "eu.1\t2026-01-01T00:00:02Z\tred\nus.1\t2026-01-01T00:00:01Z\t(2 bytes of binary data)\n",
                run("get a --versions").out());
        assertEquals(
                new JsonObject(VERSIONS).put("key", "a"),
                run("get a --versions -o json").json());
    }
}
