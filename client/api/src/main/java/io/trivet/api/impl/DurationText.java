package io.trivet.api.impl;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads durations such as {@code 1h30m}. The HTTP API and the command line accept the same texts. */
public final class DurationText {
    private static final Pattern PART = Pattern.compile("\\G([0-9]{1,15})(ms|s|m|h|d)");

    private DurationText() {}

    /** Returns -1 for a malformed duration, and {@link Long#MAX_VALUE} for one above the maximum. */
    public static long parseMillis(String text, long max) {
        Matcher part = PART.matcher(text);
        long sum = 0;
        while (part.find()) {
            long number = Long.parseLong(part.group(1));
            long unit = unitMillis(part.group(2));
            if (number > (max - sum) / unit) {
                return Long.MAX_VALUE;
            }
            sum += number * unit;
            if (part.end() == text.length()) {
                return sum;
            }
        }
        return -1;
    }

    /** Returns a text such as "90m", in the largest unit that loses nothing. */
    public static String format(long millis) {
        String unit = Stream.of("d", "h", "m", "s")
                .filter(each -> millis % unitMillis(each) == 0)
                .findFirst()
                .orElse("ms");
        return millis / unitMillis(unit) + unit;
    }

    private static long unitMillis(String unit) {
        return switch (unit) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            default -> 86_400_000;
        };
    }
}
