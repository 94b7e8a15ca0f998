package io.trivet.api;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** A key with its value and metadata. Two instances are equal if they have the same key, ETag and expiry. */
public interface KeyValue {
    /** Returns the key. */
    String key();

    /** Returns false if the value was left out, as in a list without values. */
    boolean hasValue();

    /**
     * Returns a copy of the value's bytes.
     *
     * @throws IllegalStateException if the value was left out
     */
    byte[] value();

    /** Returns {@link #value()} as UTF-8 text. */
    default String text() {
        return new String(value(), StandardCharsets.UTF_8);
    }

    /** Returns the value's size in bytes, even if the value was left out. */
    int size();

    /** Returns the media type that was stored with the value. */
    String contentType();

    /** Returns the opaque name of this value, for {@link WriteOptions#setIfMatch}. */
    String etag();

    /** Returns 1 for a new key, and one more with each change. The version starts again after a deletion. */
    long version();

    /** Returns the last change's {@link WriteResult#fencingNumber()}. */
    OptionalLong fencingNumber();

    /** Returns the time of the last write, to the millisecond. */
    Optional<Instant> modifiedAt();

    /** Returns the expiry, if the key has one. */
    Optional<Instant> expiresAt();

    /**
     * Returns how many further {@link KeyVersions versions} linked sites have written concurrently; normally 0. The
     * read of a single key reports it. A list with values or of conflicts reports it unless it is 0.
     */
    OptionalInt conflicts();
}
