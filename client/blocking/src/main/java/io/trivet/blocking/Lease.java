package io.trivet.blocking;

import io.trivet.api.LockStatus;
import io.trivet.api.TrivetException;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lock, permit, leadership or owned key. The client renews the lease until you close it, whatever your threads do.
 *
 * <p>Your process can freeze right after any check. So write keys in Trivet with {@link
 * BlockingTransaction#ifHeld(Lease)}, and pass {@link #fencingNumber()} to any other resource that you protect.
 */
public final class Lease implements AutoCloseable {
    private final BlockingRuntime runtime;
    private final String name;
    final io.trivet.client.Lease lease;

    Lease(BlockingRuntime runtime, String name, io.trivet.client.Lease lease) {
        this.runtime = runtime;
        this.name = name;
        this.lease = lease;
    }

    /** Returns the id that names this lease in the HTTP API, in {@link LockStatus} and in the audit log. */
    public UUID id() {
        return lease.id();
    }

    /** Returns the lock's key, which is its prefix and its name, such as {@code locks/nightly}. */
    public String key() {
        return lease.key();
    }

    /** Returns a number above those of all earlier holders. */
    public long fencingNumber() {
        return lease.fencingNumber();
    }

    /** Returns which permit of a semaphore you hold, counted from 0. A lock has only permit 0. */
    public int permit() {
        return lease.permit();
    }

    /** Checks the lease against the local clock, so the result is right even after a freeze. False is final. */
    public boolean isHeld() {
        return lease.isHeld();
    }

    /** Adds a listener for the case that the lease ends before you close it. It gets the reason, on another thread. */
    public Lease onLost(Consumer<String> listener) {
        Objects.requireNonNull(listener, "listener");
        lease.onLost(reason -> runtime.runCallback(() -> listener.accept(reason)));
        return this;
    }

    /** Releases the lock without waiting. If the future fails, the lock becomes free when the lease expires. */
    public CompletableFuture<@Nullable Void> releaseAsync() {
        return release().toFuture();
    }

    /** Releases the lock, even in an interrupted thread. A failure is only logged, because the lease then expires. */
    @Override
    public void close() {
        try {
            release().join();
        } catch (TrivetException failure) {
            BlockingRuntime.warn("'" + name + "' may stay taken until its lease expires.", failure);
        }
    }

    private PendingCall<Void> release() {
        return runtime.track("release", name, lease.release(), () -> {});
    }

    @Override
    public String toString() {
        return lease.toString();
    }
}
