package io.trivet.http.service;

import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times as query parameters have them: an integer and a unit. */
public final class Durations {
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,15})(ms|s|m|h|d)");
    private static final long MIN_TIMEOUT_MILLIS = 100;
    private static final long MAX_TIMEOUT_MILLIS = 30_000;
    private static final long MAX_TTL_MILLIS = toMillis(36_500, "d");

    private Durations() {}

    /** How long a value is to live, in milliseconds. */
    public static OptionalLong ttlMillis(QueryParameters query) {
        return query.get("ttl").map(Durations::ttlMillis).map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    public static long ttlMillis(String text) {
        return parseDuration("ttl", text, 1, MAX_TTL_MILLIS, "such as 60s, between 1ms and 36500d");
    }

    /** How long the client waits, in milliseconds. */
    public static long timeoutMillis(QueryParameters query, long defaultMillis) {
        return query.get("timeout")
                .map(text -> parseDuration(
                        "timeout", text, MIN_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS, "such as 2s, between 100ms and 30s"))
                .orElse(defaultMillis);
    }

    /** How long an answer may be held back, in milliseconds. */
    public static long waitMillis(String text) {
        return parseDuration(
                "wait", text, MIN_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS, "such as 30s, between 100ms and 30s");
    }

    private static long parseDuration(String name, String text, long min, long max, String range) {
        Matcher matcher = DURATION.matcher(text);
        long millis = matcher.matches() ? toMillis(Long.parseLong(matcher.group(1)), matcher.group(2)) : -1;
        if (millis < min || millis > max) {
            throw new ProblemException(
                    ProblemType.MALFORMED_PARAMETER,
                    "'" + name + "' is an integer with a unit (ms, s, m, h or d), " + range + ".");
        }
        return millis;
    }

    /** Below 0 when it is beyond counting. */
    private static long toMillis(long number, String unit) {
        long factor = switch (unit) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            default -> 86_400_000;
        };
        return number > Long.MAX_VALUE / factor ? -1 : number * factor;
    }
}
