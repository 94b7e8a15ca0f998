package io.trivet.simulation.workload;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.watch.Change;
import io.trivet.fixture.SimWallClock;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.Selection;
import io.trivet.simulation.answer.ShownEntry;
import io.trivet.simulation.answer.ShownPage;
import io.trivet.simulation.answer.TrueState;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Translates chosen rows and answers into the plain records of the {@link AnswerCheck}. Times are in microseconds. */
public final class SimAnswers {
    /** The clock of each machine is ahead by less than this. */
    public static final int CLOCK_SKEW_MILLIS = 20;

    private SimAnswers() {}

    /** Each byte becomes one character, so the names have the order of the keys. */
    public static String nameOf(Bytes key) {
        return new String(key.array(), StandardCharsets.ISO_8859_1);
    }

    /** Returns the names of the metadata of a key, and of the further fields that are wanted. */
    public static Set<String> fields(boolean withValue, String... further) {
        Set<String> names = new HashSet<>(
                fieldsOf(KeyMetadata.NONE, Optional.of(Bytes.EMPTY).filter(any -> withValue))
                        .keySet());
        names.addAll(List.of(further));
        return names;
    }

    /** An answer that shows an internal key is wrong, so the check must not know these keys. */
    static void addChosen(AnswerCheck check, Bytes key, Row row, long now) {
        if (!SitePlan.isInternal(key)) {
            check.addState(nameOf(key), stateOf(row, now));
            row.state()
                    .intent()
                    .flatMap(Intent::next)
                    .ifPresent(next -> check.addIntent(nameOf(key), stateOf(new Row(row.stamp(), next), now)));
        }
    }

    private static TrueState stateOf(Row row, long now) {
        KeyState state = row.state();
        Map<String, Object> fields = fieldsOf(metadataOf(state), state.content().value());
        fields.put("stamp", row.stamp());
        if (!state.history().isEmpty()) {
            fields.put("history", state.history().encodedBytes());
        }
        Optional<RecentOperations.Entry> write = state.recent().operations().stream()
                .filter(entry -> !entry.reply().isDecline() && entry.reply().fencingNumber() == state.fencingNumber())
                .findFirst();
        fields.put("kind", kindsOf(row, write));
        long expiryMicros = (state.expiresAt() - SimWallClock.START) * 1_000;
        return new TrueState(
                state.fencingNumber(),
                state.version(),
                fields,
                now,
                !state.history().isEmpty(),
                Optional.of(new TrueState.Expiry(expiryMicros - 1_000 * CLOCK_SKEW_MILLIS, expiryMicros, Map.of()))
                        .filter(expiry -> state.expiresAt() != KeyState.NEVER),
                write.map(entry -> entry.id().toString()));
    }

    /** A tombstone does not store its cause. So a row that has been written again may call an expiry a delete. */
    private static Object kindsOf(Row row, Optional<RecentOperations.Entry> write) {
        if (row.state().isPresent()) {
            return Change.Kind.PUT;
        } else if (write.filter(entry -> entry.reply().kind() == WriteReply.Kind.DELETED)
                .isPresent()) {
            return Change.Kind.DELETE;
        }
        boolean isWrittenAgain = row.stamp().step() != row.state().etag().step();
        return isWrittenAgain ? (Predicate<Object>) kind -> kind != Change.Kind.PUT : Change.Kind.EXPIRE;
    }

    private static KeyMetadata metadataOf(KeyState state) {
        return new KeyMetadata(
                state.etag(),
                state.version(),
                state.expiresAt(),
                state.writtenAt(),
                state.content().mediaType(),
                state.content().length(),
                state.fencingNumber());
    }

    /** Returns the answer of a GET as a page with one key, because it limits what later lists may show. */
    static ShownPage pageOf(Bytes key, Optional<Row> found) {
        String name = nameOf(key);
        return ShownPage.whole(
                Selection.of(name).where(name::equals),
                fields(true),
                found.map(Row::state).stream()
                        .map(state ->
                                fieldsOf(metadataOf(state), state.content().value()))
                        .map(fields -> new ShownEntry(ShownEntry.Type.KEY, name, fields))
                        .toList());
    }

    public static ShownEntry entryOf(ListedKey item) {
        if (item.equals(ListedKey.folder(item.key()))) {
            return ShownEntry.folder(nameOf(item.key()));
        }
        Map<String, Object> fields = fieldsOf(item.metadata(), item.value());
        if (item.historyBytes() != 0) {
            fields.put("history", item.historyBytes());
        }
        if (!item.shared().isEmpty()) {
            fields.put("shared", item.shared());
        }
        return new ShownEntry(typeOf(item.metadata()), nameOf(item.key()), fields);
    }

    public static ShownEntry entryOf(Change change) {
        Map<String, Object> fields = fieldsOf(change.metadata(), change.value());
        fields.put("stamp", change.stamp());
        fields.put("kind", change.kind());
        return new ShownEntry(typeOf(change.metadata()), nameOf(change.key()), fields);
    }

    private static ShownEntry.Type typeOf(KeyMetadata metadata) {
        return metadata.version() > 0 ? ShownEntry.Type.KEY : ShownEntry.Type.DELETED;
    }

    private static Map<String, Object> fieldsOf(KeyMetadata metadata, Optional<Bytes> value) {
        Map<String, Object> fields = new HashMap<>(Map.of(
                "etag", metadata.etag(),
                "version", metadata.version(),
                "expiry", metadata.expiresAt(),
                "time", metadata.writtenAt(),
                "type", metadata.contentType(),
                "size", metadata.size(),
                "number", metadata.fencingNumber()));
        value.ifPresent(bytes -> fields.put("value", bytes));
        return fields;
    }
}
