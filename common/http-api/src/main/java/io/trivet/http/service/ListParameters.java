package io.trivet.http.service;

import static io.trivet.http.server.ProblemException.malformedParameter;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.listing.KeyListing;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.StrictDecoding;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The query parameters that select one page of a listing.
 *
 * @param after the last key of the previous page, or empty for the first page
 */
public record ListParameters(Bytes after, int limit, boolean values) {
    /** Distinguishes a page token from a plain key. Users may build tokens, so this format must stay. */
    private static final byte TOKEN_VERSION = 1;

    public static ListParameters of(QueryParameters query, int defaultLimit, int maxLimit) {
        return new ListParameters(
                query.get("after").map(ListParameters::decodeToken).orElse(Bytes.EMPTY),
                query.get("limit").map(text -> limit(text, maxLimit)).orElse(defaultLimit),
                flag(query, "values"));
    }

    public static KeySpan span(QueryParameters query) {
        Bytes start = keyPart(query, "start");
        Bytes end = keyPart(query, "end");
        if (!end.isEmpty() && start.compareTo(end) > 0) {
            throw malformedParameter(
                    "'start' is above 'end'. Nothing was changed. Swap them, also for a reverse list.");
        }
        Bytes prefix = Bytes.utf8(query.get("prefix").orElse(""));
        return new KeySpan(
                prefix,
                start,
                end,
                flag(query, "reverse"),
                keyPart(query, "delimiter"),
                Bytes.EMPTY,
                flag(query, "deleted"),
                0);
    }

    /** Rejects an empty text, because an unset variable in a script must not widen a deletion. */
    private static Bytes keyPart(QueryParameters query, String name) {
        Bytes bytes = Bytes.utf8(query.get(name).orElse(""));
        if (query.has(name) && (bytes.isEmpty() || bytes.length() > RequestFieldParser.MAX_KEY_BYTES)) {
            throw malformedParameter("'" + name + "' must have 1 to " + RequestFieldParser.MAX_KEY_BYTES + " bytes.");
        }
        return bytes;
    }

    public static String encodeToken(Bytes lastKey) {
        byte[] bytes = new byte[lastKey.length() + 1];
        bytes[0] = TOKEN_VERSION;
        System.arraycopy(lastKey.array(), 0, bytes, 1, lastKey.length());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static Bytes decodeToken(String token) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(token);
            boolean valid = bytes.length > 1
                    && bytes.length <= RequestFieldParser.MAX_KEY_BYTES + 1
                    && bytes[0] == TOKEN_VERSION;
            byte[] key = valid ? Arrays.copyOfRange(bytes, 1, bytes.length) : new byte[0];
            if (valid && StrictDecoding.isUtf8(key)) {
                return Bytes.of(key);
            }
            throw new IllegalArgumentException("not a page token");
        } catch (IllegalArgumentException noToken) {
            throw malformedParameter("'after' must be the 'next' value of the previous page.");
        }
    }

    public static int limit(String text, int max) {
        return (int) RequestFieldParser.integer("limit", text, 1, max);
    }

    public static boolean flag(QueryParameters query, String name) {
        return switch (query.get(name).orElse("false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw malformedParameter("'" + name + "' must be true or false.");
        };
    }

    /**
     * A page as the client receives it.
     *
     * @param next the token to send as {@code after}; empty on the last page
     */
    public record ResultPage(List<ListedKey> items, Optional<String> next) {
        static ResultPage of(KeyListing.Page page) {
            Optional<ListedKey> last = page.items().stream().reduce((earlier, later) -> later);
            return new ResultPage(page.items(), last.filter(any -> page.more()).map(item -> encodeToken(item.key())));
        }

        /** Keeps the first matching items. The result may be empty, and still have a next page. */
        public ResultPage filter(Predicate<ListedKey> wanted, int limit) {
            List<ListedKey> kept =
                    items.stream().filter(wanted).limit(limit + 1L).toList();
            return kept.size() <= limit
                    ? new ResultPage(kept, next)
                    : new ResultPage(
                            kept.subList(0, limit),
                            Optional.of(encodeToken(kept.get(limit - 1).key())));
        }
    }
}
