package io.trivet.consul;

import java.util.List;
import java.time.Duration;
import java.io.IOException;
import io.vertx.core.json.JsonObject;
import io.trivet.http.service.JsonReader;
import io.trivet.http.server.ProblemType;

/** Parses the body that creates a session. */
final class SessionParser {
    private static final Duration MIN_TTL = Duration.ofSeconds(1);
    private static final Duration MAX_TTL = Duration.ofDays(1);

    /** A lock delay without a unit counts seconds below this number, and otherwise nanoseconds. */
    private static final long MIN_NANOS = 1_000;

    private String name = "";
    private String ttl = "";
    private String behavior = "";
    private Duration lockDelay = Duration.ofSeconds(15);
    private boolean declinesChecks;

    private SessionParser() {}

    static JsonObject parse(byte[] body) {
        SessionParser parser = new SessionParser();
        return body.length == 0 ? parser.toFields() : JsonReader.read(body, parser::read);
    }

    private JsonObject read(JsonReader input) throws IOException {
        ConsulFields.object(input, "A session", field -> {
            switch (field) {
                case "name" -> name = input.string(field);
                case "ttl" -> ttl = input.string(field);
                case "behavior" -> behavior = input.string(field);
                case "lockdelay" -> lockDelay = lockDelay(input);
                case "node" -> requireNoCheck(input.string(field).isEmpty());
                case "checks", "nodechecks", "servicechecks" -> {
                    input.array(field, 1, index -> requireNoCheck(false));
                    declinesChecks |= !field.equals("servicechecks");
                }
                // Some clients send the same class that they receive.
                case "id", "createindex", "modifyindex" -> input.verbatim();
                default -> throw input.unknownField(field, "Name, TTL, LockDelay, Behavior, Checks");
            }
        });
        return toFields();
    }

    private static Duration lockDelay(JsonReader input) throws IOException {
        if (input.isString()) {
            return ConsulFields.duration("LockDelay", input.string("LockDelay"));
        }
        long number = Math.max(0, input.integer("LockDelay"));
        return number < MIN_NANOS ? Duration.ofSeconds(number) : Duration.ofNanos(number);
    }

    private JsonObject toFields() {
        if (!List.of("", "release", "delete").contains(behavior)) {
            throw ConsulFields.invalid("'Behavior' must be release or delete.");
        }
        Duration time = ttl.isEmpty() ? Duration.ZERO : ConsulFields.duration("TTL", ttl);
        if (time.isZero()) {
            requireNoCheck(declinesChecks);
        } else if (time.compareTo(MIN_TTL) < 0 || time.compareTo(MAX_TTL) > 0) {
            throw ConsulDialect.as500(ProblemType.MALFORMED_CONTENT, "Invalid Session TTL. Nothing was changed. Use 1s to 24h.");
        }
        return JsonObject.of("Name", name, "TTL", ttl, "LockDelay", lockDelay.toNanos())
                .put("Behavior", behavior.isEmpty() ? "release" : behavior);
    }

    private static void requireNoCheck(boolean hasNone) {
        if (!hasNone) {
            throw ConsulFields.invalid("Trivet runs no health checks, so they cannot end a session."
                    + " Give the session a TTL, and name no node or check.");
        }
    }
}
