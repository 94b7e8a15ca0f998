package io.trivet.consul;

import io.trivet.api.impl.KeyHash;
import io.trivet.auth.Privilege;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The record of a session. Its fields are those that clients see, and the owner. */
record ConsulSession(ListedKey stored, JsonObject fields) {
    static final Bytes PREFIX = ClusterAccess.recordKey("sessions/");
    static final String OWNER = "Owner";

    /** The media type of a record whose session has ended. */
    static final String ENDED = "application/x-ended";

    /** A record outlives its session by more than any lock delay or request (rule session-lasts-twice-its-ttl). */
    static final long KEPT_MILLIS = 90_000;

    /** An ID starts with its owner's hash and a random digit, which gives 16 groups (rule limit-sessions-per-user). */
    private static final int GROUP_CHARS = 8;

    private static final long MAX_LOCK_DELAY_MILLIS = 60_000;
    private static final Pattern DEFAULT_CHECKS = Pattern.compile("\\[\\s*\"serfHealth\"\\s*]");
    private static final String NO_CHECKS = "Trivet has no health checks. Set a TTL, and name no node or check.";

    /** Some clients send all fields that they receive, so the last three are ignored. */
    private static final String FIELDS =
            "Name, TTL, LockDelay, Behavior, Node, Checks, NodeChecks, ServiceChecks, ID, CreateIndex, ModifyIndex";

    static JsonObject parseFields(byte[] body) {
        ConsulFields given = new ConsulFields(body.length == 0 ? new byte[] {'{', '}'} : body, FIELDS);
        String behavior = given.text("Behavior", "release");
        Duration ttl = ConsulFields.duration("TTL", given.text("TTL", "0"));
        if (!ttl.isZero()) {
            given.ignore(DEFAULT_CHECKS, "Checks", "NodeChecks");
        }
        given.refuse(NO_CHECKS, "Node", "Checks", "NodeChecks", "ServiceChecks");
        boolean declinesChecks =
                Stream.of("Checks", "NodeChecks").map(given::json).anyMatch(Optional::isPresent);
        if (!List.of("release", "delete").contains(behavior)) {
            throw ConsulFields.invalid("'Behavior' must be release or delete.");
        } else if (ttl.isZero() && !declinesChecks) {
            throw ConsulFields.invalid(NO_CHECKS);
        } else if (!ttl.isZero() && ttl.toSeconds() < 1 || ttl.compareTo(Duration.ofDays(1)) > 0) {
            throw ConsulDialect.as500(ProblemType.MALFORMED_CONTENT, "Invalid Session TTL. Use 1s to 24h.");
        }
        return JsonObject.of("Name", given.text("Name", ""), "TTL", given.text("TTL", ""), "Behavior", behavior)
                .put("LockDelay", lockDelay(given).toNanos());
    }

    /** A small number counts seconds, and a large number nanoseconds. */
    private static Duration lockDelay(ConsulFields given) {
        Optional<String> number = given.json("LockDelay").map(Bytes::text).filter(json -> json.matches("\\d+"));
        Optional<String> withUnit = number.map(digits -> digits + (digits.length() <= 3 ? "s" : "ns"));
        return ConsulFields.duration("LockDelay", withUnit.orElseGet(() -> given.text("LockDelay", "15s")));
    }

    static String newId(String owner) {
        String hash = HexFormat.of().toHexDigits(KeyHash.hash(Bytes.utf8(owner).array()));
        return hash.substring(0, GROUP_CHARS - 1) + UUID.randomUUID().toString().substring(GROUP_CHARS - 1);
    }

    static Bytes keyOf(String id) {
        return ClusterAccess.recordKey(folderOf(id) + id);
    }

    static KeySpan groupOf(String id) {
        return KeySpan.of(ClusterAccess.recordKey(folderOf(id)), Bytes.EMPTY);
    }

    /** A forged holder may have an ID of any length. */
    private static String folderOf(String id) {
        return "sessions/@" + id.substring(0, Math.min(id.length(), GROUP_CHARS)) + "/";
    }

    static ConsulSession of(ListedKey stored) {
        return new ConsulSession(
                stored, new JsonObject(stored.value().orElseThrow().text()));
    }

    /** Clients rely on a session that lasts twice its TTL (rule session-lasts-twice-its-ttl). */
    static long ttlMillis(JsonObject fields) {
        String text = fields.getString("TTL");
        long millis = text.isEmpty() ? 0 : ConsulFields.duration("TTL", text).toMillis();
        return millis == 0 ? Action.NO_TTL : 2 * millis + KEPT_MILLIS;
    }

    boolean isLive() {
        return !stored.metadata().contentType().equals(ENDED);
    }

    /** Returns when the session has ended, or when it is due without a renewal. */
    long endsAt() {
        return stored.expiresAt() - KEPT_MILLIS;
    }

    long lockDelayLeft(long agreedTime) {
        long delay = Math.min(MAX_LOCK_DELAY_MILLIS, fields.getLong("LockDelay") / 1_000_000);
        return isLive() ? 0 : Math.max(0, Math.min(delay, endsAt() + delay - agreedTime));
    }

    boolean deletesKeys() {
        return fields.getString("Behavior").equals("delete");
    }

    /** Holds until the session ends, because a renewal keeps the ETag. */
    Precondition whileLive() {
        return Precondition.ifMatch(stored.etag());
    }

    /** An operator with fewer keys could otherwise delete other keys, by ending their session. */
    boolean isUsableBy(Caller caller) {
        return isOwnedBy(caller) || caller.identity().users().stream().anyMatch(user -> user.has(Privilege.ADMIN));
    }

    /** Any user of a person counts, because a session is created before its keys are known. */
    private boolean isOwnedBy(Caller caller) {
        return caller.identity().users().stream().anyMatch(user -> user.name().equals(fields.getString(OWNER)));
    }

    void requireUsableBy(Caller caller) {
        if (!isUsableBy(caller)) {
            throw new ProblemException(
                    ProblemType.KEY_NOT_ALLOWED, "Another user owns the session. Nothing was changed.");
        }
    }

    /** An operator needs the owner to find the sessions that a removed user has left. */
    JsonObject toListedJson(Caller reader) {
        return isOwnedBy(reader) ? toJson() : toJson().put(OWNER, fields.getString(OWNER));
    }

    JsonObject toJson() {
        JsonObject json = fields.copy().put("NodeChecks", List.of()).putNull("ServiceChecks");
        json.remove(OWNER);
        return json.put("CreateIndex", 1).put("ModifyIndex", 1);
    }
}
