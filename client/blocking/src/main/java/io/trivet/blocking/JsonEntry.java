package io.trivet.blocking;

import org.jspecify.annotations.Nullable;

/** A typed value, and the ETag that a conditional write needs. */
public record JsonEntry<T>(@Nullable T value, String etag) {}
