package io.trivet.http;

import static io.trivet.fixture.Waits.await;
import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.UserDirectory;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.core.watch.PrefixSet;
import io.trivet.core.watch.WatchFilter;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the ETag of a snapshot, and the rules for waiting in {@code docs/internals/rules.md}. */
class SnapshotWaitTest {
    private static final String FOLDER = "/v1/kv?prefix=own-f/&consistency=snapshot&values=true";
    private static final String KEY = "/v1/kv/own-f/a";
    private static final String OPERATOR = SampleUsers.as(SampleUsers.OPERATOR);

    private volatile UserDirectory users = SampleUsers.directory(SampleUsers.ALL);

    /** Admits one request at a time, which shows that waiting requests take no slot. */
    private final HttpTestServer server = new HttpTestServer(
            TestSettings.with(new Capacity(1, 64 << 20, 100)),
            TestSettings.WATCH,
            new Authenticator(Optional.empty(), Optional.of(() -> users), Optional.empty(), () -> 0));

    @AfterEach
    void close() {
        server.close();
    }

    private String etag(String target) {
        return server.get(target, OPERATOR).is(200).etag();
    }

    private void put(String target) {
        server.put(target, "v", OPERATOR);
    }

    /** The wait outlasts the client's patience, so its end cannot hide a missed change. */
    private RawHttpClient ask(String target, String etag, String user) {
        return server.connect()
                .send(HttpTestServer.request("GET", target + "&wait=30s", new byte[0], "If-None-Match: " + etag, user));
    }

    /** Returns when the request waits, and its watch is ready. Only an event can then cause a read. */
    private RawHttpClient block(String target, String user) {
        RawHttpClient client = ask(target, etag(target), user);
        awaitThat(() -> server.hub().watchers() == 1);
        Promise<Void> ready = Promise.promise();
        server.run(() -> server.hub()
                .watch(new WatchFilter(Bytes.utf8("none"), false, false), Optional.empty(), any -> ready.tryComplete())
                .ifPresent(later -> ready.future().onSuccess(done -> later.cancel())));
        await(ready.future());
        etag(target + "&wait=1s");
        return client;
    }

    private static RawHttpResponse answer(RawHttpClient client) {
        try (client) {
            return client.read();
        }
    }

    /** Lets the next read find its keys, but delays its result until the promise completes. */
    private Promise<Void> delayNextRead(Runnable cause) {
        Promise<Void> resumed = Promise.promise();
        Promise<Void> started = Promise.promise();
        server.backend.gate = () -> started.tryComplete() ? resumed.future() : Future.succeededFuture();
        cause.run();
        await(started.future());
        return resumed;
    }

    /** Returns once the server has seen the request, because it serves its connections in the order of their bytes. */
    private RawHttpClient arrive(String etag) {
        RawHttpClient client = ask(FOLDER, etag, OPERATOR);
        answer(server.connect().send(HttpTestServer.request("GET", KEY, new byte[0], OPERATOR)));
        server.get(KEY, OPERATOR);
        return client;
    }

    @Test
    void theEtagChangesWithWritesAndDeletionsButNotWithTouches() {
        String empty = etag(FOLDER);
        put(KEY);
        String first = etag(FOLDER);
        put("/v1/kv/own-g");
        server.post(KEY + "?touch&ttl=1h", OPERATOR).is(200);
        server.get(FOLDER, OPERATOR, "If-None-Match: \"x\", W/" + first).is(304).has("etag", first);
        put(KEY);
        server.get(FOLDER, OPERATOR, "If-None-Match: " + first).is(200);
        server.delete(KEY, OPERATOR).is(204);
        assertEquals(empty, etag(FOLDER));
        server.get("/v1/kv?prefix=own-f/", OPERATOR, "If-None-Match: *").is(200).hasNo("etag");
    }

    @Test
    void theEtagCoversOnlyTheNamesOfFolders() {
        String target = FOLDER + "&delimiter=/";
        put(KEY + "/1");
        String first = etag(target);
        put(KEY + "/2");
        assertEquals(first, etag(target));
        server.delete("/v1/kv?prefix=own-f/", OPERATOR).is(200);
        put("/v1/kv/own-f/b/1");
        assertNotEquals(first, etag(target));
    }

    @Test
    void theEtagChangesWithTheHoldersOfALockButNotWithRenewals() {
        String lock = "/v1/locks/l?prefix=own-f/";
        String lease = lock + "&lease_id=" + server.post(lock, OPERATOR).json().getString("lease_id");
        String held = etag(FOLDER);
        server.put(lease, "", OPERATOR).is(200);
        assertEquals(held, etag(FOLDER));
        server.delete(lease, OPERATOR).is(204);
        server.post(lock, OPERATOR).is(200);
        assertNotEquals(held, etag(FOLDER));
    }

    @Test
    void aChangeEndsTheWait() {
        RawHttpClient waiting = block(FOLDER, OPERATOR);
        put(KEY);
        RawHttpResponse plain = server.get(FOLDER, OPERATOR);
        answer(waiting).is(200).has("etag", plain.etag()).hasBody(plain.text());
        awaitThat(() -> server.backend.answered.contains("GET /v1/kv?wait 200"));
    }

    @Test
    void anUnchangedFolderGives304AtTheEndOfTheWait() {
        String etag = etag(FOLDER + "&wait=30s");
        long start = System.nanoTime();
        server.get(FOLDER + "&wait=200ms", OPERATOR, "If-None-Match: " + etag)
                .is(304)
                .has("etag", etag);
        assertTrue(System.nanoTime() - start >= TimeUnit.MILLISECONDS.toNanos(190));
    }

    /** Tests rule answer-from-fresh-read. */
    @Test
    void a304NeedsAReadAfterTheRequest() {
        String known = etag(FOLDER);
        block(FOLDER, OPERATOR);
        server.workers.onChange = (key, row) -> {};
        put(KEY);
        server.get(FOLDER + "&wait=100ms", OPERATOR, "If-None-Match: " + known).is(200);
    }

    /** Tests rule answer-from-fresh-read. */
    @Test
    void aReadThatHasStartedBeforeARequestDoesNotAnswerIt() {
        String known = etag(FOLDER);
        block(FOLDER, OPERATOR);
        Promise<Void> resumed = delayNextRead(() -> put(KEY));
        server.workers.onChange = (key, row) -> {};
        put(KEY);
        RawHttpClient late = arrive(known);
        server.run(resumed::complete);
        answer(late).is(200).has("etag", etag(FOLDER));
    }

    /** Tests rule answer-from-fresh-read. */
    @Test
    void aFolderThatWasTooLargeBeforeARequestDoesNotFailIt() {
        String known = etag(FOLDER);
        RawHttpClient early = block(FOLDER, OPERATOR);
        Promise<Void> resumed = delayNextRead(() -> put(KEY));
        RawHttpClient late = arrive(known);
        server.run(() -> resumed.fail(new ProblemException(ProblemType.CONTENT_TOO_LARGE, "Too large.")));
        answer(early).is(413);
        answer(late).is(200);
    }

    /** Tests rule wait-on-earlier-read. */
    @Test
    void aChangeCostsOneReadAlthoughAllClientsAskAgain() {
        String etag = etag(FOLDER);
        RawHttpClient first = block(FOLDER, OPERATOR);
        int before = server.backend.pages.get();
        for (int change = 1; change <= 3; change++) {
            String known = etag;
            List<RawHttpClient> clients =
                    Stream.generate(() -> arrive(known)).limit(10).toList();
            put("/v1/kv/own-f/" + change);
            for (RawHttpClient client : clients) {
                etag = answer(client).is(200).etag();
            }
        }
        answer(first).is(200);
        assertEquals(before + 3, server.backend.pages.get());
    }

    /** Tests rule pause-between-reads. */
    @Test
    void readsPauseDuringAnOverload() {
        block(FOLDER, OPERATOR);
        server.backend.pages.set(0);
        server.backend.failure = Optional.of(new ProblemException(ProblemType.OVERLOADED, "Overloaded."));
        long start = System.nanoTime();
        server.get(FOLDER + "&wait=500ms", OPERATOR).is(503);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        assertTrue(server.backend.pages.get() <= 5 + millis / 45, server.backend.pages::toString);
    }

    /** Tests rule pause-between-reads. */
    @Test
    void aQuietFolderNeedsNoPauseBetweenTwoChanges() {
        block(FOLDER, OPERATOR);
        await(server.vertx.timer(200));
        Promise<Void> resumed = delayNextRead(() -> put(KEY));
        RawHttpClient late = arrive("\"old\"");
        int before = server.backend.pages.get();
        Promise<Integer> soon = Promise.promise();
        server.run(() -> {
            resumed.complete();
            server.vertx.setTimer(10, timer -> soon.complete(server.backend.pages.get()));
        });
        assertEquals(before + 1, await(soon.future()));
        answer(late).is(200);
    }

    /** Tests rule check-permission-around-wait. */
    @Test
    void eachRequestNeedsThePermissionBeforeAndAfterItsWait() {
        RawHttpClient revoked = block(FOLDER, SampleUsers.as(SampleUsers.READER));
        RawHttpClient allowed = arrive(etag(FOLDER));
        server.get(FOLDER + "&wait=1s", SampleUsers.as(SampleUsers.WRITER)).is(403);
        users = SampleUsers.directory(List.of(
                SampleUsers.OPERATOR, SampleUsers.user("reader", SampleUsers.READER.role(), List.of("x"), List.of())));
        put(KEY);
        answer(revoked).is(403);
        answer(allowed).is(200);
    }

    /** Tests rule read-again-at-expiry. */
    @Test
    void anExpiryEndsTheWait() {
        put(KEY + "?ttl=200s");
        RawHttpClient waiting = block(FOLDER, OPERATOR);
        server.workers.clockAhead.set(
                server.workers.states.get(Bytes.utf8("own-f/a")).expiresAt() - System.currentTimeMillis() - 500);
        etag(FOLDER + "&wait=1s");
        answer(waiting).is(200).hasBody("{\"keys\":[]}");
    }

    /** Tests rule read-again-at-expiry. */
    @Test
    void theLeadersExpireTheKeysOfSubfolders() {
        block(FOLDER + "&delimiter=/", OPERATOR);
        awaitThat(() -> server.leaders.expiring.equals(new PrefixSet(List.of(Bytes.utf8("own-f/")))));
    }

    /** Tests rule keep-only-small-bodies. */
    @Test
    void aLargeBodyIsNotKept() {
        for (int i = 0; i < 48; i++) {
            server.put(KEY + i, "\1".repeat(8 << 10), OPERATOR).is(201);
        }
        block(FOLDER, OPERATOR);
        awaitThat(() -> server.used(LimitName.HTTP_REQUEST_MEMORY) == 0);
    }

    @Test
    void aDisconnectEndsTheWatch() {
        block(FOLDER, OPERATOR).close();
        awaitThat(() -> server.hub().watchers() == 0);
    }

    @Test
    void aStoppingNodeEndsItsWaits() {
        RawHttpClient waiting = block(FOLDER, OPERATOR);
        server.run(server.hub()::close);
        answer(waiting).is(304);
        server.get(FOLDER + "&wait=1s", OPERATOR).is(503);
    }

    @Test
    void aNodeThatIsNotReadySendsItsClientsAway() {
        RawHttpClient waiting = block(FOLDER, OPERATOR);
        server.backend.ready = false;
        answer(waiting).problem(503, "unavailable");
        server.get(FOLDER + "&wait=1s", OPERATOR).problem(503, "unavailable");
    }

    @Test
    void rejectsInvalidRequests() {
        server.get("/v1/kv?prefix=a&wait=1s", OPERATOR).problem(400, "malformed-parameter");
        server.get(FOLDER + "&wait=31s", OPERATOR).problem(400, "malformed-parameter");
        server.get(FOLDER + "&wait=1s", OPERATOR, "If-None-Match: unquoted").problem(400, "malformed-header");
        assertEquals(0, server.hub().watchers());
    }
}
