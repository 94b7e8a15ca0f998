package io.trivet.consul;

import io.trivet.core.data.Bytes;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.RequestFieldParser;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the numbers, durations and JSON objects of requests. */
final class ConsulFields {
    private static final Pattern DIGITS = Pattern.compile("\\d{1,20}");
    private static final Pattern DURATION_PART = Pattern.compile("\\G(\\d+\\.?\\d*+|\\.\\d+)(ns|us|µs|ms|s|m|h)");
    private static final int MAX_DURATION_CHARS = 64;
    private static final Map<String, Double> NANOS =
            Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "h", 3600e9);

    private final Map<String, Bytes> fields = new HashMap<>();

    /** Reads a JSON object. The case of its names does not matter, and null or "" means that a field is absent. */
    ConsulFields(byte[] json, String knownNames) {
        List<String> known = List.of(knownNames.split(", "));
        JsonReader.read(json, input -> {
            input.object("A session or an operation", given -> {
                Optional<String> name =
                        known.stream().filter(given::equalsIgnoreCase).findAny();
                fields.put(name.orElseThrow(() -> input.unknownField(given, knownNames)), Bytes.of(input.verbatim()));
            });
            return fields.values().removeAll(List.of(Bytes.utf8("null"), Bytes.utf8("\"\"")));
        });
    }

    Optional<Bytes> json(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    String text(String name, String absent) {
        return json(name)
                .map(json -> JsonReader.read(json.array(), input -> input.longString(name)))
                .orElse(absent);
    }

    long number(String name) {
        return unsigned(name, json(name).map(Bytes::text).orElse("0"));
    }

    /** Treats these fields as absent if their JSON matches. */
    void ignore(Pattern json, String... names) {
        for (String name : names) {
            fields.computeIfPresent(
                    name, (same, given) -> json.matcher(given.text()).matches() ? null : given);
        }
    }

    /** Refuses these fields, unless they are empty arrays. */
    void refuse(String reason, String... names) {
        Stream<Bytes> given = Stream.of(names).flatMap(name -> json(name).stream());
        if (given.anyMatch(json -> !json.text().matches("\\[\\s*]"))) {
            throw invalid(reason);
        }
    }

    static ProblemException invalid(String detail) {
        return ProblemException.malformedParameter(detail + " Nothing was changed.");
    }

    static ProblemException tooLarge(String detail, String advice) {
        return new ProblemException(ProblemType.CONTENT_TOO_LARGE, detail + " Nothing was changed. " + advice);
    }

    static Bytes prefix(ApiRequest request) {
        return request.pathVariable().isEmpty() ? Bytes.EMPTY : RequestFieldParser.keyFromPath(request.pathVariable());
    }

    /** Returns a negative number from 2^63 on (rule flags-are-unsigned). */
    static long unsigned(String name, String text) {
        if (!DIGITS.matcher(text).matches() || new BigInteger(text).bitLength() > Long.SIZE) {
            throw invalid("'" + name + "' must be an unsigned 64-bit integer.");
        }
        return Long.parseUnsignedLong(text);
    }

    static Duration duration(String name, String text) {
        Matcher part = DURATION_PART.matcher(text.equals("0") ? "0s" : text);
        double nanos = 0;
        while (text.length() <= MAX_DURATION_CHARS && part.find()) {
            nanos += Double.parseDouble(part.group(1)) * NANOS.get(part.group(2));
            if (part.end() == part.regionEnd()) {
                return Duration.ofNanos(Math.round(nanos));
            }
        }
        throw invalid("'" + name + "' must be a duration, such as 15s or 1.5m.");
    }
}
