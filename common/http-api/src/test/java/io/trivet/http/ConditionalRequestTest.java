package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests If-Match and If-None-Match. In the tables, NOW is the key's current ETag and OLD its previous one. */
class ConditionalRequestTest {
    private static final HttpTestServer SERVER = new HttpTestServer();
    private String old;
    private String now;

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void storeTwice() {
        SERVER.reset();
        old = SERVER.put("/v1/kv/there", "1").etag();
        now = SERVER.put("/v1/kv/there", "2").etag();
    }

    private String[] fields(String text) {
        String fields = text.replace("NOW", now).replace("OLD", old);
        return fields.isEmpty() ? new String[0] : fields.split(" & ");
    }

    /**
     * The columns give the status of PUT, POST (increment) and DELETE: first for an existing key, then for a missing
     * key.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "''; 200; 200; 204; 201; 201; 404",
                "If-Match: NOW; 200; 200; 204; 412; 412; 412",
                "If-Match: OLD; 412; 412; 412; 412; 412; 412",
                "If-Match: OLD, NOW; 200; 200; 204; 412; 412; 412",
                "If-Match: OLD & If-Match: NOW; 200; 200; 204; 412; 412; 412",
                "If-Match: , OLD ,, NOW,; 200; 200; 204; 412; 412; 412",
                "If-Match: *; 200; 200; 204; 412; 412; 412",
                "If-Match: W/NOW; 400; 400; 400; 400; 400; 400",
                "If-Match: W/NOW, OLD; 412; 412; 412; 412; 412; 412",
                "If-Match: \"of-another-server\"; 412; 412; 412; 412; 412; 412",
                "If-Match: \"a,b\", NOW; 200; 200; 204; 412; 412; 412",
                "If-None-Match: *; 412; 412; 412; 201; 201; 404",
                "If-None-Match: NOW; 412; 412; 412; 201; 201; 404",
                "If-None-Match: W/NOW; 412; 412; 412; 201; 201; 404",
                "If-None-Match: OLD; 200; 200; 204; 201; 201; 404",
                "If-Match: NOW & If-None-Match: NOW; 412; 412; 412; 412; 412; 412",
                "If-Match: NOW & If-None-Match: OLD; 200; 200; 204; 412; 412; 412",
                "If-Match: NOW & If-Unmodified-Since: Sat, 01 Jan 2000 00:00:00 GMT; 200; 200; 204; 412; 412; 412",
            })
    void appliesToWrites(String fields, int put, int post, int delete, int putNew, int postNew, int deleteNew) {
        for (String key : new String[] {"there", "absent"}) {
            String path = "/v1/kv/" + key;
            boolean there = key.equals("there");
            SERVER.put(path, "3", fields(fields)).is(there ? put : putNew);
            again();
            SERVER.post(path + "?increment=1", fields(fields)).is(there ? post : postNew);
            again();
            SERVER.delete(path, fields(fields)).is(there ? delete : deleteNew);
            again();
        }
    }

    private void again() {
        SERVER.workers.states.clear();
        storeTwice();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "''; 200",
                "If-None-Match: NOW; 304",
                "If-None-Match: W/NOW; 304",
                "If-None-Match: OLD, NOW; 304",
                "If-None-Match: *; 304",
                "If-None-Match: OLD; 200",
                "If-Match: NOW; 200",
                "If-Match: OLD; 412",
                "If-Match: W/NOW, OLD; 412",
                "If-Match: OLD & If-None-Match: NOW; 412",
                "If-Match: NOW & If-None-Match: NOW; 304",
                "If-Modified-Since: Sat, 01 Jan 2050 00:00:00 GMT; 200",
            })
    void appliesToReads(String fields, int status) {
        RawHttpResponse response = SERVER.get("/v1/kv/there", fields(fields)).is(status);
        assertEquals(now, response.etag());
        assertEquals(status, SERVER.head("/v1/kv/there", fields(fields)).status());
        SERVER.get("/v1/kv/absent", fields(fields)).is(404);
    }

    @Test
    void failedReadIncludesMetadata() {
        RawHttpResponse response =
                SERVER.get("/v1/kv/there", "If-Match: " + old).problem(412, "precondition-failed");
        response.has("trivet-version", "2").has("trivet-consistency", "linearizable");
        assertFalse(response.header("trivet-operation").isEmpty());
        assertFalse(response.header("trivet-replica").isEmpty());
    }

    @Test
    void notModifiedIncludesMetadata() {
        RawHttpResponse response =
                SERVER.get("/v1/kv/there", "If-None-Match: " + now).is(304);
        response.has("cache-control", "no-cache")
                .has("trivet-version", "2")
                .hasBody("")
                .hasNo("content-type");
        assertFalse(response.header("date").isEmpty());
    }

    @Test
    void failedWriteReturnsTheCurrentEtag() {
        SERVER.put("/v1/kv/there", "3", "If-Match: " + old)
                .problem(412, "precondition-failed")
                .has("etag", now)
                .has("trivet-version", "2");
        RawHttpResponse absent = SERVER.put("/v1/kv/absent", "3", "If-Match: *").problem(412, "precondition-failed");
        absent.hasNo("etag");
        assertEquals(0, absent.json().getInteger("version"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "If-Match: abc",
                "If-Match: ",
                "If-Match: \"abc",
                "If-Match: \"a\" \"b\"",
                "If-Match: *, \"a\"",
                "If-Match: w/\"a\"",
                "If-Match: \"a b\"",
                "If-None-Match: 'a'",
            })
    void rejectsMalformedTagLists(String field) {
        SERVER.put("/v1/kv/there", "3", field).problem(400, "malformed-header");
        SERVER.get("/v1/kv/there", field).problem(400, "malformed-header");
        SERVER.get("/v1/kv/there").hasBody("2");
    }

    @Test
    void explainsAWeakEtagInReadsTransactionsAndBatches() {
        SERVER.get("/v1/kv/there", "If-Match: W/" + now).problem(400, "unsupported-condition");
        SERVER.call("POST", "/v1/txn", """
                {"conditions": [{"key": "there", "if_match": "W/\\"a\\""}]}
                """).problem(400, "unsupported-condition");
        SERVER.call("POST", "/v1/batch", """
                {"operations": [{"op": "delete", "key": "there", "if_match": "W/\\"a\\""}]}
                """).problem(400, "unsupported-condition");
    }

    @Test
    void acceptsAtMostAHundredTags() {
        SERVER.put("/v1/kv/there", "3", "If-Match: " + "\"a\",".repeat(101)).problem(400, "malformed-header");
        SERVER.put("/v1/kv/there", "3", "If-Match: " + "\"a\",".repeat(99) + now)
                .is(200);
    }

    @Test
    void touchingObeysConditionsAndKeepsTheEtag() {
        SERVER.post("/v1/kv/there?touch&ttl=1h", "If-Match: " + old).is(412);
        SERVER.post("/v1/kv/there?touch&ttl=1h", "If-Match: " + now)
                .is(200)
                .has("etag", now)
                .has("trivet-version", "3");
    }
}
