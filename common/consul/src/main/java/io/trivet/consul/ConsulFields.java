package io.trivet.consul;

import java.util.regex.Pattern;
import java.util.regex.Matcher;
import java.util.Set;
import java.util.Map;
import java.util.Locale;
import java.util.HashSet;
import java.time.Duration;
import java.math.BigInteger;
import java.io.IOException;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.JsonReader;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ApiRequest;
import io.trivet.core.data.Bytes;

/** Parses the numbers, durations and JSON objects of requests. */
final class ConsulFields {
    private static final Pattern DIGITS = Pattern.compile("\\d{1,20}");
    private static final Pattern DURATION_PART = Pattern.compile("\\G(\\d+\\.?\\d*+|\\.\\d+)(ns|us|µs|ms|s|m|h)");
    private static final int MAX_DURATION_CHARS = 64;
private static final int MAX_FIELDS = 32;
    private static final Map<String, Double> NANOS = Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "h", 3600e9);

    private ConsulFields() {}

    static ProblemException invalid(String detail) {
        return new ProblemException(ProblemType.MALFORMED_PARAMETER, detail + " Nothing was changed.");
    }

    static Bytes prefix(ApiRequest request) {
        return request.pathVariable().isEmpty() ? Bytes.EMPTY : RequestFieldParser.keyFromPath(request.pathVariable());
    }

    /** Returns a negative number from 2^63 on (K5). */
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

    /** Passes the names in lower case, and skips fields that are null. */
    static void object(JsonReader input, String what, JsonReader.FieldReader field) throws IOException {
        Set<String> seen = new HashSet<>();
        input.object(what, name -> {
            String lowerCase = name.toLowerCase(Locale.ROOT);
            if (!seen.add(lowerCase) || seen.size() > MAX_FIELDS) {
                throw invalid(what + " has repeated or unknown fields.");
            } else if (!input.isNull()) {
                field.read(lowerCase);
            }
        });
    }
}
