package io.trivet.api;

import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The options of a write. A condition that does not hold gives a {@link ConditionFailedException}. */
public final class WriteOptions {
    private @Nullable String ifMatch;
    private @Nullable String ifNoneMatch;
    private @Nullable Duration ttl;
    private @Nullable Long min;
    private @Nullable Long max;
    private @Nullable String contentType;
    private boolean acksAll;
    private @Nullable UUID idempotencyKey;
    private @Nullable CausalSession session;
    private @Nullable Duration timeout;

    /** Creates the default options. */
    public WriteOptions() {}

    /** Copies other options. */
    public WriteOptions(WriteOptions other) {
        ifMatch = other.ifMatch;
        ifNoneMatch = other.ifNoneMatch;
        ttl = other.ttl;
        min = other.min;
        max = other.max;
        contentType = other.contentType;
        acksAll = other.acksAll;
        idempotencyKey = other.idempotencyKey;
        session = other.session;
        timeout = other.timeout;
    }

    /** Writes only if the key is absent. */
    public WriteOptions setIfAbsent() {
        return setIfNoneMatch("*");
    }

    /** Returns the required ETag, or null. */
    public @Nullable String getIfMatch() {
        return ifMatch;
    }

    /** Writes only if the key has this ETag. With {@code *}, writes only if the key exists. */
    public WriteOptions setIfMatch(@Nullable String ifMatch) {
        this.ifMatch = ifMatch;
        return this;
    }

    /** Returns the excluded ETag, or null. */
    public @Nullable String getIfNoneMatch() {
        return ifNoneMatch;
    }

    /** Writes only if the key does not have this ETag. With {@code *}, writes only if the key is absent. */
    public WriteOptions setIfNoneMatch(@Nullable String ifNoneMatch) {
        this.ifNoneMatch = ifNoneMatch;
        return this;
    }

    /** Returns the time to live, or null. */
    public @Nullable Duration getTtl() {
        return ttl;
    }

    /** Lets the key expire after this time. An increment sets this expiry only if it creates the key. */
    public WriteOptions setTtl(@Nullable Duration ttl) {
        this.ttl = ttl;
        return this;
    }

    /** Returns the lower limit of an increment, or null. */
    public @Nullable Long getMin() {
        return min;
    }

    /** Fails an increment with a {@link LimitExceededException} if it would lower the counter below this number. */
    public WriteOptions setMin(long min) {
        this.min = min;
        return this;
    }

    /** Returns the upper limit of an increment, or null. */
    public @Nullable Long getMax() {
        return max;
    }

    /** Fails an increment with a {@link LimitExceededException} if it would raise the counter above this number. */
    public WriteOptions setMax(long max) {
        this.max = max;
        return this;
    }

    /** Returns the media type, or null for the default. */
    public @Nullable String getContentType() {
        return contentType;
    }

    /** Sets the media type that a put stores with the value. */
    public WriteOptions setContentType(@Nullable String contentType) {
        this.contentType = contentType;
        return this;
    }

    /** Returns whether the write waits for all replicas. */
    public boolean isAcksAll() {
        return acksAll;
    }

    /**
     * Lets a put or an increment wait for all replicas, for two thirds of the timeout. A majority still suffices for
     * success; see {@link WriteResult#replicas()}.
     */
    public WriteOptions setAcksAll(boolean acksAll) {
        this.acksAll = acksAll;
        return this;
    }

    /** Returns the idempotency key, or null if the client creates one. */
    public @Nullable UUID getIdempotencyKey() {
        return idempotencyKey;
    }

    /**
     * Repeats an identical write after an {@link OutcomeUnknownException}, within 30 s of its first attempt. The
     * outcome stays unknown until a leader answers.
     */
    public WriteOptions setIdempotencyKey(@Nullable UUID idempotencyKey) {
        this.idempotencyKey = idempotencyKey;
        return this;
    }

    /** Returns the causal session, or null. */
    public @Nullable CausalSession getSession() {
        return session;
    }

    /** Makes the write part of a session across linked sites. Batches and transactions reject this option. */
    public WriteOptions setSession(@Nullable CausalSession session) {
        this.session = session;
        return this;
    }

    /** Returns the timeout, or null for the client's timeout. */
    public @Nullable Duration getTimeout() {
        return timeout;
    }

    /** Replaces the client's timeout for this call. */
    public WriteOptions setTimeout(@Nullable Duration timeout) {
        this.timeout = timeout;
        return this;
    }
}
