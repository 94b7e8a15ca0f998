package io.trivet.client.impl;

import io.trivet.client.KeyValue;
import io.trivet.client.LockOptions;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

/**
 * The checked settings of a lock, and the layout of its keys and values.
 *
 * @param base the start of all keys of this lock
 */
record LockSpec(String name, String base, int permits, Duration lease, String owner) {
    static final int MAX_PERMITS = 1_000;
    private static final int MAX_OWNER_LENGTH = 512;
    /** Leaves room for the longest suffix within the 1,024 bytes of a key. */
    private static final int MAX_BASE_BYTES = 1_000;

    LockSpec {
        OptionsCheck.require(!name.isEmpty(), "name", "must not be empty");
        OptionsCheck.require(RequestUri.utf8(base).length <= MAX_BASE_BYTES, "name", "is too long for a key");
        OptionsCheck.require(permits >= 1 && permits <= MAX_PERMITS, "permits", "must be between 1 and 1,000");
        OptionsCheck.require(
                lease.compareTo(Duration.ofSeconds(1)) >= 0 && lease.compareTo(Duration.ofDays(1)) <= 0,
                "lease",
                "must be between 1 s and one day");
        OptionsCheck.require(
                owner.length() <= MAX_OWNER_LENGTH, "owner' or 'candidate", "has more than 512 characters");
    }

    /** The kind keeps a lock, a semaphore and an election of the same name apart. */
    static LockSpec of(String kind, String name, int permits, LockOptions options) {
        OptionsCheck.require(options.getPrefix().endsWith("/"), "prefix", "must end with a slash");
        String base = options.getPrefix() + RequestUri.encode(Objects.requireNonNull(name, "name")) + "/" + kind + ".";
        return new LockSpec(name, base, permits, options.getLease(), options.getOwner());
    }

    LockSpec withOwner(String other) {
        return new LockSpec(name, base, permits, lease, other);
    }

    String holderPrefix() {
        return base + "holder.";
    }

    String holderKey(int permit) {
        return holderPrefix() + permit;
    }

    String ticketKey() {
        return base + "tickets";
    }

    String waiterPrefix() {
        return base + "waiter.";
    }

    /** Later tickets sort first, because a list can only go forwards to find the predecessor. */
    String waiterKey(long ticket) {
        return waiterPrefix() + Long.toHexString(~ticket);
    }

    /** Returns a value that no other write has: a random id, a space and the owner. */
    Buffer newValue() {
        return Buffer.buffer(UUID.randomUUID() + " " + owner);
    }

    static String ownerOf(KeyValue holder) {
        String value = holder.text();
        return value.substring(value.indexOf(' ') + 1);
    }
}
