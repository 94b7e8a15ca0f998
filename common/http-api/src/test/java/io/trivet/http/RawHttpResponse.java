package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** A response with fluent assertions. Header names are in lower case. */
record RawHttpResponse(int status, Map<String, String> headers, byte[] body) {
    Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    String etag() {
        return headers.get("etag");
    }

    String operation() {
        return headers.get("trivet-operation");
    }

    String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    JsonObject json() {
        return new JsonObject(Buffer.buffer(body));
    }

    RawHttpResponse is(int expected) {
        assertEquals(expected, status, this::text);
        return this;
    }

    /**
     * @param type the last segment of the problem's URN
     */
    RawHttpResponse problem(int expected, String type) {
        is(expected);
        assertEquals("application/problem+json", headers.get("content-type"));
        assertEquals("urn:trivet:problem:" + type, json().getString("type"));
        assertEquals(expected, json().getInteger("status"));
        return this;
    }

    RawHttpResponse has(String name, String value) {
        assertEquals(value, headers.get(name), name);
        return this;
    }

    RawHttpResponse hasBody(String expected) {
        assertEquals(expected, text());
        return this;
    }

    RawHttpResponse hasNo(String name) {
        assertEquals(Optional.empty(), header(name), name);
        return this;
    }
}
