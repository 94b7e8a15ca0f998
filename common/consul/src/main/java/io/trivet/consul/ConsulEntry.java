package io.trivet.consul;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.http.service.RequestFieldParser;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key as Consul's clients see it. The fields beside the value are parameters of the key's media type.
 *
 * @param session the ID of the holder, or ""
 * @param ephemeral whether the end of that session deletes the key
 */
record ConsulEntry(
        Bytes key,
        Bytes value,
        long flags,
        String session,
        boolean ephemeral,
        long lockIndex,
        long createIndex,
        long modifyIndex) {
    /** The index of a write that is not committed yet. */
    static final long PENDING = 0;

    /** Indexes of prefixes stay below this number, and raised indexes of keys do not (rule raise-indexes-of-keys). */
    private static final long FIRST_RAISED = 1L << 52;

    /** The second term leads into the half of a plan's fencing numbers in which no home of linked sites starts. */
    private static final long RAISE = FIRST_RAISED + (1L << 41);

    private static final long MAX_18_DIGITS = 999_999_999_999_999_999L;

    /** Users can write any media type through the other APIs. Only this exact form has a meaning. */
    private static final Pattern TYPE = Pattern.compile(RequestFieldParser.OCTET_STREAM
            + "(?:;consul-flags=(?<flags>\\d{1,20}))?"
            + "(?:;consul-session=(?<session>[0-9a-f-]{36})(?<ephemeral>;consul-behavior=delete)?)?"
            + "(?:;consul-lock=(?<lock>\\d{1,18}))?"
            + "(?:;consul-create=(?<create>\\d{1,18}))?");

    /** Leaves room for a release, and for the odd indexes of an absent key (rule index-from-fencing-number). */
    static long indexOf(long fencingNumber) {
        return 4 * fencingNumber;
    }

    /** Returns a key's index as responses show it. */
    private static long raise(long index) {
        return index > PENDING && index < FIRST_RAISED ? index + RAISE : index;
    }

    static ConsulEntry empty(Bytes key) {
        return new ConsulEntry(key, Bytes.EMPTY, 0, "", false, 0, PENDING, PENDING);
    }

    static ConsulEntry of(ListedKey stored) {
        Bytes value = stored.value().orElse(Bytes.EMPTY);
        long index = indexOf(stored.metadata().fencingNumber());
        Matcher type = TYPE.matcher(stored.metadata().contentType());
        if (!type.matches()) {
            return new ConsulEntry(stored.key(), value, 0, "", false, 0, index, index);
        }
        long flags = number(type.group("flags"), 0);
        long createIndex = number(type.group("create"), index);
        String session = type.group("session") == null ? "" : type.group("session");
        return new ConsulEntry(stored.key(), value, flags, "", false, 0, createIndex, index)
                .withHolder(session, type.group("ephemeral") != null, number(type.group("lock"), 0));
    }

    private static long number(String digits, long absent) {
        return digits == null ? absent : new BigInteger(digits).longValue();
    }

    Action toPut() {
        String type = RequestFieldParser.OCTET_STREAM
                + parameter("flags", flags)
                + (isHeld() ? ";consul-session=" + session : "")
                + (ephemeral ? ";consul-behavior=delete" : "")
                + parameter("lock", Math.min(lockIndex, MAX_18_DIGITS))
                + parameter("create", createIndex);
        return new Action.Put(value, type, Action.NO_TTL);
    }

    private static String parameter(String name, long number) {
        return number == 0 ? "" : ";consul-" + name + "=" + Long.toUnsignedString(number);
    }

    boolean isHeld() {
        return !session.isEmpty();
    }

    ConsulEntry released() {
        return withHolder("", false, lockIndex);
    }

    ConsulEntry withValue(Bytes newValue, long newFlags) {
        return new ConsulEntry(key, newValue, newFlags, session, ephemeral, lockIndex, createIndex, modifyIndex);
    }

    ConsulEntry withHolder(String id, boolean deletes, long locks) {
        return new ConsulEntry(key, value, flags, id, deletes, locks, createIndex, modifyIndex);
    }

    ConsulEntry withIndex(long index) {
        return new ConsulEntry(key, value, flags, session, ephemeral, lockIndex, createIndex, index);
    }

    /** The client has the index that {@link #shown} has raised. */
    boolean hasIndex(long index) {
        return index != PENDING && index == raise(modifyIndex);
    }

    /** Only responses have raised indexes. Rows and the hashes of prefixes stay the same. */
    ConsulEntry shown() {
        return new ConsulEntry(
                key, value, flags, session, ephemeral, lockIndex, raise(createIndex), raise(modifyIndex));
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("LockIndex", lockIndex)
                .put("Key", key.text())
                .put("Flags", new BigInteger(Long.toUnsignedString(flags)))
                .put("Value", value.isEmpty() ? null : Base64.getEncoder().encodeToString(value.array()))
                .put("CreateIndex", createIndex == PENDING ? modifyIndex : createIndex)
                .put("ModifyIndex", modifyIndex);
        return isHeld() ? json.put("Session", session) : json;
    }
}
