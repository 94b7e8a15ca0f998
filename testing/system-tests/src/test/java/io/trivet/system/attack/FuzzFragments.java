package io.trivet.system.attack;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates the paths, queries, headers and JSON bodies for {@link FuzzRequests}. */
final class FuzzFragments {
    private static final List<String> PIECES = List.of(
            "%",
            "%zz",
            "%0",
            "%00",
            "%ff",
            "%C0%80",
            "%ED%A0%80",
            "%F0%9F%8D%91",
            "..",
            "../../etc/passwd",
            "//",
            "%2F",
            ".",
            "a#b",
            "a b",
            "\u00ff",
            "\t",
            "~",
            "{key}",
            ";x=1",
            "workers",
            "worker",
            "w1",
            "w99",
            "\u0001",
            "%25",
            "\\");
    private static final List<String> PARAMETERS = List.of(
            "ttl",
            "acks",
            "timeout",
            "consistency",
            "worker",
            "increment",
            "touch",
            "by",
            "prefix",
            "after",
            "limit",
            "values",
            "key",
            "tll",
            "",
            "%74tl",
            "%");
    private static final List<String> VALUES = List.of(
            "",
            "0",
            "-1",
            "1",
            "60s",
            "5x",
            "99999999999999999999",
            "1e3",
            "NaN",
            "%00",
            "%ff",
            "all",
            "none",
            "local",
            "session",
            "causal",
            "linearizable",
            "w1",
            "w9",
            "true",
            "null",
            "\u0666",
            "0x10",
            "1.5",
            "100ms",
            "31s",
            "+1");
    private static final List<String> HEADER_NAMES = List.of(
            "If-Match",
            "If-None-Match",
            "If-Modified-Since",
            "Idempotency-Key",
            "Trivet-Seen",
            "Content-Type",
            "Content-Encoding",
            "Content-Length",
            "Transfer-Encoding",
            "Expect",
            "Host",
            "Origin",
            "Range",
            "Accept",
            "Authorization",
            "Connection",
            "Upgrade",
            "Cookie",
            "X-Any",
            "Content-Range",
            "Trailer",
            "TE");
    private static final List<String> HEADER_VALUES = List.of(
            "",
            "*",
            "\"\"",
            "\"AAAAAAABAAIAAAAAAAAAAQ\"",
            "W/\"x\"",
            "\"a\", \"b\"",
            "\"unclosed",
            ",,,",
            "-1",
            "1, 2",
            "99999999999999999999",
            "gzip",
            "chunked",
            "100-continue",
            "200-maybe",
            "evil.example",
            "http://evil.example",
            "null",
            "a:b:c",
            "bytes=0-",
            "h2c",
            "websocket",
            "018f0000-0000-4000-8000-000000000000",
            "018f0000-0000-7000-8000-000000000000",
            "ffffffff-ffff-7fff-bfff-ffffffffffff",
            "text/html; charset=",
            "/",
            "\u00e9\u00ff",
            "a\u0000b",
            "Bearer",
            "keep-alive, close");
    private static final List<String> LINE_ENDINGS = List.of("\r\n", "\r\n", "\r\n", "\r\n", "\n", "\r\n \r\n", "\r");
    private static final List<String> DOCUMENTS = List.of(
            "{\"operations\":[%s,%s]}",
            "[%s]",
            "{\"key\":%s,\"value\":%s}",
            "{\"value\":%s,\"version\":%s}",
            "{\"operations\":[{\"op\":\"put\",\"key\":\"odd/b\",\"value\":%s,\"ttl\":%s}]}",
            "{\"operations\":[{\"op\":%s,\"key\":%s}]}",
            "{\"operations\":%s}",
            "%s",
            "{%s:%s}",
            "{\"operations\":[%s",
            "{\"operations\":[{\"op\":\"delete\",\"key\":\"odd/b\",\"if_match\":%s,\"idempotency_key\":%s}]}");
    private static final List<String> SCALARS = List.of(
            "null",
            "true",
            "0",
            "-0",
            "1e400",
            "123456789012345678901234567890",
            "1.5",
            "\"\"",
            "\"odd/c\"",
            "\"put\"",
            "\"\\ud800\"",
            "\"\\u0000\"",
            "\"\\x\"",
            "\"unclosed",
            "{}",
            "[]",
            "{\"text\":1}",
            "{\"text\":\"t\"}",
            "{\"base64\":\"?\"}",
            "{\"text\":\"a\",\"base64\":\"\"}",
            "{\"op\":\"get\",\"key\":\"odd/c\"}",
            "{\"a\":1,\"a\":2}",
            "NaN",
            "'x'",
            "/* */",
            "\u0001",
            "\"60s\"",
            "-1",
            "9223372036854775807");
    private static final int MAX_DEPTH = 3_000;
    private static final int MAX_LENGTH = 20_000;

    private final Random random;

    FuzzFragments(Random random) {
        this.random = random;
    }

    String pathPiece() {
        if (random.nextInt(40) == 0) {
            return "x".repeat(random.nextInt(MAX_LENGTH));
        }
        return several(PIECES, 3);
    }

    String query() {
        return IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(i -> pick(PARAMETERS) + (random.nextInt(6) == 0 ? "" : "=") + pick(VALUES))
                .collect(Collectors.joining(random.nextInt(10) == 0 ? "&&" : "&"));
    }

    /** Returns a header line, usually with a valid line ending. */
    String header() {
        if (random.nextInt(60) == 0) {
            return "X-Long: " + "y".repeat(random.nextInt(MAX_LENGTH)) + "\r\n";
        }
        String colon = pick(List.of(": ", ": ", ": ", ": ", ":", " : ", "", "=", ":\t"));
        return pick(HEADER_NAMES) + colon + pick(HEADER_VALUES) + pick(LINE_ENDINGS);
    }

    String json() {
        if (random.nextInt(50) == 0) {
            return pick(List.of("[", "{\"a\":", "{\"operations\":[")).repeat(random.nextInt(MAX_DEPTH));
        }
        if (random.nextInt(50) == 0) {
            return "{\"operations\":[" + "{\"op\":\"get\",\"key\":\"odd/c\"},".repeat(1_001) + "]}";
        }
        return pick(DOCUMENTS).formatted(pick(SCALARS), pick(SCALARS));
    }

    byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private String several(List<String> list, int max) {
        return IntStream.rangeClosed(0, random.nextInt(max))
                .mapToObj(i -> pick(list))
                .collect(Collectors.joining());
    }

    private String pick(List<String> list) {
        return list.get(random.nextInt(list.size()));
    }
}
