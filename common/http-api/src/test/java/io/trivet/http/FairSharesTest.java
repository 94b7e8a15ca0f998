package io.trivet.http;

import static io.trivet.auth.SampleUsers.CLIENT;
import static io.trivet.auth.SampleUsers.OPERATOR;
import static io.trivet.auth.SampleUsers.as;
import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.auth.Authenticator;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.User;
import io.trivet.auth.UserDirectory;
import io.trivet.core.limit.LimitName;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.http.backend.WatchSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One user takes as much of a resource as it gets, and another user then needs some of it. */
final class FairSharesTest {
    private static final int WATCHERS = 9;
    private static final int CONNECTIONS = 27;
    private static final String WATCH = "/v1/watch?prefix=own-";

    private volatile UserDirectory users = SampleUsers.directory(List.of(CLIENT, OPERATOR));
    private final HttpTestServer server = new HttpTestServer(
            TestSettings.with(new Capacity(100, 16 << 20, CONNECTIONS)),
            new WatchSettings(WATCHERS, 1 << 20, 10_000),
            new Authenticator(Optional.empty(), Optional.of(() -> users), Optional.empty(), () -> 0));
    private final List<RawHttpClient> open = new ArrayList<>();

    @AfterEach
    void close() {
        open.forEach(RawHttpClient::close);
        server.close();
    }

    private RawHttpClient start(User user, String target, String header) {
        RawHttpClient client = server.connect();
        open.add(client);
        return client.send(HttpTestServer.request("GET", target, new byte[0], as(user), header));
    }

    private RawHttpClient start(User user, String target) {
        return start(user, target, "Accept: */*");
    }

    private Optional<Integer> watch(User user) {
        return start(user, WATCH).readStatus();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {WATCH + "%d", "/v1/kv?consistency=snapshot&wait=20s&prefix=own-%d", "/v1/kv/own-%d?wait=20s"})
    void watchesAndLongPollsLeaveAPlaceAndGiveTheirPlacesBack(String target) {
        for (int i = 0; i < WATCHERS - 1; i++) {
            server.put("/v1/kv/own-" + i, "", as(OPERATOR)).is(201);
            start(CLIENT, target.formatted(i), "If-None-Match: *");
        }
        awaitThat(() -> server.used(LimitName.HTTP_WATCHERS) == WATCHERS - 1);

        start(CLIENT, WATCH).read().problem(503, "overloaded");
        assertEquals(Optional.of(200), watch(OPERATOR));

        open.forEach(RawHttpClient::close);
        awaitThat(() -> server.used(LimitName.HTTP_WATCHERS) == 0);
    }

    @Test
    void theOnlyUserGetsAllWatches() {
        users = SampleUsers.directory(List.of(CLIENT));
        for (int i = 0; i < WATCHERS; i++) {
            assertEquals(Optional.of(200), watch(CLIENT));
        }
        assertEquals(Optional.of(503), watch(CLIENT));
    }

    @Test
    void aConnectionCountsForItsLatestUser() {
        for (int i = 0; i < CONNECTIONS * 8 / 9; i++) {
            RawHttpClient pooled = start(OPERATOR, "/v1/whoami");
            pooled.read().is(200);
            pooled.send(HttpTestServer.request("GET", "/v1/whoami", new byte[0], as(CLIENT)));
            pooled.read().is(200);
        }
        start(CLIENT, "/v1/whoami").read().problem(503, "overloaded");
        start(OPERATOR, "/v1/whoami").read().is(200);
    }

    @Test
    void aConnectionBeyondTheUsersShareIsRefusedAndClosed() {
        for (int i = 0; i < CONNECTIONS * 8 / 9; i++) {
            start(CLIENT, "/v1/whoami").read().is(200);
        }
        start(CLIENT, "/v1/whoami").read().problem(503, "overloaded").has("Connection", "close");
        start(OPERATOR, "/v1/whoami").read().is(200);

        open.subList(0, 2).forEach(RawHttpClient::close);
        awaitThat(() -> server.used(LimitName.HTTP_CONNECTIONS) == CONNECTIONS * 8 / 9);
        start(CLIENT, "/v1/whoami").read().is(200);
    }
}
