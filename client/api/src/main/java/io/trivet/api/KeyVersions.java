package io.trivet.api;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All versions of a key. A key has several if linked sites wrote it concurrently. The next write replaces them all.
 *
 * @param etag for {@link WriteOptions#setIfMatch} at the same site, so that you replace no version unseen
 * @param clock the count of the latest known write of each site id
 * @param versions starts with the version that a read returns
 */
public record KeyVersions(String etag, Map<String, Long> clock, List<Version> versions) {
    /** The value that one site has written. */
    public interface Version {
        /** Returns the id of the site, such as {@code eu.1}, or {@code local} if the key is not shared. */
        String site();

        /** Returns a number that grows with each write of this key at that site. */
        long count();

        /** Returns a copy of the value's bytes. */
        byte[] value();

        /** Returns {@link #value()} as UTF-8 text. */
        default String text() {
            return new String(value(), StandardCharsets.UTF_8);
        }

        /** Returns the media type that was stored with the value. */
        String contentType();

        /** Returns the time of the write, by the clock of its site. */
        Instant modifiedAt();

        /** Returns the expiry, if this version has one. */
        Optional<Instant> expiresAt();
    }
}
