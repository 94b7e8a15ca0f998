package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.backup.BackupResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.link.LinkCodec;
import io.trivet.core.link.PullCursor;
import io.trivet.core.link.PullResponder;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks what a single site accepts and refuses. Tests with real clusters cover the links. */
class SiteEndpointsTest {
    private static final HttpTestServer SERVER = new HttpTestServer();
    private static final String SITES = "'sites':{'eu':['https://eu:8000'],'us':['https://us:8000']}";

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
    }

    private static RawHttpResponse apply(String query, String fields) {
        return SERVER.put("/v1/sites/plan" + query, "{" + fields.replace('\'', '"') + "}");
    }

    private static void assertSays(String text, RawHttpResponse response) {
        assertTrue(response.text().contains(text), response.text());
    }

    @Test
    void aWrongPlanChangesNothing() {
        assertSays("needs the fields", apply("?site=eu", SITES).is(400));
        assertSays(
                "needs URLs",
                apply("?site=eu", "'sites':{'eu':['https://me:secret@eu']},'prefixes':{}")
                        .is(400));
        assertSays(
                "Unknown field",
                apply("?site=eu", SITES + ",'prefixes':{'a':{'hom':'eu'}}").is(400));
        assertSays("--site", apply("", SITES + ",'prefixes':{}").is(409));
        assertSays(
                "has no site 'asia'",
                apply("?site=asia", SITES + ",'prefixes':{}").is(409));
        assertSays(
                "is not a site",
                apply("?site=eu", SITES + ",'prefixes':{'a':{'home':'asia'}}").is(409));
        assertSays("none", SERVER.delete("/v1/sites/plan").is(200));
        assertEquals(Map.of(), SERVER.workers.states);
    }

    @Test
    void existingKeysAreSharedOnlyOnRequest() {
        SERVER.put("/v1/kv/small", "1").is(201);
        SERVER.put("/v1/kv/large", "1".repeat(SharedKeyRules.MAX_BYTES_WITHOUT_HOME + 1))
                .is(201);
        String keep = "?site=eu&keep_keys=true";

        assertSays(
                "--keep-keys", apply("?site=eu", SITES + ",'prefixes':{'s':{}}").is(409));
        assertSays(
                "whose home is us",
                apply(keep, SITES + ",'prefixes':{'s':{'home':'us'}}").is(409));
        assertSays("256 KiB", apply(keep, SITES + ",'prefixes':{'l':{}}").is(409));
        String plan = SITES + ",'prefixes':{'s':{},'l':{'home':'eu'}}";
        assertSays("waiting", apply(keep, plan).is(200));
        assertSays("waiting", apply("", plan).is(200));
    }

    @Test
    void aRestoredSiteOffersAVersionAboveThatOfItsBackup() {
        SERVER.backups = (request, timeout) -> Future.succeededFuture(BackupResponse.of(BackupResponse.Status.DONE));
        SERVER.post("/v1/restore?plan_version=7001").is(400);
        SERVER.post("/v1/restore?plan_version=5").is(200);
        SERVER.post("/v1/restore").is(200);
        assertSays("none", SERVER.get("/v1/sites").is(200));
        apply("?site=eu", SITES + ",'prefixes':{'a':{'home':'eu'}}").is(200);
        byte[] offer = SERVER.get("/v1/sites/offer?format=1").is(200).body();
        assertEquals(25, SiteOffer.decode(Bytes.of(offer)).plan().version());
    }

    @Test
    void aSiteOfALaterReleaseLearnsWhichFormatsWork() {
        SERVER.get("/v1/sites/offer?format=1").is(200);
        SERVER.get("/v1/sites/offer").is(400);
        for (RawHttpResponse refusal : List.of(
                SERVER.get("/v1/sites/offer?format=2"), SERVER.call("POST", "/v1/sites/pull?format=2", "any"))) {
            assertSays("\"urn:trivet:problem:unknown-link-format\"", refusal.is(409));
            assertSays("\"formats\":[1]", refusal);
        }
    }

    @Test
    void refusesAPullWithFarMoreCursorsThanPartitions() {
        SiteId site = new SiteId("us", 1);
        PullResponder.Request pull =
                new PullResponder.Request(1, 0, site, "other", site, Collections.nCopies(50_000, PullCursor.START));
        byte[] body = SiteCodec.encode(pull, LinkCodec.PULL).array();

        try (RawHttpClient client = SERVER.connect()) {
            client.send(HttpTestServer.request("POST", "/v1/sites/pull?format=1", body))
                    .read()
                    .is(400);
        }
    }

    @Test
    void aSessionIsNeverIgnored() {
        SERVER.put("/v1/kv/a", "1", "Trivet-Session: new").is(201).hasNo("trivet-session");
        assertSays(
                "site-behind",
                SERVER.get("/v1/kv/a", "Trivet-Session: eu.1:4, us.1:2").is(503));
        SERVER.get("/v1/kv/a", "Trivet-Session: eu:4").is(400);
        SERVER.get("/v1/kv/a?consistency=local", "Trivet-Session: new").is(400);
        SERVER.get("/v1/kv", "Trivet-Session: new").is(400);
    }

    @Test
    void anOrdinaryKeyHasOneVersion() {
        SERVER.put("/v1/kv/a", "1").is(201);
        assertSays(
                "[{\"site\":\"local\",\"count\":1,",
                SERVER.get("/v1/kv/a?versions").is(200).hasNo("trivet-conflicts"));
    }
}
