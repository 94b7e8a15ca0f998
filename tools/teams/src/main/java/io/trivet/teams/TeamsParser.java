package io.trivet.teams;

import static io.trivet.teams.Teams.require;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.trivet.api.impl.DurationText;
import io.trivet.api.impl.HistoryAges;
import io.trivet.api.impl.SizeText;
import io.trivet.auth.UsersJson;
import io.trivet.core.history.HistoryRule;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Reads a teams file in YAML or JSON. It goes on after an invalid entry, so that one run shows all errors. */
public final class TeamsParser {
    private static final int MAX_ERRORS = 50;
    private static final int MAX_PREFIX_BYTES = 1_024;

    /** JSON is also YAML, unless it is indented with tabs. */
    private static final Pattern JSON_START = Pattern.compile("\\s*\\{\\s*\"");

    private static final Map<String, Function<JsonNode, TeamsEntry>> SECTIONS =
            Map.of("users", TeamsParser::user, "quotas", TeamsParser::quota, "history", TeamsParser::history);

    private final String source;
    private final boolean allowsWildcards;
    private final List<String> errors = new ArrayList<>();
    private final TeamsBuilder teams = new TeamsBuilder();

    private TeamsParser(String source, boolean allowsWildcards) {
        this.source = source;
        this.allowsWildcards = allowsWildcards;
    }

    /**
     * @param source the file's name, for the errors
     * @throws IllegalArgumentException with one line for each error
     */
    public static Teams parse(String source, String text) {
        return new TeamsParser(source, false).parse(text);
    }

    /** A cluster accepts a prefix that ends with a star, so its backup must restore that prefix too. */
    public static Teams parseSaved(JsonObject saved) {
        return new TeamsParser("The backup's teams", true).parse(saved.encode());
    }

    private Teams parse(String text) {
        ObjectMapper mapper = JSON_START.matcher(text).lookingAt() ? new ObjectMapper() : new YAMLMapper();
        mapper.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
        try (JsonParser in = new WithoutAliases(mapper.createParser(text))) {
            read(in);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        require(errors.isEmpty(), String.join("\n", errors));
        return teams.build();
    }

    /** Notes the error that makes the rest of the file unreadable. */
    private void read(JsonParser in) throws IOException {
        try {
            readSections(in);
        } catch (JsonProcessingException invalid) {
            if (invalid.getCause() instanceof MarkedYAMLException yaml) {
                note(yaml.getProblemMark().getLine() + 1, yaml.getProblem());
            } else {
                note(in.currentLocation().getLineNr(), invalid.getOriginalMessage());
            }
        } catch (IllegalArgumentException invalid) {
            note(lineOf(in), invalid.getMessage());
        }
    }

    /** Jackson would read the alias {@code *shop} as the text "shop". */
    private static final class WithoutAliases extends JsonParserDelegate {
        WithoutAliases(JsonParser parser) {
            super(parser);
        }

        @Override
        public JsonToken nextToken() throws IOException {
            JsonToken token = super.nextToken();
            require(!(delegate instanceof YAMLParser yaml && yaml.isCurrentAlias()), "aliases are not supported");
            return token;
        }
    }

    private void readSections(JsonParser in) throws IOException {
        String expected = "expected the sections 'users', 'quotas' and 'history'";
        require(in.nextToken() == JsonToken.START_OBJECT, expected);
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String section = in.currentName();
            require(SECTIONS.containsKey(section), expected + ", but found '" + section + "'");
            require(in.nextToken() == JsonToken.START_ARRAY, "'" + section + "' must be a list; [] is an empty one");
            while (in.nextToken() != JsonToken.END_ARRAY) {
                require(errors.size() < MAX_ERRORS, "the rest is not checked, because there are so many errors");
                require(in.hasToken(JsonToken.START_OBJECT), "an entry of '" + section + "' must have fields");
                readEntry(in, SECTIONS.get(section));
            }
        }
        require(in.nextToken() == null, "the file must have only one document");
    }

    private void readEntry(JsonParser in, Function<JsonNode, TeamsEntry> reader) throws IOException {
        int firstLine = lineOf(in);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        Map<String, Integer> lines = new HashMap<>();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String field = in.currentName();
            lines.put(field, lineOf(in));
            in.nextToken();
            json.set(field, in.<JsonNode>readValueAsTree());
        }
        try {
            if (!allowsWildcards) {
                requireNoWildcards(json);
            }
            teams.add(reader.apply(json));
        } catch (IllegalArgumentException invalid) {
            // The first field that a message names is the wrong one.
            Stream<Integer> named =
                    Stream.of(invalid.getMessage().split("\\W+")).map(lines::get);
            note(named.filter(Objects::nonNull).findFirst().orElse(firstLine), invalid.getMessage());
        }
    }

    private static int lineOf(JsonParser in) {
        return in.currentTokenLocation().getLineNr();
    }

    private void note(int line, String problem) {
        errors.add(source + ", line " + Math.max(line, 1) + ": " + problem.replaceFirst("\\.?$", "."));
    }

    private static TeamsEntry user(JsonNode json) {
        require(!json.has("tokens"), "'tokens' do not belong in this file; 'trivet users token' issues them");
        require(!json.has("emergency"), "only the nodes' users file can have 'emergency' operators");
        return new TeamsEntry.OfUser(UsersJson.readEntry(json));
    }

    private static void requireNoWildcards(JsonNode json) {
        for (String field : List.of("read", "write")) {
            require(
                    json.path(field)
                            .valueStream()
                            .noneMatch(prefix -> prefix.asText().endsWith("*")),
                    "'" + field + "' has no wildcards; omit the *, and use \"\" for all keys");
        }
    }

    private static TeamsEntry quota(JsonNode json) {
        UsersJson.allowOnly(json, "prefix", "size", "keys");
        require(json.has("size") || json.has("keys"), "a quota needs 'size', 'keys' or both");
        Long bytes = json.has("size") ? SizeText.parse(json.get("size").asText()) : null;
        require(bytes == null || bytes > 0, "'size' must be above 0");
        return new TeamsEntry.OfQuota(
                prefix(json), bytes, json.has("keys") ? number(json, "keys", Long.MAX_VALUE) : null);
    }

    private static TeamsEntry history(JsonNode json) {
        UsersJson.allowOnly(json, "prefix", "versions", "for");
        HistoryRule usual = HistoryRule.DEFAULT;
        long versions = json.has("versions") ? number(json, "versions", HistoryRule.MAX_VERSIONS) : usual.versions();
        long age = json.has("for")
                ? DurationText.parseMillis(json.get("for").asText(), HistoryAges.MAX_MILLIS)
                : usual.ageMillis();
        require(
                age >= HistoryAges.MIN_MILLIS && age <= HistoryAges.MAX_MILLIS,
                "'for' must be a duration such as 30d, " + HistoryAges.RANGE);
        return new TeamsEntry.OfHistory(prefix(json), (int) versions, age);
    }

    private static String prefix(JsonNode json) {
        String prefix = UsersJson.requiredText(json, "prefix");
        require(
                !prefix.isEmpty() && prefix.getBytes(StandardCharsets.UTF_8).length <= MAX_PREFIX_BYTES,
                "'prefix' must have 1 to " + MAX_PREFIX_BYTES + " bytes");
        return prefix;
    }

    private static long number(JsonNode json, String field, long max) {
        JsonNode value = json.get(field);
        require(
                value.isIntegralNumber() && value.canConvertToLong() && value.asLong() > 0,
                "'" + field + "' must be a whole number above 0");
        require(value.asLong() <= max, "'" + field + "' must be at most " + max);
        return value.asLong();
    }
}
