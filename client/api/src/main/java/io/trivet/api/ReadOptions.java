package io.trivet.api;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The options of a read. */
public final class ReadOptions {
    private Consistency consistency = Consistency.LINEARIZABLE;
    private @Nullable String seen;
    private @Nullable String worker;
    private @Nullable CausalSession session;
    private @Nullable Duration timeout;

    /** Creates the default options. */
    public ReadOptions() {}

    /** Copies other options. */
    public ReadOptions(ReadOptions other) {
        consistency = other.consistency;
        seen = other.seen;
        worker = other.worker;
        session = other.session;
        timeout = other.timeout;
    }

    /** Returns the guarantee of the read. */
    public Consistency getConsistency() {
        return consistency;
    }

    /** Sets the guarantee. The default is {@link Consistency#LINEARIZABLE}. */
    public ReadOptions setConsistency(Consistency consistency) {
        this.consistency = Objects.requireNonNull(consistency, "consistency");
        return this;
    }

    /** Returns the ETag for a session read, or null. */
    public @Nullable String getSeen() {
        return seen;
    }

    /** Sets the newest ETag that you have seen, for {@link Consistency#SESSION}. */
    public ReadOptions setSeen(@Nullable String seen) {
        this.seen = seen;
        return this;
    }

    /** Returns the worker for a local read, or null. */
    public @Nullable String getWorker() {
        return worker;
    }

    /** Names the worker to read from, for {@link Consistency#LOCAL}. */
    public ReadOptions setWorker(@Nullable String worker) {
        this.worker = worker;
        return this;
    }

    /** Returns the causal session, or null. */
    public @Nullable CausalSession getSession() {
        return session;
    }

    /** Makes the read part of a session across linked sites. A local read rejects this option. */
    public ReadOptions setSession(@Nullable CausalSession session) {
        this.session = session;
        return this;
    }

    /** Returns the timeout, or null for the client's timeout. */
    public @Nullable Duration getTimeout() {
        return timeout;
    }

    /** Replaces the client's timeout for this call. */
    public ReadOptions setTimeout(@Nullable Duration timeout) {
        this.timeout = timeout;
        return this;
    }
}
