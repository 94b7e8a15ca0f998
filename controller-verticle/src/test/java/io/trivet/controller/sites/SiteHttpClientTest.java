package io.trivet.controller.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trivet.core.data.Bytes;
import io.trivet.core.link.LinkException;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.http.site.LinkEndpoints;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@ExtendWith(VertxExtension.class)
final class SiteHttpClientTest {

    private String url;

    private String failureOfOffer(Vertx vertx, Handler<HttpServerRequest> site) {
        url = "http://127.0.0.1:"
                + vertx.createHttpServer()
                        .requestHandler(site)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        SiteHttpClient client = new SiteHttpClient(vertx, new SiteSettings(Optional.empty(), Optional.empty()));
        Future<SiteOffer> offer =
                client.call("us", List.of(url), LinkEndpoints.OFFER_PATH, Bytes.EMPTY, SiteOffer::decode);
        return assertThrows(LinkException.class, offer::await).getMessage();
    }

    @Test
    void namesItsFormatAndReportsARefusalAsTheErrorOfTheLink(Vertx vertx) {
        String failure = failureOfOffer(
                vertx,
                request -> request.response()
                        .setStatusCode(409)
                        .end(JsonObject.of("detail", "Unknown " + request.query())
                                .encode()));

        assertEquals("The request to the site us at " + url + " failed: 409. Unknown format=1", failure);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 409})
    void refusesALargeOfferOrError(int status, Vertx vertx) {
        String body = "{\"detail\":\"x\",\"a\":[" + "{},".repeat(30_000) + "{}]}";

        String failure = failureOfOffer(
                vertx, request -> request.response().setStatusCode(status).end(body));

        assertTrue(failure.endsWith("the response is too large"), failure);
    }

    @Test
    void aResetConnectionFailsTheRequestAndLogsNothing(Vertx vertx) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger("io.vertx.core.net");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try (ServerSocket site = new ServerSocket(0)) {
            site.setSoTimeout(30_000);
            SiteHttpClient client = new SiteHttpClient(vertx, new SiteSettings(Optional.empty(), Optional.empty()));
            List<String> urls = List.of("http://127.0.0.1:" + site.getLocalPort());
            Future<SiteOffer> offer = client.call("us", urls, "/", Bytes.EMPTY, SiteOffer::decode);
            try (Socket connection = site.accept()) {
                connection.getInputStream().read();
                connection.setSoLinger(true, 0);
            }
            assertThrows(LinkException.class, offer::await);
        } finally {
            logger.detachAppender(log);
        }
        assertEquals(List.of(), log.list);
    }

    @Test
    void describesARefusedConnectionWithoutTheSystemCall() {
        Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
        try {
            Future<SiteOffer> offer = new SiteHttpClient(vertx, new SiteSettings(Optional.empty(), Optional.empty()))
                    .call("us", List.of("http://127.0.0.1:1"), "/", Bytes.EMPTY, SiteOffer::decode);
            String failure = assertThrows(LinkException.class, offer::await).getMessage();
            assertTrue(failure.contains(":1 failed: Connection refused"), failure);
        } finally {
            vertx.close().await();
        }
    }
}
