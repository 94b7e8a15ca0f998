package io.trivet.http;

import static io.trivet.auth.SampleUsers.OPERATOR;
import static io.trivet.auth.SampleUsers.as;
import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.UserDirectory;
import io.trivet.core.limit.LimitName;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.server.Route;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Attacks every route with clients that neither finish their requests nor read. A new route is covered by itself. */
final class StalledClientsIT {
    private static final int CLIENTS = 2_000;
    private static final int MIB = 1 << 20;

    /** Too small to be refused as a large body, but 2,000 of them are more than twice the budget. */
    private static final String BODY = "x".repeat(60_000);

    /** The connections' 24 MiB, the objects at both ends of each connection, and Netty's pool of buffers. */
    private static final long MAX_GROWTH = 60 * MIB;

    private static final String COOKIE = "Cookie: " + "c".repeat(8_000);
    private static final UserDirectory USERS = SampleUsers.directory(SampleUsers.ALL);
    private static final HttpTestServer SERVER = new HttpTestServer(
            TestSettings.API,
            TestSettings.WATCH,
            new Authenticator(Optional.empty(), Optional.of(() -> USERS), Optional.empty(), () -> 0));

    private static final long MEMORY_AT_START = memoryInUse();

    @BeforeEach
    void reset() {
        SERVER.cluster.leaving = false;
        SERVER.reset();
        SERVER.put("/v1/kv/a", BODY, as(OPERATOR)).is(201);
        awaitThat(() -> SERVER.used(LimitName.HTTP_CONNECTIONS) == 1);
    }

    @AfterEach
    void everythingIsReleased() {
        awaitThat(() -> SERVER.memory.used() == 0);
    }

    @AfterAll
    static void close() {
        SERVER.close();
    }

    /** Asks Java, because the budget does not know about memory that the server forgets to count. */
    private static long memoryInUse() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    static Stream<Named<byte[]>> attacks() {
        // The console serves its files like this, without the checks of the API.
        SERVER.run(() -> SERVER.api().routes().router().get("/file").handler(context -> context.end(BODY)));
        String head = "GET /health/live HTTP/1.1\r\nHost: localhost\r\n";
        return Stream.concat(
                SERVER.api().routes().all().stream()
                        .map(route -> Named.of(route.method() + " " + route.path(), attack(route))),
                Stream.of(
                        Named.of("a file", HttpTestServer.request("GET", "/file", new byte[0])),
                        Named.of("a pipeline", bytes((head.replace("health/live", "file") + "\r\n").repeat(500))),
                        Named.of("unfinished headers", bytes(head + ("a: " + "b".repeat(160) + "\r\n").repeat(95)))));
    }

    /** Leaves a body unfinished if the route accepts one. Otherwise it asks twice. */
    private static byte[] attack(Route route) {
        String target = route.path().toString().replace("{key}", "a").replace("{id}", "w1")
                + (route.parameters().contains("key") ? "?key=a" : "")
                + (route.parameters().contains("values") ? "?values=true" : "");
        byte[] body = new byte[Math.min(route.maxBodyBytes(), BODY.length())];
        byte[] request = HttpTestServer.request(route.method().name(), target, body, as(OPERATOR));
        return body.length > 0
                ? Arrays.copyOf(request, request.length - body.length + body.length / 6)
                : bytes(new String(request, StandardCharsets.ISO_8859_1).repeat(2));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("attacks")
    void memoryStaysBoundedAndANewcomerIsServed(byte[] attack) {
        try (StalledClients stalled = new StalledClients(SERVER, CLIENTS)) {
            stalled.send(attack);
            awaitThat(() -> SERVER.running() + SERVER.metric("http.requests.waiting") == 0);

            long growth = memoryInUse() - MEMORY_AT_START;
            assertTrue(growth < MAX_GROWTH, growth / MIB + " MiB");
            putAsNewcomer(BODY).is(201);
        }
    }

    private static RawHttpResponse putAsNewcomer(String value) {
        try (RawHttpClient newcomer = SERVER.connect()) {
            return newcomer.send(HttpTestServer.request("PUT", "/v1/kv/new", bytes(value), as(OPERATOR), COOKIE))
                    .read();
        }
    }

    @Test
    void strangersMakeRoomForALargeValueAndGoBeforeAnOlderUser() {
        byte[] upload = HttpTestServer.request("PUT", "/v1/kv/slow", new byte[MIB], as(OPERATOR));
        try (RawHttpClient user = SERVER.connect().send(Arrays.copyOf(upload, upload.length - 1))) {
            awaitThat(() -> SERVER.used(LimitName.HTTP_CONNECTION_MEMORY) > MIB / 2);
            try (StalledClients strangers = new StalledClients(SERVER, 400)) {
                strangers.send(HttpTestServer.request("GET", "/openapi.yaml", new byte[0]));

                putAsNewcomer("x".repeat(MIB)).is(201);
                user.send("x").read().is(201);
            }
        }
    }

    @Test
    void theUnfinishedUploadsOfOneUserLeaveRoomForOthers() {
        byte[] upload = HttpTestServer.request("POST", "/v1/batch", new byte[MIB], as(SampleUsers.READER));
        try (StalledClients uploads = new StalledClients(SERVER, 190)) {
            uploads.send(Arrays.copyOf(upload, 10_000));
            awaitThat(() -> SERVER.used(LimitName.HTTP_CONNECTION_MEMORY) > 10 * MIB);

            putAsNewcomer("x".repeat(MIB)).is(201);
        }
    }

    @Test
    void theUnreadResponsesOfOneUserLeaveRoomForOthers() {
        SERVER.put("/v1/kv/own-large", "x".repeat(MIB), as(OPERATOR)).is(201);
        long refused = SERVER.refusals(LimitName.HTTP_LARGE_BODIES);
        try (StalledClients readers = new StalledClients(SERVER, 40)) {
            readers.send(
                    HttpTestServer.request("GET", "/v1/kv/own-large?timeout=1s", new byte[0], as(SampleUsers.READER)));
            awaitThat(() -> SERVER.refusals(LimitName.HTTP_LARGE_BODIES) > refused);

            SERVER.get("/v1/kv/own-large", as(OPERATOR)).is(200);
            putAsNewcomer("x".repeat(MIB)).is(201);
        }
    }

    @Test
    void stalledReadersMakeRoomForALargeValue() {
        SERVER.put("/v1/kv/large", "x".repeat(MIB), as(OPERATOR)).is(201);
        try (StalledClients readers = new StalledClients(SERVER, 25)) {
            readers.send(HttpTestServer.request("GET", "/v1/kv/large", new byte[0], as(OPERATOR)));
            awaitThat(() -> SERVER.used(LimitName.HTTP_CONNECTION_MEMORY) > 15 * MIB);

            // The node first gives the readers a few seconds.
            awaitThat(() -> {
                try (RawHttpClient newcomer = SERVER.connect()) {
                    return newcomer.send("PUT /v1/kv/new HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                                            + as(OPERATOR) + "\r\nContent-Length: " + MIB + "\r\n\r\n")
                                    .read()
                                    .status()
                            == 100;
                }
            });
        }
    }

    @Test
    void aHealthCheckGetsThroughWhenAllConnectionsAreTaken() {
        try (HttpTestServer small =
                        new HttpTestServer(TestSettings.with(new HttpApiSettings.Capacity(10, 64 * MIB, 20)));
                StalledClients users = new StalledClients(small, 19)) {
            users.send(HttpTestServer.request("GET", "/v1/kv/a", new byte[0]));

            try (RawHttpClient probe = small.connect()) {
                probe.send(HttpTestServer.request("GET", "/health/live", new byte[0]))
                        .read()
                        .is(200);
                assertEquals(20, small.used(LimitName.HTTP_CONNECTIONS));
            }
        }
    }
}
