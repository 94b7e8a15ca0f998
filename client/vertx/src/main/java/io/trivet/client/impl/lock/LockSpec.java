package io.trivet.client.impl.lock;

import io.trivet.api.LockOptions;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.RequestUri;
import java.time.Duration;
import java.util.Objects;

/** The checked settings of a lock. An owned key is a name without a prefix. */
public record LockSpec(String prefix, String name, int permits, Duration lease, String owner) {
    private static final int MAX_PERMITS = 1_000;
    private static final int MAX_OWNER_LENGTH = 512;
    private static final int MAX_KEY_BYTES = 1_024;

    public LockSpec {
        OptionsCheck.require(!name.isEmpty(), "name", "must not be empty");
        OptionsCheck.require(RequestUri.utf8(prefix + name).length <= MAX_KEY_BYTES, "name", "is too long for a key");
        OptionsCheck.require(permits >= 1 && permits <= MAX_PERMITS, "permits", "must be between 1 and 1,000");
        OptionsCheck.require(
                lease.compareTo(Duration.ofSeconds(1)) >= 0 && lease.compareTo(Duration.ofDays(1)) <= 0,
                "lease",
                "must be between 1 s and one day");
        OptionsCheck.require(
                owner.length() <= MAX_OWNER_LENGTH, "owner' or 'candidate", "has more than 512 characters");
        RequestUri.utf8(owner);
    }

    public static LockSpec of(String name, int permits, LockOptions options) {
        checkPrefix(options.getPrefix());
        return new LockSpec(
                options.getPrefix(),
                Objects.requireNonNull(name, "name"),
                permits,
                options.getLease(),
                options.getOwner());
    }

    public static void checkPrefix(String prefix) {
        OptionsCheck.require(prefix.endsWith("/"), "prefix", "must end with a slash");
    }

    LockSpec withOwner(String other) {
        return new LockSpec(prefix, name, permits, lease, other);
    }

    String key() {
        return prefix + name;
    }
}
