package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.fixture.Waits;
import io.trivet.http.ConsulFuzzRequests.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Sends odd requests for keys whose media types are forged. {@code -Dseed} and {@code -Drequests} explore more. */
class ConsulFuzzTest extends ConsulFixture {
    private static final int FORGE_EVERY = 10;

    private final ConsulFuzzRequests requests = new ConsulFuzzRequests(Long.getLong("seed", 42));
    private final Map<Integer, Integer> statuses = new TreeMap<>();
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @AfterEach
    void detachLog() {
        root.detachAppender(log);
    }

    @Test
    void badInputGetsAClearAnswerAndChangesNothing() {
        log.start();
        root.addAppender(log);
        for (int i = 0; i < Integer.getInteger("requests", 2_000); i++) {
            if (i % FORGE_EVERY == 0) {
                int status = server.put(
                                "/v1/kv/" + requests.key(),
                                "forged",
                                OPERATOR,
                                "Content-Type: " + requests.forgedType())
                        .status();
                assertTrue(Set.of(200, 201, 204, 400).contains(status), "status " + status);
            }
            Request request = requests.next();
            assertDoesNotThrow(() -> check(request), request::toString);
        }
        System.out.println("Statuses: " + statuses);
        assertTrue(statuses.keySet().containsAll(List.of(200, 400, 403, 404, 405, 409, 413, 500, 501)), "too tame");
        Waits.awaitThat(() -> server.running() == 0 && server.used(LimitName.HTTP_REQUEST_MEMORY) == 0);
        assertEquals(
                List.of(),
                log.list.stream()
                        .filter(event -> event.getLevel() == Level.ERROR)
                        .toList());
    }

    private void check(Request request) {
        Map<Bytes, Long> before = fencingNumbers();
        RawHttpResponse response =
                answer(send(request.method(), request.target(), request.body(), OPERATOR, request.header()));
        int status = response.status();
        String text = response.text();
        statuses.merge(status, 1, Integer::sum);
        if (status == 200 && !text.equals("false")) {
            checkSuccess(request, response);
        } else if (status != 404 || response.header("x-consul-index").isEmpty()) { // A read of an absent key is valid.
            assertEquals(before, fencingNumbers(), text);
            if (status >= 400 && status != 409) {
                assertTrue(response.header("content-type").orElseThrow().startsWith("text/plain"), text);
                assertTrue(text.strip().endsWith(".") && !text.contains("Exception"), text);
                assertTrue(
                        status < 500
                                || status == 501
                                || text.toLowerCase(Locale.ROOT).startsWith("invalid session"),
                        text);
            }
        }
    }

    private void checkSuccess(Request request, RawHttpResponse response) {
        assertFalse(response.text().contains("consul/sessions"), "A record is visible.");
        String[] acquired = request.target().split("\\?acquire=");
        if (request.target().startsWith("session/create")) {
            requests.addSession(response.json().getString("ID"));
        } else if (acquired.length == 2) {
            String key = acquired[0].substring("kv/".length());
            assertEquals(acquired[1].split("&")[0], entry(key).getString("Session"));
        }
    }

    /** Includes the records of sessions. Every write raises its key's number. */
    private Map<Bytes, Long> fencingNumbers() {
        Map<Bytes, Long> numbers = new HashMap<>();
        server.workers.states.forEach((key, state) -> numbers.put(key, state.fencingNumber()));
        numbers.values().removeIf(number -> number == 0);
        return numbers;
    }
}
