package io.trivet.cli.terminal;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses durations in the format of the HTTP API. */
public final class DurationArgument implements ITypeConverter<Duration> {
    private static final Duration MAX = Duration.ofDays(36_500);

    @Override
    public Duration convert(String text) {
        Matcher part = Pattern.compile("\\G(\\d{1,15})(ms|s|m|h|d)").matcher(text.equals("0") ? "0s" : text);
        Duration sum = Duration.ZERO;
        do {
            if (!part.find()) {
                throw new TypeConversionException("'" + text + "' is not a duration such as 500ms, 30s, 1h30m or 7d.");
            }
            long number = Long.parseLong(part.group(1));
            Duration unit = unit(part.group(2)).getDuration();
            if (number > MAX.minus(sum).toMillis() / unit.toMillis()) {
                throw new TypeConversionException("'" + text + "' is longer than 36500d.");
            }
            sum = sum.plusMillis(number * unit.toMillis());
        } while (part.end() < part.regionEnd());
        return sum;
    }

    private static ChronoUnit unit(String symbol) {
        return switch (symbol) {
            case "ms" -> ChronoUnit.MILLIS;
            case "s" -> ChronoUnit.SECONDS;
            case "m" -> ChronoUnit.MINUTES;
            case "h" -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
    }
}
