package io.trivet.backup.format;

/**
 * One version of a key that linked sites share.
 *
 * @param site the id of the site that wrote the version, such as {@code eu.1}
 * @param count the entry of that site in the key's clock, after the write
 * @param expiryMillis the time since 1970, or 0 if the version never expires
 */
public record SavedVersion(
        String site, long count, long modifiedMillis, long expiryMillis, String type, byte[] value) {}
