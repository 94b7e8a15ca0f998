package io.trivet.auth;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.trivet.core.data.Bytes;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads and writes the users file. Unknown and repeated fields are errors. Otherwise a misspelt {@code read} would give
 * an operator all keys. Errors do not quote rejected values, because somebody may have pasted a token into the file.
 */
public final class UsersJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-fA-F]{64}");

    private UsersJson() {}

    /** @throws IllegalArgumentException with the place and the kind of the first error */
    public static UserDirectory parse(Path file, String content) {
        try {
            JsonNode root = readTree(content);
            allowOnly(root, "users");
            return new UserDirectory(list(root, "users", UsersJson::readEntry).orElseThrow(() -> missing("users")));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(file + " is not valid: " + invalid.getMessage() + ".", invalid);
        }
    }

    /** @throws IllegalArgumentException with the place and the kind of the first error */
    public static ClusterUsers parseCluster(String content) {
        JsonNode root = readTree(content);
        allowOnly(root, "users", "removed");
        return new ClusterUsers(
                list(root, "users", UsersJson::readEntry).orElseThrow(() -> missing("users")),
                list(root, "removed", name -> asText(name, "a name")).orElseThrow(() -> missing("removed")));
    }

    private static JsonNode readTree(String content) {
        try {
            return MAPPER.readTree(content);
        } catch (JsonProcessingException invalid) {
            JsonLocation at = invalid.getLocation();
            String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new IllegalArgumentException("the JSON has a syntax error or a repeated field" + place);
        }
    }

    public static UserEntry readEntry(JsonNode json) {
        allowOnly(
                json,
                "name",
                "role",
                "read",
                "write",
                "common_name",
                "oidc_subjects",
                "oidc_groups",
                "tokens",
                "emergency");
        if (json.has("emergency") && !json.get("emergency").isBoolean()) {
            throw new IllegalArgumentException("'emergency' must be true or false");
        }
        User user = User.of(
                requiredText(json, "name"),
                UserRole.parse(requiredText(json, "role")),
                list(json, "read", prefix -> asText(prefix, "a prefix")),
                list(json, "write", prefix -> asText(prefix, "a prefix")));
        return new UserEntry(
                user,
                list(json, "tokens", UsersJson::readToken).orElse(List.of()),
                text(json, "common_name"),
                new OidcNames(
                        list(json, "oidc_subjects", name -> asText(name, "a subject"))
                                .orElse(List.of()),
                        list(json, "oidc_groups", name -> asText(name, "a group"))
                                .orElse(List.of())),
                json.path("emergency").booleanValue());
    }

    private static StoredToken readToken(JsonNode json) {
        allowOnly(json, "sha256", "expires");
        String hash = requiredText(json, "sha256");
        if (!SHA_256.matcher(hash).matches()) {
            throw new IllegalArgumentException("'sha256' must be 64 hexadecimal digits; 'trivet users' creates tokens");
        }
        try {
            return new StoredToken(
                    Bytes.of(HexFormat.of().parseHex(hash)), Instant.parse(requiredText(json, "expires")));
        } catch (DateTimeParseException invalid) {
            throw new IllegalArgumentException("'expires' must be a time such as 2030-01-31T00:00:00Z");
        }
    }

    public static void allowOnly(JsonNode json, String... fields) {
        String allowed = String.join(", ", fields);
        if (!json.isObject()) {
            throw new IllegalArgumentException("expected an object with the fields: " + allowed);
        }
        json.fieldNames().forEachRemaining(field -> {
            if (!List.of(fields).contains(field)) {
                throw new IllegalArgumentException("the field '" + field + "' is unknown; the fields are: " + allowed);
            }
        });
    }

    private static <T> Optional<List<T>> list(JsonNode json, String field, Function<JsonNode, T> reader) {
        if (!json.has(field)) {
            return Optional.empty();
        }
        if (!json.get(field).isArray()) {
            throw new IllegalArgumentException("'" + field + "' must be an array");
        }
        List<T> elements = new ArrayList<>();
        for (JsonNode element : json.get(field)) {
            try {
                elements.add(reader.apply(element));
            } catch (IllegalArgumentException invalid) {
                throw new IllegalArgumentException(
                        field + "[" + elements.size() + "]: " + invalid.getMessage(), invalid);
            }
        }
        return Optional.of(elements);
    }

    public static String requiredText(JsonNode json, String field) {
        return text(json, field).orElseThrow(() -> missing(field));
    }

    private static Optional<String> text(JsonNode json, String field) {
        return Optional.ofNullable(json.get(field)).map(value -> asText(value, "'" + field + "'"));
    }

    private static String asText(JsonNode value, String description) {
        if (!value.isTextual()) {
            throw new IllegalArgumentException(description + " must be a string");
        }
        return value.textValue();
    }

    private static IllegalArgumentException missing(String field) {
        return new IllegalArgumentException("'" + field + "' is required");
    }

    public static String format(UserDirectory users) {
        return toJson(users.entries()).encodePrettily() + "\n";
    }

    public static JsonObject toJson(ClusterUsers users) {
        return toJson(users.entries()).put("removed", users.removed());
    }

    public static JsonObject toJson(List<UserEntry> entries) {
        return JsonObject.of("users", entries.stream().map(UsersJson::toJson).toList());
    }

    /** Describes a user without any credentials. */
    public static JsonObject toJson(User user) {
        return new JsonObject()
                .put("name", user.name())
                .put("role", user.role().text())
                .put("read", user.read().texts())
                .put("write", user.write().texts());
    }

    public static JsonObject toJson(UserEntry entry) {
        JsonObject json = toJson(entry.user());
        entry.commonName().ifPresent(name -> json.put("common_name", name));
        if (!entry.oidc().equals(OidcNames.NONE)) {
            json.put("oidc_subjects", entry.oidc().subjects())
                    .put("oidc_groups", entry.oidc().groups());
        }
        if (entry.emergency()) {
            json.put("emergency", true);
        }
        return json.put("tokens", entry.tokens().stream().map(UsersJson::toJson).toList());
    }

    private static JsonObject toJson(StoredToken token) {
        return new JsonObject()
                .put("sha256", HexFormat.of().formatHex(token.sha256().array()))
                .put("expires", token.expires().toString());
    }
}
