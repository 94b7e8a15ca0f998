package io.trivet.system.oracle;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Generates random requests for one prefix. Each server has its own IDs and indexes, so a request has placeholders.
 * The text {@code <s1>} is a session. The text {@code <KEY>} is the last index that the server has shown for it.
 */
final class OracleRequests {
    private static final List<String> VERBS = List.of(
            "set",
            "set",
            "cas",
            "lock",
            "unlock",
            "get",
            "check-index",
            "check-session",
            "check-not-exists",
            "delete",
            "delete-cas");

    private final Random random;
    private final String prefix;
    private int sessions;

    record Call(String method, String target, String body, boolean isMalformed) {
        Call(String method, String target, String body) {
            this(method, target, body, false);
        }
    }

    OracleRequests(long seed, String prefix) {
        this.random = new Random(seed);
        this.prefix = prefix;
    }

    Call next() {
        String key = key();
        String path = "kv/" + key;
        String flagged = path + "?flags=" + flags();
        String value = oneOf("", "v", "v", "ü\n\"", "x".repeat(300));
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> new Call("GET", path + oneOf("", "", "?raw", "?stale", "?consistent=1&dc=dc1"), "");
            case 4 ->
                new Call("GET", folder() + oneOf("?recurse", "?keys", "?keys&separator=/", "?keys&separator=b"), "");
            case 5 -> new Call("GET", "kv/" + prefix + "?recurse&wait=1ms&index=<tree>", "");
            case 6, 7 -> new Call("PUT", oneOf(path, flagged), value);
            case 8, 9 -> new Call("PUT", flagged + "&cas=" + index(key), value);
            case 10, 11 -> new Call("PUT", flagged + "&acquire=" + session(), value);
            case 12 -> new Call("PUT", flagged + "&release=" + session(), value);
            case 13 -> new Call("DELETE", oneOf(path, path + "?cas=" + index(key), folder() + "?recurse"), "");
            case 14, 15, 16 -> transaction();
            case 17, 18 -> sessionCall();
            default -> badCall(path);
        };
    }

    private Call sessionCall() {
        return switch (sessions == 0 ? 0 : random.nextInt(4)) {
            case 0 -> {
                JsonObject body = JsonObject.of("Name", "s" + ++sessions, oneOf("TTL", "ttl"), oneOf("1h", "600.5s"))
                        .put("Behavior", oneOf("release", "delete", ""))
                        .put("LockDelay", oneOf("0s", "0ms", 0, 0, oneOf("1m", 60, 60_000_000_000L)))
                        .put("NodeChecks", List.of());
                yield new Call("PUT", "session/create", body.encode());
            }
            case 1 -> new Call("GET", "session/info/" + session(), "");
            default -> new Call("PUT", oneOf("session/renew/", "session/destroy/") + session(), "");
        };
    }

    /** Each value is new, because Consul 1.7 reports an index that it never stores for a write that changes nothing. */
    private Call transaction() {
        List<String> operations = new ArrayList<>();
        for (int left = oneOf(1, 2, 2, 3, 5); left > 0; left--) {
            String key = key();
            operations.add("""
                    {"KV": {"Verb": "%s", "Key": "%s", "Value": "%08x", "Flags": %s, "Index": %s, "Session": "%s"}}\
                    """.formatted(
                    VERBS.get(random.nextInt(VERBS.size())), key, random.nextInt(), flags(), index(key), session()));
        }
        return new Call("PUT", "txn", operations.toString());
    }

    private Call badCall(String path) {
        String number = oneOf("x", "-1", "1.5", "18446744073709551616");
        Call bad = oneOf(
                new Call(oneOf("GET", "PUT", "DELETE"), "kv/", ""),
                new Call("POST", oneOf(path, "txn", "session/create"), ""),
                new Call("GET", path + oneOf("?index=" + number, "?index=2&wait=soon"), ""),
                new Call("PUT", path + oneOf("?flags=", "?cas=") + number, "v"),
                new Call(
                        "PUT",
                        path
                                + oneOf(
                                        "?cas=0&acquire=" + session(),
                                        "?acquire=",
                                        "?release=",
                                        "?acquire=x",
                                        "?release=x"),
                        "v"),
                new Call("DELETE", path + oneOf("?cas=" + number, "?cas=1&recurse"), ""),
                new Call("PUT", "txn", oneOf("", "{}", "[1]", "[{", "[{\"KV\": {\"Value\": \"?\"}}]")),
                new Call("PUT", oneOf("session/renew/", "session/destroy/") + oneOf("", "x"), ""),
                new Call(
                        "PUT",
                        "session/create",
                        oneOf(
                                "{",
                                "[]",
                                "{\"TTL\": 5}",
                                "{\"TTL\": \"25h\"}",
                                "{\"TTL\": \"soon\"}",
                                "{\"TTL\": \"1h\", \"Behavior\": \"x\"}",
                                "{\"TTL\": \"1h\", \"LockDelay\": \"x\"}")));
        return new Call(bad.method, bad.target, bad.body, true);
    }

    private String key() {
        return prefix + oneOf("a", "a", "ab", "a/", "a/b", "ç/.d:e");
    }

    private String folder() {
        return "kv/" + prefix + oneOf("", "a", "a/", "ç", "none");
    }

    private String flags() {
        return oneOf("0", "0", "7", "18446744073709551615");
    }

    private String index(String key) {
        return oneOf("0", "1", "<" + key + ">", "<" + key + ">");
    }

    private String session() {
        return "<s" + Math.max(0, sessions - oneOf(0, 0, 1, 2)) + ">";
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
