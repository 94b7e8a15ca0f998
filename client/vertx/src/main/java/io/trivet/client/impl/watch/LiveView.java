package io.trivet.client.impl.watch;

import io.trivet.api.KeyEvent;
import io.trivet.api.KeyValue;
import io.trivet.api.NotDoneException;
import io.trivet.api.ViewOptions;
import io.trivet.api.WatchOptions;
import io.trivet.client.KeyView;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.VertxContext;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Implements {@link KeyView}. Only the client's event loop changes it.
 *
 * <p>An event may be older than the result of a list, a read or an earlier connection. So an event is applied directly
 * only if its stream has already reported the key's present state. Otherwise the view reads the key, because a read is
 * never older than anything seen before.
 */
public final class LiveView implements KeyView, WatchLoop.Sink {
    /** Bounds the values that are read at once. */
    private static final int MAX_READS = 16;

    private final CallDispatcher client;
    private final ViewOptions limits;
    private final WatchLoop loop;
    private volatile NavigableMap<String, KeyValue> entries = new ConcurrentSkipListMap<>();
    /** The existing keys whose present state the current stream has reported. */
    private final Set<String> inStep = new HashSet<>();

    private final List<Listener<Update>> changeListeners = new ArrayList<>();
    private final List<Listener<Boolean>> connectionListeners = new ArrayList<>();
    private final Promise<KeyView> loaded;
    private long bytes;
    /** The keys of a list in progress, or null. */
    private Map<String, KeyValue> listed;

    private long listedBytes;
    private volatile boolean connected;

    private record Listener<T>(VertxContext context, Handler<T> handler) {}

    public LiveView(CallDispatcher client, String prefix, ViewOptions options) {
        OptionsCheck.require(options.getMaxKeys() > 0, "maxKeys", "must be positive");
        OptionsCheck.require(options.getMaxBytes() > 0, "maxBytes", "must be positive");
        this.client = client;
        limits = new ViewOptions(options);
        loop = new WatchLoop(client, prefix, new WatchOptions().setExisting(true), this);
        loaded = client.callerPromise();
    }

    public Future<KeyView> start() {
        loop.ended().onComplete(end -> {
            setConnected(false);
            loaded.tryFail(end.failed() ? end.cause() : Problem.closed().toNotDone());
        });
        loop.start(client.context().caller());
        return loaded.future();
    }

    @Override
    public Future<Void> onChanges(List<KeyEvent> changes) {
        Map<String, KeyValue> reported = new LinkedHashMap<>();
        changes.forEach(change -> reported.put(change.key(), change.entry()));
        return applyReported(reported.entrySet().iterator());
    }

    private Future<Void> applyReported(Iterator<Map.Entry<String, KeyValue>> remaining) {
        Map<String, KeyValue> reported = new LinkedHashMap<>();
        Map<String, KeyValue> next = new LinkedHashMap<>();
        List<Future<?>> reads = new ArrayList<>();
        while (remaining.hasNext() && reads.size() < MAX_READS) {
            Map.Entry<String, KeyValue> change = remaining.next();
            String key = change.getKey();
            KeyValue state = change.getValue();
            reported.put(key, state);
            if (inStep.contains(key) && (state == null || state.hasValue())) {
                next.put(key, state);
            } else if (!Objects.equals(state, entries.get(key))) {
                reads.add(loop.read(key).map(found -> next.put(key, found.orElse(null))));
            }
        }
        return Future.all(reads).compose(all -> apply(next)).compose(applied -> {
            reported.forEach(this::updateInStep);
            return remaining.hasNext() ? applyReported(remaining) : Future.succeededFuture();
        });
    }

    /** An absent key is never in step, because two deletions look the same. */
    private void updateInStep(String key, KeyValue reported) {
        if (reported != null && reported.equals(entries.get(key))) {
            inStep.add(key);
        } else {
            inStep.remove(key);
        }
    }

    @Override
    public Future<Void> onReset() {
        listed = new LinkedHashMap<>();
        listedBytes = 0;
        inStep.clear();
        return wantsSnapshots() ? Future.succeededFuture() : setConnected(false);
    }

    @Override
    public boolean wantsSnapshots() {
        return limits.isSnapshots();
    }

    @Override
    public Future<Void> onListed(List<KeyValue> page) {
        page.forEach(entry -> listedBytes += weight(entry) - weight(listed.put(entry.key(), entry)));
        checkLimits(listed.size(), listedBytes);
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> onReady() {
        Map<String, KeyValue> next = new LinkedHashMap<>();
        if (listed != null) {
            entries.keySet().forEach(key -> next.put(key, null));
            next.putAll(listed);
            listed = null;
        }
        return apply(next)
                .compose(applied -> setConnected(!loop.ended().isComplete()))
                .onSuccess(told -> loaded.tryComplete(this));
    }

    /** The first list is not repeated, so that the caller's wait has an end. */
    @Override
    public Future<Void> onInterrupted(Throwable cause) {
        listed = null;
        inStep.clear();
        return loaded.future().isComplete() ? setConnected(false) : Future.failedFuture(cause);
    }

    /** Stores the new states, where null means absent. Changes nothing if the result would be too large. */
    private Future<Void> apply(Map<String, KeyValue> next) {
        List<Update> updates = next.entrySet().stream()
                .map(entry -> new Update(entry.getKey(), get(entry.getKey()), Optional.ofNullable(entry.getValue())))
                .filter(LiveView::isChange)
                .toList();
        if (updates.isEmpty() || loop.ended().isComplete()) {
            return Future.succeededFuture();
        }
        int keys = entries.size();
        for (Update update : updates) {
            if (update.after().isPresent()) {
                keys++;
            }
            if (update.before().isPresent()) {
                keys--;
            }
            bytes +=
                    weight(update.after().orElse(null)) - weight(update.before().orElse(null));
        }
        checkLimits(keys, bytes);
        NavigableMap<String, KeyValue> changed = wantsSnapshots() ? new TreeMap<>(entries) : entries;
        updates.forEach(update ->
                changed.compute(update.key(), (key, old) -> update.after().orElse(null)));
        entries = changed;
        return tell(changeListeners, updates);
    }

    /** Also compares the bytes, because a new cluster at the same address repeats the ETags of the old cluster. */
    private static boolean isChange(Update update) {
        return !update.before().equals(update.after())
                || !Arrays.equals(bytesOf(update.before()), bytesOf(update.after()));
    }

    private static byte[] bytesOf(Optional<KeyValue> entry) {
        return entry.filter(KeyValue::hasValue).map(KeyValue::value).orElse(null);
    }

    private static long weight(KeyValue entry) {
        return entry == null ? 0 : entry.key().length() + entry.size();
    }

    private void checkLimits(int keys, long size) {
        if (keys > limits.getMaxKeys() || size > limits.getMaxBytes()) {
            throw new NotDoneException(
                    "view-too-large",
                    "The view would exceed 'maxKeys' (" + limits.getMaxKeys() + ") or 'maxBytes' ("
                            + limits.getMaxBytes() + "). Use a longer prefix, or raise these options.");
        }
    }

    private Future<Void> setConnected(boolean now) {
        boolean changed = connected != now;
        connected = now;
        return changed ? tell(connectionListeners, List.of(now)) : Future.succeededFuture();
    }

    private <T> Future<Void> tell(List<Listener<T>> listeners, List<T> events) {
        List<Future<Void>> told = new ArrayList<>();
        listeners.removeIf(listener -> listener.context.isClosed());
        for (Listener<T> listener : listeners) {
            Promise<Void> done = client.context().promise();
            told.add(done.future());
            listener.context.runOnContext(now -> {
                events.forEach(event -> listener.context.dispatch(() -> listener.handler.handle(event)));
                done.complete();
            });
        }
        return Future.all(told).mapEmpty();
    }

    private <T> KeyView listen(List<Listener<T>> listeners, Handler<T> handler, Supplier<List<T>> present) {
        Listener<T> listener = new Listener<>(client.context().caller(), Objects.requireNonNull(handler, "listener"));
        client.context().runOnContext(now -> {
            listeners.add(listener);
            tell(new ArrayList<>(List.of(listener)), present.get());
        });
        return this;
    }

    @Override
    public KeyView onChange(Handler<Update> listener) {
        return listen(
                changeListeners,
                listener,
                () -> entries.values().stream()
                        .map(entry -> new Update(entry.key(), Optional.empty(), Optional.of(entry)))
                        .toList());
    }

    @Override
    public KeyView onConnectionChange(Handler<Boolean> listener) {
        return listen(connectionListeners, listener, () -> List.of(connected));
    }

    @Override
    public NavigableMap<String, KeyValue> asMap() {
        return Collections.unmodifiableNavigableMap(entries);
    }

    @Override
    public boolean isConnected() {
        return connected && !loop.ended().isComplete();
    }

    @Override
    public Future<Void> ended() {
        Promise<Void> ended = client.callerPromise();
        loop.ended().onComplete(ended);
        return ended.future();
    }

    @Override
    public void close() {
        loop.close();
    }
}
