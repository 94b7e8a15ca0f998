package io.trivet.system.attack;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Generates malformed HTTP requests, and a few that are unusual but valid. The seed determines the sequence. */
public final class FuzzRequests {
    /** Keeps requests that happen to be valid away from the keys of other clients. */
    static final String PREFIX = "odd/";

    /** Only requests with a truncated body use this prefix, so no such key may ever exist. */
    public static final String TRUNCATED_PREFIX = "short/";

    private static final List<String> METHODS = List.of(
            "GET", "PUT", "POST", "DELETE", "HEAD", "PATCH", "OPTIONS", "TRACE", "get", "FETCH", "P\u0000T", "");
    private static final List<String> VERSIONS = List.of("HTTP/1.1", "HTTP/1.1", "HTTP/1.1", "HTTP/1.0", "HTTP/1.2");
    private static final List<String> ROUTES = List.of(
            "/v1/kv/@",
            "/v1/kv/@/increment",
            "/v1/kv",
            "/v1/batch",
            "/kv/@",
            "/kv",
            "/keys",
            "/api/kv/@",
            "/api/kv/worker/@",
            "/api/kv/workers",
            "/v1/cluster",
            "/v1/workers/@",
            "/v1/partitions",
            "/v1/mapping",
            "/mapping",
            "/nodes",
            "/status",
            "/health/ready",
            "/metrics",
            "/openapi.yaml",
            "/",
            "//",
            "/@",
            "*",
            "@");

    private final Random random;
    private final FuzzFragments fragments;

    FuzzRequests(long seed) {
        random = new Random(seed);
        fragments = new FuzzFragments(random);
    }

    /**
     * @param complete whether the server can detect the end of the request, and so is expected to respond
     */
    record RawRequest(byte[] bytes, boolean complete) {
        @Override
        public String toString() {
            return new String(bytes, 0, Math.min(bytes.length, 300), StandardCharsets.ISO_8859_1)
                    .replaceAll("[^ -~]", ".");
        }
    }

    RawRequest next() {
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> target();
            case 5, 6, 7, 8 -> headers();
            case 9, 10, 11, 12 -> json();
            case 13, 14 -> truncated();
            case 15, 16 -> chunks();
            case 17, 18 -> damaged();
            default -> new RawRequest(fragments.bytes(random.nextInt(600)), false);
        };
    }

    private RawRequest target() {
        String path = pick(ROUTES)
                .replace("@", random.nextBoolean() ? fragments.pathPiece() : PREFIX + fragments.pathPiece());
        String query = random.nextInt(3) > 0 ? "?" + fragments.query() : "";
        return completeRequest(pick(METHODS) + " " + path + query + " " + pick(VERSIONS), "", new byte[0]);
    }

    private RawRequest headers() {
        StringBuilder headers = new StringBuilder();
        for (int i = random.nextInt(4); i >= 0; i--) {
            headers.append(fragments.header());
        }
        String line = pick(List.of("PUT", "GET", "DELETE", "POST")) + " /v1/kv/" + PREFIX + random.nextInt(50);
        return completeRequest(line + " HTTP/1.1", headers.toString(), "content".getBytes(StandardCharsets.UTF_8));
    }

    private RawRequest json() {
        String document = fragments.json();
        String target = pick(List.of("POST /v1/batch", "PUT /kv", "PUT /kv/" + PREFIX + "json", "PUT /kv/%FF"));
        byte[] content = document.getBytes(random.nextInt(8) == 0 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        if (content.length > 0 && random.nextInt(3) == 0) {
            content[random.nextInt(content.length)] = (byte) random.nextInt(256);
        }
        return completeRequest(target + " HTTP/1.1", "Content-Type: application/json\r\n", content);
    }

    /** The body is shorter than its Content-Length. */
    private RawRequest truncated() {
        String target = pick(List.of("PUT /v1/kv/", "PUT /kv/", "PUT /api/kv/", "POST /api/kv/"));
        int sent = random.nextInt(100);
        String head = target + TRUNCATED_PREFIX + random.nextInt(50)
                + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + (sent + 1 + random.nextInt(1_000)) + "\r\n\r\n";
        return new RawRequest(concat(latin(head), fragments.bytes(sent)), false);
    }

    private RawRequest chunks() {
        String target = pick(List.of("PUT /v1/kv/", "POST /v1/batch?", "PUT /kv/")) + TRUNCATED_PREFIX + "chunked";
        String coding = pick(List.of("chunked", "gzip, chunked", "chunked, chunked", "identity", "x"));
        String head = target + " HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: " + coding + "\r\n"
                + fragments.header() + "\r\n";
        String size = pick(List.of("-1", "FFFFFFFFFFFFFFFF", "7fffffff", "5;x=\u0000", "zz", "", " 5 ", "00000000005"));
        return new RawRequest(concat(latin(head + size + "\r\n"), fragments.bytes(random.nextInt(40))), false);
    }

    /** Changes, inserts or deletes a few bytes of a complete request. */
    private RawRequest damaged() {
        byte[] bytes = random.nextBoolean() ? headers().bytes : json().bytes;
        for (int i = random.nextInt(4); i >= 0; i--) {
            int at = random.nextInt(bytes.length);
            byte[] rest = Arrays.copyOfRange(bytes, Math.min(bytes.length, at + random.nextInt(3)), bytes.length);
            bytes = concat(Arrays.copyOf(bytes, at), fragments.bytes(random.nextInt(3)), rest);
        }
        return new RawRequest(bytes, false);
    }

    private RawRequest completeRequest(String line, String headers, byte[] content) {
        String head = line + "\r\nHost: localhost\r\nConnection: close\r\n" + headers + "Content-Length: "
                + content.length + "\r\n\r\n";
        return new RawRequest(concat(latin(head), content), true);
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private static byte[] latin(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] concat(byte[]... pieces) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] piece : pieces) {
            all.writeBytes(piece);
        }
        return all.toByteArray();
    }
}
