package io.trivet.console;

import static io.trivet.fixture.Waits.await;
import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Credentials;
import io.trivet.auth.Identity;
import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.LimitAssertions;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the event stream over real connections. */
@ExtendWith(VertxExtension.class)
final class LiveUpdatesTest {
    private static final int MAX_SUBSCRIBERS = 64;
    private static final int LIMIT_MILLIS = 20_000;
    private static final int SMALL = 4_096;
    /** Enough updates to fill all buffers of a connection. */
    private static final int MANY = 400;

    private static final String LONG = "x".repeat(20_000);

    private final LimitRegistry limits = LimitRegistry.unread();
    private final LiveUpdates updates = new LiveUpdates(task -> this.loop.runOnContext(turn -> task.run()), limits);
    private final List<Page> pages = new ArrayList<>();
    private Context loop;
    private HttpServer server;

    @BeforeEach
    void start(Vertx vertx) {
        loop = vertx.getOrCreateContext();
        server = vertx.createHttpServer(new HttpServerOptions().setSendBufferSize(SMALL))
                .requestHandler(request -> subscribe(request.response()));
        // The connections belong to another event loop, as on a worker with several lanes.
        await(vertx.deployVerticle(context -> server.listen(0, "127.0.0.1")));
    }

    private void subscribe(HttpServerResponse response) {
        ApiResponse.StreamedBody stream = updates.newStream(caller(), false);
        stream.start(response.setChunked(true).closeHandler(closed -> stream.close()), () -> {});
    }

    private static Caller caller() {
        return new Caller(
                new Credentials.None(),
                new Identity(User.ANONYMOUS, "none", Optional.empty()),
                Privilege.MONITOR,
                new Caller.Origin(() -> true, caller -> Future.succeededFuture()));
    }

    @AfterEach
    void stop() throws Exception {
        for (Page page : pages) {
            page.socket().close();
        }
    }

    /** LiveUpdates may be used on only one event loop. */
    private <T> T onLoop(Supplier<Future<T>> task) {
        Promise<T> done = Promise.promise();
        loop.runOnContext(ignored -> task.get().onComplete(done));
        return await(done.future());
    }

    private void runOnLoop(Runnable task) {
        onLoop(() -> {
            task.run();
            return Future.succeededFuture();
        });
    }

    private Page open() throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(SMALL);
        socket.connect(new InetSocketAddress("127.0.0.1", server.actualPort()), LIMIT_MILLIS);
        socket.setSoTimeout(LIMIT_MILLIS);
        socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        Page page = new Page(
                socket,
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII), SMALL));
        pages.add(page);
        return page;
    }

    private record Page(Socket socket, BufferedReader reader) {
        /** Returns the first few characters of the topic's next update. */
        String next(String topic) throws IOException {
            String line = reader.readLine();
            while (!line.equals("event: " + topic)) {
                line = reader.readLine();
            }
            String data = reader.readLine();
            return data.substring("data: ".length(), Math.min(data.length(), 10));
        }
    }

    @Test
    void sendsTheCurrentStateAndThenOnlyChanges() throws Exception {
        runOnLoop(() -> updates.publishState("nodes", "one"));
        Page page = open();
        assertEquals("one", page.next("nodes"));
        runOnLoop(() -> updates.publishState("nodes", "one"));
        runOnLoop(() -> updates.publishState("nodes", "two"));
        runOnLoop(() -> updates.publishEvent("traffic", "now"));
        assertEquals("two", page.next("nodes"));
        assertEquals("now", page.next("traffic"));
    }

    @Test
    void aSlowPageGetsTheLatestStateWithoutDelayingOthers() throws Exception {
        runOnLoop(() -> updates.publishState("nodes", "0"));
        Page slow = open();
        Page quick = open();
        assertEquals("0", slow.next("nodes"));
        assertEquals("0", quick.next("nodes"));
        for (int i = 1; i <= MANY; i++) {
            String state = i + " " + LONG;
            runOnLoop(() -> updates.publishState("nodes", state));
            assertEquals(String.valueOf(i), number(quick));
        }
        int received = 0;
        while (!number(slow).equals(String.valueOf(MANY))) {
            received++;
        }
        assertTrue(received < MANY - 1, "the slow page should have skipped some states");
    }

    private static String number(Page page) throws IOException {
        return page.next("nodes").split(" ")[0];
    }

    @Test
    void limitsSubscribersAndFreesClosedStreams() throws Exception {
        runOnLoop(() -> updates.publishState("nodes", "one"));
        for (int i = 0; i < MAX_SUBSCRIBERS; i++) {
            open().next("nodes");
        }
        ProblemException refusal = assertThrows(ProblemException.class, () -> updates.newStream(caller(), false));
        assertEquals("console-pages", refusal.toJson().getString("limit"));

        stop();
        awaitThat(() -> limits.named(LimitName.CONSOLE_PAGES).allMatch(open -> open.used() == 0));
        LimitAssertions.assertReachedAndLeft(limits, LimitName.CONSOLE_PAGES);
    }
}
