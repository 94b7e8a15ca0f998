package io.trivet.http.server;

import java.util.Optional;

/**
 * The target of a request (RFC 9112, section 3.2). The path is neither decoded nor normalized, because keys may contain
 * slashes and dots.
 *
 * @param query the text after the question mark; may be empty
 * @param authority present if the target is an absolute URI; it overrides the Host header
 */
public record RequestTarget(String path, String query, Optional<String> authority) {
    private static final String ASTERISK = "*";

    public static RequestTarget parse(String uri) {
        for (int i = 0; i < uri.length(); i++) {
            char c = uri.charAt(i);
            if (c <= ' ' || c >= 0x7F || c == '#') {
                throw malformed("The URL must contain only printable ASCII and no '#'."
                        + " Percent-encode other characters, for example '#' as %23.");
            }
        }
        if (uri.startsWith("/")) {
            return of(uri, Optional.empty());
        }
        if (uri.equals(ASTERISK)) {
            return new RequestTarget(ASTERISK, "", Optional.empty());
        }
        return absolute(uri);
    }

    /** Returns true for the target of {@code OPTIONS *}. */
    public boolean isAsterisk() {
        return path.equals(ASTERISK);
    }

    private static RequestTarget absolute(String uri) {
        int begin = startsWith(uri, "http://") ? 7 : startsWith(uri, "https://") ? 8 : -1;
        if (begin < 0) {
            throw malformed("The request target must begin with a slash, or with http:// and a host.");
        }
        int end = begin;
        while (end < uri.length() && uri.charAt(end) != '/' && uri.charAt(end) != '?') {
            end++;
        }
        String rest = uri.substring(end);
        return of(rest.startsWith("/") ? rest : "/" + rest, Optional.of(uri.substring(begin, end)));
    }

    private static RequestTarget of(String pathAndQuery, Optional<String> authority) {
        int mark = pathAndQuery.indexOf('?');
        return mark < 0
                ? new RequestTarget(pathAndQuery, "", authority)
                : new RequestTarget(pathAndQuery.substring(0, mark), pathAndQuery.substring(mark + 1), authority);
    }

    private static boolean startsWith(String uri, String prefix) {
        return uri.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    private static ProblemException malformed(String detail) {
        return new ProblemException(ProblemType.MALFORMED_REQUEST, detail);
    }
}
