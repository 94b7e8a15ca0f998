package io.trivet.http;

import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The kinds of requests in an {@link HttpLoad}. Each takes another way through the limits of the HTTP layer. */
enum LoadRequest {
    GET,
    GET_MEDIUM,
    GET_LARGE,
    PUT,
    PUT_MEDIUM,
    PUT_LARGE,
    LIST,
    SNAPSHOT,
    DELETE_PREFIX,
    BATCH,
    TRANSACTION,
    LARGE_TRANSACTION,
    RENEWAL,
    RENEWAL_BATCH,
    LOCK,
    LONG_POLL,
    LIST_POLL,
    WATCH,
    BACKUP;

    /** Just too small to count as a large value. */
    static final int MEDIUM_BYTES = 60_000;

    static final int LARGE_BYTES = 300_000;

    /**
     * @param folder must hold the keys "small", "medium" and "large"
     * @param wait for locks and long polls
     */
    byte[] encode(Random random, String folder, String timeout, String wait, String authorization) {
        Encoder request = new Encoder(timeout, authorization);
        String key = "/v1/kv/" + folder;
        String fresh = folder + "new/" + random.nextInt(1_000);
        return switch (this) {
            case GET -> request.get(key + "small?");
            case GET_MEDIUM -> request.get(key + "medium?");
            case GET_LARGE -> request.get(key + "large?");
            case PUT -> request.of("PUT", "/v1/kv/" + fresh + "?", "1");
            case PUT_MEDIUM -> request.of("PUT", key + "medium?", "m".repeat(MEDIUM_BYTES));
            case PUT_LARGE -> request.of("PUT", key + "large?", "l".repeat(LARGE_BYTES));
            case LIST -> request.get("/v1/kv?values=true&prefix=" + folder + "&");
            case SNAPSHOT -> request.get("/v1/kv?consistency=snapshot&prefix=" + folder + "&");
            case DELETE_PREFIX -> request.of("DELETE", "/v1/kv?prefix=" + folder + "new/&", "");
            case BATCH -> request.of("POST", "/v1/batch?", operations(20, put(fresh), get(folder + "small")));
            case TRANSACTION -> request.of("POST", "/v1/txn?", operations(1, put(fresh), get(folder + "small")));
            case LARGE_TRANSACTION -> request.of("POST", "/v1/txn?", operations(1, put(fresh), get(folder + "large")));
            case RENEWAL -> request.of("POST", key + "small?touch&ttl=1h&", "", "If-Match: *");
            case RENEWAL_BATCH ->
                request.of("POST", "/v1/batch?", operations(4, touch(folder + "small")), "Trivet-Renewal: true");
            case LOCK -> request.of("POST", "/v1/locks/a?lease=1s&prefix=" + folder + "locks/&wait=" + wait + "&", "");
            case LONG_POLL -> request.of("GET", key + "small?wait=" + wait + "&", "", "If-None-Match: *");
            case LIST_POLL ->
                request.of(
                        "GET",
                        "/v1/kv?consistency=snapshot&prefix=" + folder + "&wait=" + wait + "&",
                        "",
                        "If-None-Match: *");
            case WATCH -> request.stream("/v1/watch?values=true&prefix=" + folder);
            case BACKUP -> request.stream("/v1/backup");
        };
    }

    private static JsonObject put(String key) {
        return JsonObject.of("op", "put", "key", key, "value", JsonObject.of("text", "1"));
    }

    private static JsonObject get(String key) {
        return JsonObject.of("op", "get", "key", key);
    }

    private static JsonObject touch(String key) {
        return JsonObject.of("op", "touch", "key", key, "ttl", "1h", "if_match", "\"1-1\"");
    }

    private static String operations(int copies, JsonObject... operations) {
        List<JsonObject> all = IntStream.range(0, copies * operations.length)
                .mapToObj(i -> operations[i % operations.length])
                .toList();
        return JsonObject.of("operations", all).encode();
    }

    private record Encoder(String timeout, String authorization) {
        byte[] get(String target) {
            return of("GET", target, "");
        }

        byte[] of(String method, String target, String body) {
            return of(method, target, body, "Accept: */*");
        }

        byte[] of(String method, String target, String body, String header) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            return HttpTestServer.request(method, target + "timeout=" + timeout, bytes, authorization, header);
        }

        byte[] stream(String target) {
            return HttpTestServer.request("GET", target, new byte[0], authorization);
        }
    }
}
