package io.trivet.blocking;

import io.trivet.api.KeyValue;
import io.trivet.api.ViewOptions;
import io.trivet.client.KeyView;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A local copy of the keys under a prefix, which stays current. You can use it from any thread. A key never goes back
 * to an older state, but the view may lag behind your own writes.
 */
public final class BlockingView implements AutoCloseable {
    private final BlockingRuntime runtime;
    private final KeyView view;
    private final Subscription subscription;

    BlockingView(BlockingRuntime runtime, KeyView view) {
        this.runtime = runtime;
        this.view = view;
        this.subscription = new Subscription(runtime, view.ended(), view::close);
    }

    /** Returns the local state of a key. The key includes the prefix. */
    public Optional<KeyValue> get(String key) {
        return view.get(key);
    }

    /** Returns a read-only map that outlasts the view. It changes with the view, unless that shows snapshots. */
    public NavigableMap<String, KeyValue> asMap() {
        return view.asMap();
    }

    /** Returns whether the view has caught up with a ready node. This does not prove that a key is current. */
    public boolean isConnected() {
        return view.isConnected();
    }

    /**
     * Adds a listener for keys and their new states. A state is empty if the key is gone. The listener first gets each
     * present key. It is called for one key at a time, and a slow listener skips outdated states.
     */
    public BlockingView onChange(BiConsumer<String, Optional<KeyValue>> listener) {
        LatestStateListener<Optional<KeyValue>> latest = new LatestStateListener<>(runtime, listener);
        view.onChange(update -> latest.offer(update.key(), update.after()));
        subscription.onClose(latest::close);
        return this;
    }

    /** Succeeds after the close. Fails on denied access, or if the keys exceed the {@link ViewOptions}. */
    public CompletableFuture<@Nullable Void> ended() {
        return subscription.ended();
    }

    /** Stops updating the view. */
    @Override
    public void close() {
        subscription.close();
    }
}
