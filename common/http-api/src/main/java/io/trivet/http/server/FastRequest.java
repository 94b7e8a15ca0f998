package io.trivet.http.server;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * A plain read, list, write or transaction that has arrived in one piece. The parser accepts only a strict subset of
 * HTTP, about whose meaning no two parsers can disagree.
 */
record FastRequest(HttpMethod method, String uri, MultiMap headers, byte[] body) {

    static final int MAX_BYTES = 16 << 10;

    private static final int MAX_HEAD_BYTES = 2 << 10;
    private static final int MAX_HEADERS = 16;
    private static final int MAX_LENGTH_DIGITS = 5;
    private static final String LINE_END = "\r\n";
    private static final String VERSION = " HTTP/1.1\r\n";
    private static final String KEY_PATH = " /v1/kv/";
    private static final String LIST_PATH = " /v1/kv?";
    private static final String TRANSACTION_PATH = " /v1/txn";
    private static final HttpMethod[] METHODS = {HttpMethod.GET, HttpMethod.PUT, HttpMethod.DELETE, HttpMethod.POST};

    /** These headers affect the body or the connection, or come from a browser. */
    private static final String[] UNUSUAL_HEADERS = {
        "Transfer-Encoding", "Content-Encoding", "Content-Range", "Expect", "Upgrade", "Origin", "Sec-WebSocket-Key1"
    };

    /** Returns empty unless the bytes are exactly one such request. */
    static Optional<FastRequest> parse(byte[] bytes, int maxHeadBytes) {
        int headLimit = Math.min(bytes.length, Math.min(maxHeadBytes, MAX_HEAD_BYTES));
        String text = new String(bytes, 0, headLimit, StandardCharsets.ISO_8859_1);
        int uriStart = text.indexOf(' ') + 1;
        int uriEnd = endOfText(text, uriStart, '!');
        boolean isForKeys = text.startsWith(KEY_PATH, uriStart - 1)
                || text.startsWith(LIST_PATH, uriStart - 1)
                || text.startsWith(TRANSACTION_PATH, uriStart - 1);
        if (isForKeys && text.startsWith(VERSION, uriEnd)) {
            for (HttpMethod method : METHODS) {
                if (method.name().length() == uriStart - 1 && text.startsWith(method.name())) {
                    MultiMap headers = HttpHeaders.headers();
                    int bodyStart = parseHeaders(text, uriEnd + VERSION.length(), headers);
                    return bodyStart > 0 && contentLength(headers) == bytes.length - bodyStart
                            ? Optional.of(new FastRequest(
                                    method,
                                    text.substring(uriStart, uriEnd),
                                    headers,
                                    Arrays.copyOfRange(bytes, bodyStart, bytes.length)))
                            : Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the position of the body, or -1. Each line must read {@code Name: value}, and no name may repeat. */
    private static int parseHeaders(String text, int from, MultiMap headers) {
        int at = from;
        for (int count = 0; !text.startsWith(LINE_END, at); count++) {
            int colon = endOfName(text, at);
            int end = endOfText(text, colon, ' ');
            if (count == MAX_HEADERS
                    || colon == at
                    || !text.startsWith(": ", colon)
                    || !text.startsWith(LINE_END, end)) {
                return -1;
            }
            String name = text.substring(at, colon);
            String value = text.substring(colon + 2, end);
            if (value.startsWith(" ") || value.endsWith(" ") || isUnusual(name, value) || headers.contains(name)) {
                return -1;
            }
            headers.add(name, value);
            at = end + LINE_END.length();
        }
        return headers.contains(HttpHeaders.HOST) ? at + LINE_END.length() : -1;
    }

    private static boolean isUnusual(String name, String value) {
        for (String unusual : UNUSUAL_HEADERS) {
            if (unusual.equalsIgnoreCase(name)) {
                return true;
            }
        }
        return name.equalsIgnoreCase("Connection") && !value.equalsIgnoreCase("keep-alive");
    }

    private static int endOfName(String text, int from) {
        int at = from;
        while (at < text.length() && isNameCharacter(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private static boolean isNameCharacter(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-';
    }

    /** Skips printable ASCII characters that are not below {@code lowest}. */
    private static int endOfText(String text, int from, char lowest) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= lowest && text.charAt(at) <= '~') {
            at++;
        }
        return at;
    }

    /** Returns -1 unless the length is absent or a short, plain number. */
    private static int contentLength(MultiMap headers) {
        String text = Objects.requireNonNullElse(headers.get(HttpHeaders.CONTENT_LENGTH), "0");
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9' || i == MAX_LENGTH_DIGITS) {
                return -1;
            }
        }
        return text.isEmpty() ? -1 : Integer.parseInt(text);
    }
}
