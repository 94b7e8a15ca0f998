package io.trivet.controller.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.data.Bytes;
import io.trivet.core.link.LinkException;
import io.trivet.core.sites.SiteOffer;
import io.trivet.http.site.LinkEndpoints;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class SiteHttpClientTest {

    @Test
    void namesItsFormatAndReportsARefusalAsTheErrorOfTheLink(Vertx vertx) {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.response()
                        .setStatusCode(409)
                        .end(JsonObject.of("detail", "Unknown " + request.query())
                                .encode()))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        String url = "http://127.0.0.1:" + port;
        SiteHttpClient client = new SiteHttpClient(vertx, new SiteSettings(Optional.empty(), Optional.empty()));

        Future<SiteOffer> offer =
                client.call("us", List.of(url), LinkEndpoints.OFFER_PATH, Bytes.EMPTY, SiteOffer::decode);

        assertEquals(
                "The request to the site us at " + url + " failed: 409. Unknown format=1",
                assertThrows(LinkException.class, offer::await).getMessage());
    }
}
