package io.trivet.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses and describes the values of a setting, such as durations, sizes or ports.
 *
 * @param allowedValues a noun phrase for the settings reference; error messages put "is not" before it
 * @param parser throws {@link IllegalArgumentException} for an invalid value
 */
public record SettingType<T>(String allowedValues, Function<String, T> parser) {
    public static final SettingType<String> TEXT = new SettingType<>("a string", SettingType::requireNonEmpty);

    /** Safe to use without escaping in addresses, file names and metric labels. */
    public static final SettingType<String> NAME = TEXT.where(
            text -> text.matches("[A-Za-z0-9]([A-Za-z0-9_-]{0,61}[A-Za-z0-9])?"),
            "a name of up to 63 letters, digits, - and _ that starts and ends with a letter or digit");

    public static final SettingType<Boolean> BOOLEAN = new SettingType<>("true or false", SettingType::parseBoolean);
    public static final SettingType<Integer> PORT = integer(1, 65_535);
    public static final SettingType<Integer> PORT_OR_ANY =
            new SettingType<>("a port number, or 0 for any free port", integer(0, 65_535)::parse);
    public static final SettingType<Duration> DURATION =
            new SettingType<>("a duration such as 300ms, 6s or 1m", SettingType::parseDuration);
    public static final SettingType<Long> SIZE =
            new SettingType<>("a size such as 512B, 64KiB or 4MiB", SettingType::parseSize);
    public static final SettingType<HostPort> HOST_PORT = new SettingType<>("a host:port address", HostPort::parse);
    public static final SettingType<URI> URL = new SettingType<>("a URL", SettingType::parseUrl);
    public static final SettingType<Path> PATH = new SettingType<>("a path", text -> Path.of(requireNonEmpty(text)));

    private static final Map<String, Long> TIME_UNITS = Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L);
    private static final Map<String, Long> SIZE_UNITS =
            Map.of("B", 1L, "KiB", 1L << 10, "MiB", 1L << 20, "GiB", 1L << 30);
    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,18})\\s*([A-Za-z]+)");

    public static SettingType<Integer> integer(int min, int max) {
        return new SettingType<>("a number from " + min + " to " + max, text -> {
            int value = Integer.parseInt(text);
            if (value < min || value > max) {
                throw new IllegalArgumentException(text);
            }
            return value;
        });
    }

    public static <E extends Enum<E>> SettingType<E> oneOf(Class<E> type) {
        String names = Arrays.stream(type.getEnumConstants())
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" or "));
        return new SettingType<>(names, text -> Enum.valueOf(type, text.toUpperCase(Locale.ROOT)));
    }

    /** In JSON, the list may also be an array. */
    public static <T> SettingType<List<T>> listOf(SettingType<T> element) {
        return new SettingType<>(
                "a comma-separated list, each item " + element.allowedValues(),
                text -> Arrays.stream(text.split(","))
                        .map(String::trim)
                        .filter(part -> !part.isEmpty())
                        .map(element::parse)
                        .toList());
    }

    /**
     * @throws IllegalArgumentException with a message that is meant to follow the setting's name
     */
    public T parse(String text) {
        try {
            return parser.apply(text.trim());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new IllegalArgumentException("is not " + allowedValues, e);
        }
    }

    /** Restricts this type. The description replaces {@link #allowedValues}. */
    public SettingType<T> where(Predicate<T> allowed, String description) {
        return new SettingType<>(description, text -> {
            T value = parser.apply(text);
            if (!allowed.test(value)) {
                throw new IllegalArgumentException(description);
            }
            return value;
        });
    }

    private static String requireNonEmpty(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("empty");
        }
        return text;
    }

    private static boolean parseBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException(text);
        };
    }

    private static Duration parseDuration(String text) {
        return Duration.ofMillis(parseQuantity(text, TIME_UNITS));
    }

    private static long parseSize(String text) {
        return parseQuantity(text, SIZE_UNITS);
    }

    private static long parseQuantity(String text, Map<String, Long> units) {
        Matcher matcher = QUANTITY.matcher(text);
        if (!matcher.matches() || !units.containsKey(matcher.group(2))) {
            throw new IllegalArgumentException(text);
        }
        return Math.multiplyExact(Long.parseLong(matcher.group(1)), units.get(matcher.group(2)));
    }

    private static URI parseUrl(String text) {
        URI url = URI.create(text);
        if (!url.isAbsolute()) {
            throw new IllegalArgumentException(text);
        }
        return url;
    }
}
