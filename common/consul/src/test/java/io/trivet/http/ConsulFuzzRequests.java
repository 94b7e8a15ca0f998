package io.trivet.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

/** Generates requests in which a few parts are odd, so that most of them get past the first checks. */
final class ConsulFuzzRequests {
    private static final int ODD_ONE_IN = 12;
    private static final String ODD_NUMBERS =
            "|-1|+1|1.5|1e9|0x1|4611686018427387904|9223372036854775807|18446744073709551615|18446744073709551616";
    private static final String ODD_IN_URL = "%|%00|%ff/consul/sessions/|%ed%a0%80|%0d%0aX:1|/|..|a//b|a b|a#b|\u00ff|"
            + "a".repeat(1_024) + "|" + "9".repeat(1_025) + "|" + "a".repeat(20_000) + "|" + ODD_NUMBERS;
    private static final String ODD_IN_JSON = "null|true|[]|{}|[null]|''|'x'|'\\ud800'|'\\u0000'|'\\u12'|1e999999999|"
            + "'1ns'|'-1s'|'.s'|'99999999999999999999h'|" + "[".repeat(2_000) + "|'" + "a".repeat(1_100) + "'|"
            + ODD_NUMBERS;
    private static final String ODD_HEADERS =
            "X-Consul-Token:|X-Consul-Token: \u00ff x|X-Consul-Namespace: a|Authorization: Basic|Content-Type: x|"
                    + "Content-Encoding: gzip|Content-Length: -1|Transfer-Encoding: gzip|Expect: x|If-Match: a|"
                    + "Idempotency-Key: 1|Host: [|Origin: null|Upgrade: h2c|no colon|X: " + "x".repeat(20_000);
    private static final String KEYS = "a|a/b|a/c|b";
    private static final String VERBS = "set|cas|lock|unlock|delete|delete-cas|get|get-or-empty|"
            + "check-index|check-session|check-not-exists|get-tree";

    private final Random random;
    private final List<String> sessions = new ArrayList<>(List.of(new UUID(0, 0).toString()));

    /** @param target the part after {@code /v1/} */
    record Request(String method, String target, String body, String header) {}

    ConsulFuzzRequests(long seed) {
        this.random = new Random(seed);
    }

    void addSession(String id) {
        sessions.add(0, id);
    }

    Request next() {
        String key = "kv/" + any(key(), ODD_IN_URL);
        return switch (random.nextInt(10)) {
            case 0 -> request("GET", key, parameter("raw|recurse|keys|keys&separator|stale", "|/"), "");
            case 1 ->
                request(
                        "GET",
                        key,
                        parameter("index|recurse&index|keys&index", "1|2|4") + "&wait="
                                + any("1ms", "1ns|1|-1s|ms|1e3s|%ff"),
                        "");
            case 2 -> request("PUT", key, parameter("flags|cas", "0|4"), pick("|v"));
            case 3, 4 -> request("PUT", key, parameter("acquire|release", session()), "v");
            case 5 -> request("DELETE", key, parameter("cas|recurse|stale", "0|4"), "");
            case 6 ->
                request(
                        "PUT",
                        "session/create",
                        "",
                        object(
                                field("Name", "'n'"),
                                field("TTL|ttl", "'1h'"),
                                field("LockDelay", "0|'0s'"),
                                field("Behavior", "'release'|'delete'"),
                                field("Checks|NodeChecks", "[]")));
            case 7 -> {
                String action = pick("renew|destroy|info");
                yield request(
                        action.equals("info") ? "GET" : "PUT",
                        "session/" + action + "/" + any(session(), ODD_IN_URL),
                        "",
                        "");
            }
            default ->
                request(
                        "PUT",
                        "txn",
                        "",
                        Stream.generate(this::operation)
                                .limit(Integer.parseInt(any("1|2|3", "0|501")))
                                .toList()
                                .toString());
        };
    }

    String key() {
        return pick(KEYS);
    }

    /** Returns a media type with the parameters in which the gateway keeps a key's holder and numbers. */
    String forgedType() {
        String numbers = "0|1|999999999999999999|99999999999999999999";
        return "application/octet-stream" + pick("|;consul-flags=" + any(numbers, ODD_NUMBERS))
                + pick("|;consul-session=" + any(session(), "x|" + "-".repeat(36)) + pick("|;consul-behavior=delete"))
                + pick("|;consul-lock=" + any(numbers, ODD_NUMBERS))
                + pick("|;consul-create=" + any(numbers, ODD_NUMBERS));
    }

    private Request request(String method, String path, String query, String body) {
        String target =
                any(path, "|kv|kv/|txn|session/list|session/renew/|agent/self|status/leader|catalog/nodes|../metrics")
                        + "?" + query + any("", "&dc=x|&ns=x|&cas=1|&token=|&token=%0a|&%zz|&=|&timeout=1s");
        String sent = random.nextInt(ODD_ONE_IN) > 0
                ? body
                : body.substring(0, random.nextInt(body.length() + 1)) + pick(ODD_IN_JSON);
        return new Request(
                any(method, "GET|PUT|DELETE|POST|OPTIONS|get"),
                target,
                sent.replace('\'', '"'),
                any("Accept: */*", ODD_HEADERS));
    }

    private String operation() {
        return object(field(
                "KV",
                object(
                        field("Verb", "'" + pick(VERBS) + "'"),
                        field("Key", "'" + key() + "'"),
                        field("Session", "'" + session() + "'"),
                        random.nextBoolean() ? field("Value", "'dg=='") : field("Flags|Index", "0|4"))));
    }

    private String object(String... fields) {
        return "{" + String.join(",", fields) + any("", ",|,'x':1|,'Node':{}|,'key':'a'") + "}";
    }

    private String field(String names, String values) {
        return "'" + pick(names) + "':" + any(values, ODD_IN_JSON);
    }

    private String parameter(String names, String values) {
        return pick(names) + "=" + any(values, ODD_IN_URL);
    }

    private String session() {
        return sessions.get(random.nextInt(Math.min(2, sessions.size())));
    }

    private String any(String usual, String odd) {
        return pick(random.nextInt(ODD_ONE_IN) > 0 ? usual : odd);
    }

    /** @param choices separated by vertical bars */
    private String pick(String choices) {
        String[] all = choices.split("\\|", -1);
        return all[random.nextInt(all.length)];
    }
}
