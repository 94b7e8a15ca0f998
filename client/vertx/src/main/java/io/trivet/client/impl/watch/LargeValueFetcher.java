package io.trivet.client.impl.watch;

import io.trivet.api.KeyEvent;
import io.trivet.api.KeyEvent.Type;
import io.trivet.api.KeyValue;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the values that are too large for an event. A read may return a newer state than the stream has reached. The
 * key's next events may then be outdated, so reads replace them until the stream has caught up.
 */
final class LargeValueFetcher {
    private static final int MAX_KEYS_AHEAD = 1_000;
    private static final String ABSENT = "";

    private final Function<String, Future<Optional<KeyValue>>> read;
    /** The last reported state of each key that may be ahead of the stream, oldest first. */
    private final Map<String, String> ahead = new LinkedHashMap<>();

    LargeValueFetcher(Function<String, Future<Optional<KeyValue>>> read) {
        this.read = read;
    }

    boolean needsRead(KeyEvent change) {
        return change.type() == Type.PUT && !change.entry().hasValue() || ahead.containsKey(change.key());
    }

    /** Returns the event to report in place of this change, if any. Call this method for one change at a time. */
    Future<Optional<KeyEvent>> resolve(KeyEvent change) {
        return needsRead(change)
                ? read.apply(change.key()).map(found -> onRead(change, found.orElse(null)))
                : Future.succeededFuture(Optional.of(change));
    }

    private Optional<KeyEvent> onRead(KeyEvent change, KeyValue found) {
        String key = change.key();
        if (found == null && change.type() == Type.PUT) {
            // A later event says whether the key was deleted or has expired.
            return Optional.empty();
        }
        String state = found == null ? ABSENT : found.etag() + found.expiresAt();
        String reported = ahead.remove(key);
        if (found == null || !found.equals(change.entry())) {
            // No event shows that the stream has caught up with a deleted key, so the oldest of them makes room.
            if (ahead.size() == MAX_KEYS_AHEAD && !ahead.values().remove(ABSENT)) {
                // The newer state has an event of its own.
                return Optional.empty();
            }
            ahead.put(key, state);
        }
        KeyEvent event = found == null ? change : new KeyEvent(Type.PUT, key, found);
        return state.equals(reported) ? Optional.empty() : Optional.of(event);
    }

    void clear() {
        ahead.clear();
    }
}
