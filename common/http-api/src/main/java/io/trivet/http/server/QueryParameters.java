package io.trivet.http.server;

import static io.trivet.http.server.ProblemException.malformedParameter;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The decoded query parameters of a request. A repeated parameter is ambiguous and is rejected. */
public final class QueryParameters {
    private final Map<String, String> values;

    private QueryParameters(Map<String, String> values) {
        this.values = values;
    }

    public static QueryParameters parse(String raw) {
        if (raw.isEmpty()) {
            return new QueryParameters(Map.of());
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String part : raw.split("&")) {
            int equals = part.indexOf('=');
            String name = decode(equals < 0 ? part : part.substring(0, equals));
            String value = equals < 0 ? "" : decode(part.substring(equals + 1));
            if (!part.isEmpty() && values.put(name, value) != null) {
                throw malformedParameter("The query parameter '" + name + "' must appear only once.");
            }
        }
        return new QueryParameters(values);
    }

    /** In a query, unlike in a path, a plus sign means a space. Forms and most client libraries encode it that way. */
    private static String decode(String raw) {
        return StrictDecoding.percentDecode(raw.replace('+', ' '))
                .flatMap(StrictDecoding::decodeUtf8)
                .orElseThrow(() ->
                        malformedParameter("The query must be percent-encoded UTF-8. Write %25 for a literal '%'."));
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Rejects unknown parameters. Otherwise a misspelt {@code ttl} would create a key that never expires. */
    public void allowOnly(Set<String> known) {
        if (known.containsAll(values.keySet())) {
            return;
        }
        String unknown = values.keySet().stream()
                .filter(name -> !known.contains(name))
                .findFirst()
                .orElseThrow();
        String accepted =
                known.isEmpty() ? "no parameters" : known.stream().sorted().collect(Collectors.joining(", "));
        throw new ProblemException(
                ProblemType.UNKNOWN_PARAMETER,
                "Unknown query parameter '" + unknown + "'. This endpoint accepts " + accepted + ".");
    }
}
