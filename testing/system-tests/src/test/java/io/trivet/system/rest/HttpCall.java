package io.trivet.system.rest;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One HTTP request. Without a port, it goes to a random node. */
record HttpCall(String method, String path, Buffer body, Map<String, String> headers, OptionalInt port) {
    /** @param line such as {@code GET /v1/kv} */
    static HttpCall of(String line) {
        return of(line, "");
    }

    static HttpCall of(String line, String body) {
        String[] words = line.split(" ");
        return new HttpCall(words[0], words[1], Buffer.buffer(body), Map.of(), OptionalInt.empty())
                .as(LoadUser.OPERATOR);
    }

    static HttpCall batch(int size, Supplier<JsonObject> operation) {
        return batch(Stream.generate(operation).limit(size));
    }

    static HttpCall batch(Stream<JsonObject> operations) {
        return of("POST /v1/batch", encode(operations.toList()));
    }

    static HttpCall transaction(int size, Supplier<JsonObject> operation) {
        return transaction(Stream.generate(operation).limit(size));
    }

    static HttpCall transaction(Stream<JsonObject> operations) {
        return of("POST /v1/txn", encode(operations.toList()));
    }

    private static String encode(List<JsonObject> operations) {
        return JsonObject.of("operations", new JsonArray(operations)).encode();
    }

    HttpCall with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new HttpCall(method, path, body, all, port);
    }

    HttpCall withId(String idempotencyKey) {
        return with("Idempotency-Key", idempotencyKey);
    }

    HttpCall as(LoadUser user) {
        return with("Authorization", "Bearer " + user.token());
    }

    HttpCall to(int nodePort) {
        return new HttpCall(method, path, body, headers, OptionalInt.of(nodePort));
    }

    /** Returns the request as a client sends it. */
    byte[] bytes() {
        Buffer all = Buffer.buffer(method + " " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n");
        headers.forEach((header, value) -> all.appendString(header + ": " + value + "\r\n"));
        return all.appendString("Content-Length: " + body.length() + "\r\n\r\n")
                .appendBuffer(body)
                .getBytes();
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
