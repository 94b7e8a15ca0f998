package io.trivet.blocking;

/** A typed value, and the ETag that a conditional write needs. */
public record JsonEntry<T>(T value, String etag) {}
