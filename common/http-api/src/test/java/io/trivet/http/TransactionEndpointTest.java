package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.http.InMemoryWorkers.Behavior;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code POST /v1/txn}. The JSON in these tests has single quotes for readability. */
class TransactionEndpointTest {
    private static final HttpTestServer SERVER = new HttpTestServer();
    private static final String COUNT = "{'op':'increment','key':'n'}";
    private static final String GET_A = "{'op':'get','key':'a'}";
    private static final String GET_B = "{'op':'get','key':'b'}";

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
    }

    private static String body(String conditions, String operations) {
        return ("{'conditions':[" + conditions + "],'operations':[" + operations + "]}").replace('\'', '"');
    }

    private static RawHttpResponse send(String conditions, String operations, String... headers) {
        return SERVER.call("POST", "/v1/txn", body(conditions, operations), headers);
    }

    private static String put(String key, String text) {
        return "{'op':'put','key':'" + key + "','value':{'text':'" + text + "'}}";
    }

    private static String repeat(int count, String template) {
        return IntStream.range(0, count).mapToObj(template::formatted).collect(Collectors.joining(","));
    }

    private static JsonObject result(RawHttpResponse response, int index) {
        return response.json().getJsonArray("results").getJsonObject(index);
    }

    private static void assertDetail(String expected, RawHttpResponse response) {
        assertTrue(response.json().getString("detail").contains(expected), response::text);
    }

    private static long count(String outcome) {
        return SERVER.metric("transactions" + List.of("outcome", outcome));
    }

    @Test
    void eachOperationHasItsResultAndGetsSeeTheOldState() {
        String etag = SERVER.put("/v1/kv/a", "old").etag();
        SERVER.put("/v1/kv/gone", "1");

        RawHttpResponse response = send("", """
                {'op':'put','key':'a','value':{'text':'new'},'type':'text/html','ttl':'1h'}, {'op':'get','key':'a'},
                {'op':'increment','key':'n','by':5}, {'op':'delete','key':'gone'}, {'op':'delete','key':'b'},
                {'op':'get','key':'b'}""").is(200);

        assertEquals(false, response.json().getBoolean("replayed"));
        assertEquals(
                List.of(200, 200, 201, 204, 404, 404),
                IntStream.range(0, 6)
                        .mapToObj(i -> result(response, i).getInteger("status"))
                        .toList());
        assertEquals(JsonObject.of("text", "old"), result(response, 1).getJsonObject("value"));
        assertEquals(etag, result(response, 1).getString("etag"));
        assertEquals(5, result(response, 2).getInteger("counter"));
        assertEquals(JsonObject.of("key", "b", "status", 404), result(response, 4));
        RawHttpResponse stored = SERVER.get("/v1/kv/a").hasBody("new").has("content-type", "text/html");
        assertEquals(stored.etag(), result(response, 0).getString("etag"));
        assertTrue(stored.header("trivet-expires-at").isPresent());
        SERVER.get("/v1/kv/gone").is(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'key':'a','version':1         | 'key':'a','version':2         | the key 'a' is not at version 2
            'key':'b','version':0         | 'key':'a','version':0         | the key 'a' exists
            'key':'a','if_match':'*'      | 'key':'b','if_match':'*'      | the key 'b' does not exist
            'key':'b','if_none_match':'*' | 'key':'a','if_none_match':'*' | the key 'a' exists
            'key':'a','if_match':ETAG     | 'key':'b','if_match':ETAG     | the key 'b' has another ETag
            'key':'b','if_none_match':ETAG | 'key':'a','if_none_match':ETAG | the key 'a' has an ETag
            """)
    void aFailedConditionIsNamedAndChangesNothing(String holds, String fails, String detail) {
        String etag = JsonArray.of(SERVER.put("/v1/kv/a", "1").etag()).encode().replaceAll("[\\[\\]]", "");
        long declinedBefore = count("declined");

        RawHttpResponse response = send(("{" + holds + "},{" + fails + "}").replace("ETAG", etag), COUNT + "," + GET_A)
                .problem(412, "precondition-failed");

        assertEquals(1, response.json().getInteger("failed_condition"));
        assertDetail(detail, response);
        assertEquals(JsonObject.of("key", "n"), result(response, 0));
        assertEquals(JsonObject.of("text", "1"), result(response, 1).getJsonObject("value"));
        assertEquals(declinedBefore + 1, count("declined"));
        SERVER.get("/v1/kv/n").is(404);
        send(("{" + holds + "}").replace("ETAG", etag), COUNT).is(200);
    }

    @Test
    void aLockConditionHoldsOnlyWhileTheLeaseDoes() {
        String lease = SERVER.post("/v1/locks/job").json().getString("lease_id");
        String held = "{'lock':'job','lease':'" + lease + "'}";

        send(held, COUNT).is(200);
        send(held.replace(lease, UUID.randomUUID().toString()), COUNT).is(412);
        send(held.replace("}", ",'prefix':'other/'}"), COUNT).is(412);
        SERVER.delete("/v1/locks/job?lease_id=" + lease).is(204);
        assertDetail(
                "does not hold the lock in the key 'locks/job'",
                send(held, COUNT).is(412));
        SERVER.get("/v1/kv/n").hasBody("1");
    }

    /** Returns a condition on a grant that has ended. A delayed request has then acquired the lock again. */
    private static String conditionOnLostGrant() {
        String lease = UUID.randomUUID().toString();
        long lost = SERVER.call("POST", "/v1/locks/job", "", "Idempotency-Key: " + lease)
                .json()
                .getLong("fencing_number");
        String held = "{'lock':'job','lease':'" + lease + "','fencing_number':" + lost + "}";
        send(held, COUNT).is(200);
        SERVER.delete("/v1/locks/job?lease_id=" + lease).is(204);
        SERVER.call("POST", "/v1/locks/job", "", "Idempotency-Key: " + lease).is(200);
        return held;
    }

    @Test
    void aHolderThatHasLostItsLockGainsNothingFromADelayedAcquisition() {
        assertDetail(
                "with the fencing number", send(conditionOnLostGrant(), COUNT).is(412));
        SERVER.get("/v1/kv/n").hasBody("1");
    }

    private static String storeLargeValues(int count) {
        IntStream.range(0, count)
                .forEach(
                        i -> SERVER.put("/v1/kv/large" + i, "v".repeat(1 << 20)).is(201));
        return repeat(count, "{'op':'delete','key':'large%d'}");
    }

    @Test
    void aTransactionMayClaimEightLargeValues() {
        send("", COUNT.replace("'n'", "'a'") + "," + storeLargeValues(8)).is(200);

        SERVER.get("/v1/kv/a").hasBody("1");
        SERVER.get("/v1/kv/large7").is(404);
    }

    @Test
    void aTransactionOnMoreLargeValuesChangesNothing() {
        assertDetail(
                "present values", send("", COUNT + "," + storeLargeValues(9)).is(413));

        SERVER.get("/v1/kv/n").is(404);
        SERVER.get("/v1/kv/large0").is(200);
    }

    @Test
    void aRetryMayOmitTheFencingNumber() {
        JsonObject lease = SERVER.post("/v1/locks/job").json();
        String held = "{'lock':'job','lease':'" + lease.getString("lease_id") + "'}";
        String id = send(held.replace("}", ",'fencing_number':" + lease.getLong("fencing_number") + "}"), COUNT)
                .is(200)
                .header("trivet-operation")
                .orElseThrow();
        assertTrue(send(held, COUNT, "Idempotency-Key: " + id).is(200).json().getBoolean("replayed"));
    }

    @ParameterizedTest
    @CsvSource({"text, not-a-number", "9, limit-exceeded"})
    void aFailedIncrementIsNamedAndChangesNothing(String value, String problem) {
        SERVER.put("/v1/kv/n", value);
        RawHttpResponse response = send("", put("a", "1") + ",{'op':'increment','key':'n','max':9}");
        assertEquals(1, response.problem(409, problem).json().getInteger("failed_operation"));
        SERVER.get("/v1/kv/a").is(404);
    }

    @Test
    void aRetryGetsTheFirstOutcome() {
        long committedBefore = count("committed");
        long replayedBefore = count("replayed");
        String operations = COUNT + "," + GET_A;
        String id = send("", operations).is(200).operation();
        String retry = "Idempotency-Key: " + id;

        RawHttpResponse replay = send("", operations, retry).is(200).has("trivet-operation", id);

        assertEquals(true, replay.json().getBoolean("replayed"));
        assertEquals(1, result(replay, 0).getInteger("counter"));
        assertEquals(JsonObject.of("key", "a"), result(replay, 1));
        assertEquals(List.of(committedBefore + 1, replayedBefore + 1), List.of(count("committed"), count("replayed")));
        send("", COUNT + "," + GET_B, retry).problem(422, "idempotency-key-reused");
        send("{'key':'a','version':0}", operations, retry).problem(422, "idempotency-key-reused");
        SERVER.get("/v1/kv/n").hasBody("1");
    }

    @Test
    void onlyWritesNeedAValidIdempotencyKey() {
        send("", GET_A, "Idempotency-Key: x").is(200);
        send("", COUNT, "Idempotency-Key: x").problem(400, "malformed-idempotency-key");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'key':'a'}                            | exactly one of
            {'key':'a','version':1,'if_match':'*'} | exactly one of
            {'version':1}                          | 'key' or 'lock' is required
            {'key':'a','version':-1}               | current version
            {'key':'a','version':9223372036854775807} | current version
            {'key':'a','if_match':'unquoted'}      | 'if_match' must be * or an ETag
            {'key':'a','value':1}                  | Unknown field 'value'
            {'lock':'job'}                         | needs the lock's name
            {'lock':'','lease':'LEASE'}            | needs the lock's name
            {'lock':'job','lease':'1'}             | 'lease' must be
            {'lock':'job','lease':'LEASE','fencing_number':0} | 'fencing_number' must be
            {'key':'a','version':1,'fencing_number':1} | accepts only
            {'lock':'job','lease':'LEASE','version':1} | accepts only
            {'lock':'job','lease':'LEASE','prefix':'x'} | must end with a slash
            null                                   | must be a JSON object
            """)
    void aMalformedConditionIsExplained(String condition, String detail) {
        RawHttpResponse response = send(
                        condition.replace("LEASE", UUID.randomUUID().toString()), COUNT)
                .is(400);
        assertDetail("conditions[0]: ", response);
        assertDetail(detail, response);
    }

    @Test
    void anUnfinishedBodyIsExplainedWithoutInternalsOfTheParser() {
        RawHttpResponse response =
                SERVER.call("POST", "/v1/txn", "{\"operations\": [").is(400);
        assertDetail("expected close marker for Array (line 1", response);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'op':'delete','key':'n'}                | may write the key 'n' only once
            {'op':'get','key':'a'}                   | may get the key 'a' only once
            {'op':'touch','key':'b','ttl':'1h'}      | get, put, delete, increment or revert
            {'op':'delete','key':'b','if_match':'*'} | Unknown field 'if_match'
            {'op':'delete','key':'b','version':1}    | Unknown field 'version'
            {'op':'put','key':'b'}                   | needs a 'value'
            """)
    void aMalformedOperationIsExplainedAndNothingIsSent(String operation, String detail) {
        RawHttpResponse response =
                send("", COUNT + "," + GET_A + "," + operation).problem(400, "malformed-content");
        assertDetail("operations[2]: ", response);
        assertDetail(detail, response);
        assertTrue(SERVER.workers.states.isEmpty());
    }

    @Test
    void theNumberOfKeysAndConditionsIsLimited() {
        String conditions = repeat(500, "{'key':'k%d','version':0}");
        String operations = repeat(500, "{'op':'get','key':'k%1$d'},{'op':'increment','key':'k%1$d'}");
        send("", "").problem(400, "malformed-content");
        assertDetail("500 different keys", send(conditions, COUNT).problem(413, "content-too-large"));
        assertDetail(
                "500 conditions",
                send(conditions + ",{'key':'k0','version':0}", "").is(413));
        send(conditions, operations).is(200);
    }

    @Test
    void theValuesOfPutsAndOfGetsAreLimitedSeparately() {
        String half = "x".repeat(1 << 19);
        send("", put("a", half) + "," + put("b", half + "x")).problem(413, "content-too-large");
        send("", put("a", half) + "," + put("b", half)).is(200);
        for (String operations : List.of(GET_A + "," + GET_B, GET_A + "," + GET_B + "," + put("c", half))) {
            assertEquals(
                    JsonObject.of("text", half),
                    result(send("", operations).is(200), 1).getJsonObject("value"));
        }

        SERVER.put("/v1/kv/b", half + "x").is(200);
        send("", GET_A + "," + GET_B).problem(413, "content-too-large");
        send("", GET_A + "," + GET_B + "," + COUNT).problem(413, "content-too-large");
        SERVER.get("/v1/kv/n").is(404);
        awaitThat(() -> SERVER.used(LimitName.HTTP_REQUEST_MEMORY) == 0);
    }

    @Test
    void smallTransactionsWithGetsReserveLittleMemory() {
        SERVER.workers.silentAbout = Optional.of(Bytes.utf8("a"));
        List<RawHttpClient> clients = IntStream.range(0, 64)
                .mapToObj(i -> body("", i % 2 == 0 ? GET_A : GET_A + "," + put("k" + i, "1")))
                .map(body -> SERVER.connect()
                        .send(HttpTestServer.request(
                                "POST", "/v1/txn?timeout=30s", body.getBytes(StandardCharsets.UTF_8))))
                .toList();
        awaitThat(() -> SERVER.running() + SERVER.metric("http.requests.waiting") == 64);
        assertTrue(SERVER.used(LimitName.HTTP_REQUEST_MEMORY) < 1 << 20);

        SERVER.workers.silentAbout = Optional.empty();
        for (RawHttpClient client : clients) {
            client.read().is(200);
            client.close();
        }
    }

    @Test
    void aTransactionThatReachesNoWorkerIsNotDone() {
        long notDoneBefore = count("not_done");
        SERVER.workers.behavior = Behavior.UNREACHABLE;
        SERVER.call("POST", "/v1/txn?timeout=100ms", body("", COUNT)).problem(503, "unavailable");
        assertEquals(notDoneBefore + 1, count("not_done"));
        SERVER.workers.behavior = Behavior.SILENT;
        SERVER.call("POST", "/v1/txn?timeout=100ms", body("", GET_A)).problem(503, "unavailable");
    }

    @Test
    void anUnknownOutcomeNamesTheIdThatResolvesIt() {
        long unknownBefore = count("unknown");
        SERVER.workers.behavior = Behavior.COMMIT_SILENTLY;
        String id = SERVER.call("POST", "/v1/txn?timeout=1s", body("", COUNT))
                .problem(504, "outcome-unknown")
                .operation();
        assertEquals(unknownBefore + 1, count("unknown"));

        SERVER.workers.behavior = Behavior.HEALTHY;
        assertEquals(
                true, send("", COUNT, "Idempotency-Key: " + id).is(200).json().getBoolean("replayed"));
        SERVER.get("/v1/kv/n").hasBody("1");
    }

    @Test
    void aPlainTransactionTakesTheFastPath() {
        long before = SERVER.metric("http.fast");
        send("", COUNT).is(200);
        assertEquals(before + 1, SERVER.metric("http.fast"));
    }
}
