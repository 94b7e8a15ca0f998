package io.trivet.shareddata;

import io.trivet.api.LockOptions;
import java.io.ObjectInputFilter;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The options of a {@link TrivetClusterManager}, besides those of its client. */
@NullMarked
public final class SharedDataOptions {
    private String prefix = "vertx/";
    private Duration lease = new LockOptions().getLease();
    private String allowedClasses = "";

    /** Creates the default options. */
    public SharedDataOptions() {}

    /** Returns the prefix of all keys. */
    public String getPrefix() {
        return prefix;
    }

    /** Sets the prefix of all keys, which ends with a slash. Give each application its own. Default: {@code vertx/}. */
    public SharedDataOptions setPrefix(String prefix) {
        this.prefix = Objects.requireNonNull(prefix, "prefix");
        return this;
    }

    /** Returns the lease of a lock. */
    public Duration getLease() {
        return lease;
    }

    /** Sets how long a dead holder keeps a lock, from 1 s to 1 day. The default is 15 s. */
    public SharedDataOptions setLease(Duration lease) {
        this.lease = Objects.requireNonNull(lease, "lease");
        return this;
    }

    /** Returns the patterns of the additional classes that maps may contain. */
    public String getAllowedClasses() {
        return allowedClasses;
    }

    /**
     * Allows your {@code Serializable} and {@code ClusterSerializable} classes in maps.
     *
     * @param allowedClasses patterns of {@link ObjectInputFilter}, such as {@code com.example.**;java.util.*}
     */
    public SharedDataOptions setAllowedClasses(String allowedClasses) {
        this.allowedClasses = Objects.requireNonNull(allowedClasses, "allowedClasses");
        return this;
    }
}
