package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trivet.console.ProbeHttpClient.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

final class ProbeHttpClientTest {
    private static boolean isServed(HttpMethod method, int status) {
        return Reply.of(method, status, "").isServed();
    }

    @Test
    void onlyASuccessfulWriteCountsAsServed() {
        assertTrue(isServed(HttpMethod.PUT, 200) && isServed(HttpMethod.PUT, 201));
        List.of(400, 401, 404, 503, 504).forEach(status -> assertFalse(isServed(HttpMethod.PUT, status), "" + status));
    }

    @Test
    @Timeout(60)
    void aKilledNodeCausesNoErrorInTheLog() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger("io.vertx.core.net");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        Vertx vertx = Vertx.vertx();
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            ProbeHttpClient client = new ProbeHttpClient(vertx, new HttpClientOptions(), Optional.empty());
            Future<Reply> reply =
                    client.read(new ProbeNodeOrder.Target("w1", "http://127.0.0.1:" + node.getLocalPort()), "a");
            try (Socket connection = node.accept()) {
                assertEquals('G', connection.getInputStream().read());
                connection.setSoLinger(true, 0);
            }
            assertNull(reply.otherwiseEmpty().await());
            client.close().await();
        } finally {
            vertx.close().await();
            log.detachAppender(lines);
        }
        assertEquals(List.of(), lines.list);
    }

    @Test
    void aReadOfAMissingKeyCountsAsServed() {
        assertTrue(isServed(HttpMethod.GET, 200) && isServed(HttpMethod.GET, 404));
        List.of(400, 401, 503).forEach(status -> assertFalse(isServed(HttpMethod.GET, status), "" + status));
    }
}
