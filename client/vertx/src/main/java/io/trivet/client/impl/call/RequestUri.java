package io.trivet.client.impl.call;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Builds the path and query of a request. */
public final class RequestUri {
    private static final String HEX = "0123456789ABCDEF";
    private final StringBuilder text;

    public RequestUri(String start) {
        text = new StringBuilder(start.length() + 32).append(start);
    }

    /** Adds a query parameter unless its value is null. */
    public RequestUri with(String name, String value) {
        if (value != null) {
            text.append(text.indexOf("?") < 0 ? '?' : '&')
                    .append(name)
                    .append('=')
                    .append(encode(value));
        }
        return this;
    }

    /** Encodes slashes and dots too, because proxies rewrite paths such as {@code /../}. */
    public static String encode(String value) {
        StringBuilder encoded = new StringBuilder(value.length() + 8);
        for (byte b : utf8(value)) {
            if (b > 0 && (Character.isLetterOrDigit(b) || b == '-' || b == '_')) {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(HEX.charAt(b >> 4 & 15)).append(HEX.charAt(b & 15));
            }
        }
        return encoded.toString();
    }

    /** Java would encode an unpaired surrogate as a question mark, and the request would then name another key. */
    public static byte[] utf8(String value) {
        int at = 0;
        while (at < value.length()) {
            int codePoint = value.codePointAt(at);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException("A key or name contains an unpaired UTF-16 surrogate.");
            }
            at += Character.charCount(codePoint);
        }
        return value.getBytes(StandardCharsets.UTF_8);
    }

    public static RequestUri ofKeys(String path, String prefix, String start, String end) {
        Objects.requireNonNull(prefix, "prefix");
        return new RequestUri(path).with("prefix", prefix).with("start", start).with("end", end);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
