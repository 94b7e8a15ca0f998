package io.trivet.api;

import java.util.Optional;

/**
 * The result of a write that was done.
 *
 * @param created whether the key was absent before
 * @param etag the opaque name of the value, for {@link WriteOptions#setIfMatch}
 * @param version 1 for a new key, and one more with each change
 * @param fencingNumber grows with each change of this key, even across deletion and expiry
 * @param replicas present with {@link WriteOptions#setAcksAll}
 */
public record WriteResult(boolean created, String etag, long version, long fencingNumber, Optional<Replicas> replicas) {
    /**
     * The progress of a write's replication.
     *
     * @param confirmed the number of replicas that have the write
     * @param total the number of replicas of the key
     */
    public record Replicas(int confirmed, int total) {}
}
