package io.trivet.api;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lets one user see their earlier reads and writes at every linked site. Pass it to {@link ReadOptions#setSession} and
 * {@link WriteOptions#setSession}. A site that lacks the data waits for it, and then fails the call with the type
 * {@code site-behind}.
 *
 * <p>You can share a session between threads, and between the clients of different sites. A call sees the calls of its
 * session that ended before it started, except writes with an unknown outcome.
 */
public final class CausalSession {
    private static final String NEW = "new";
    private static final int MAX_TOKENS = 16;
    private static final Pattern TOKEN = Pattern.compile("([a-z0-9-]{1,32}\\.\\d{1,4}):(\\d{1,18})");

    /** The highest round of each site id. Only concurrent calls at different sites leave more than one entry. */
    private final Map<String, Long> rounds = new TreeMap<>();

    /** Starts a session that has seen nothing. */
    public CausalSession() {}

    /**
     * Continues a session from the result of {@link #export()}, or from the HTTP header {@code Trivet-Session}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static CausalSession parse(String text) {
        CausalSession session = new CausalSession();
        session.advance(NEW, text);
        return session;
    }

    /** Returns the session's present state as a short text, which needs no escaping in a cookie or a URL. */
    public String export() {
        return header().replace(',', '~');
    }

    /** Returns the HTTP header {@code Trivet-Session} for the next request. The clients call this method for you. */
    public synchronized String header() {
        return rounds.isEmpty()
                ? NEW
                : rounds.entrySet().stream()
                        .map(round -> round.getKey() + ":" + round.getValue())
                        .collect(Collectors.joining(","));
    }

    /**
     * Replaces the tokens of a request's header with those of its response. Tokens that other calls have added
     * meanwhile stay. The clients call this method for you.
     *
     * @throws IllegalArgumentException if a header is malformed; the session then stays the same
     */
    public synchronized void advance(String sent, String received) {
        Map<String, Long> added = roundsOf(received);
        roundsOf(sent).forEach(rounds::remove);
        added.forEach((site, round) -> rounds.merge(site, round, Math::max));
    }

    private static Map<String, Long> roundsOf(String text) {
        Map<String, Long> parsed = new TreeMap<>();
        if (text.equals(NEW)) {
            return parsed;
        }
        for (String part : text.split("[,~]", MAX_TOKENS)) {
            Matcher token = TOKEN.matcher(part.strip());
            if (!token.matches()) {
                throw new IllegalArgumentException(
                        "A causal session must be 'new', or up to " + MAX_TOKENS + " tokens such as 'eu.1:42'.");
            }
            parsed.merge(token.group(1), Long.valueOf(token.group(2)), Math::max);
        }
        return parsed;
    }

    @Override
    public String toString() {
        return export();
    }
}
