package io.trivet.junit5;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The size and the settings of a {@link TrivetCluster}. The default is a single worker. */
@NullMarked
public final class TrivetClusterOptions {
    private static final int MAX_WORKERS = 9;
    private static final int MAX_CONTROLLERS = 3;
    private static final Pattern RESERVED_SETTINGS = Pattern.compile(
            "NAME|SEED_NODES|HTTP_CERTS|(HTTP|CLUSTER|BUS|POSTGRES)_(HOST|PORT)|POSTGRES_(DATABASE|USER|PASSWORD)");

    private final Map<String, String> settings = new TreeMap<>();
    private int workers = 1;
    private int controllers;
    private boolean realistic;
    private boolean secure;

    /** Creates the options for a single worker. */
    public TrivetClusterOptions() {}

    /** Sets the number of workers, from 1 to 9. With three or more, the cluster survives the failure of any node. */
    public TrivetClusterOptions setWorkers(int workers) {
        this.workers = inRange("workers", workers, 1, MAX_WORKERS);
        return this;
    }

    /**
     * Sets the number of controllers, up to 3. Several workers always get at least one controller. A single worker
     * runs its own controller by default, and starts faster that way.
     */
    public TrivetClusterOptions setControllers(int controllers) {
        this.controllers = inRange("controllers", controllers, 0, MAX_CONTROLLERS);
        return this;
    }

    /** Gives a setting, such as {@code MAX_VALUE_SIZE}, to all nodes that know it. Clients get the {@code TOKEN}. */
    public TrivetClusterOptions putSetting(String name, String value) {
        if (RESERVED_SETTINGS.matcher(name).matches()) {
            throw new IllegalArgumentException("The test kit controls the setting " + name + ". Leave it out.");
        }
        settings.put(name, Objects.requireNonNull(value, name));
        return this;
    }

    /**
     * Prepares the cluster for measurements. PostgreSQL then syncs each commit to disk, the nodes use Java's optimizing
     * compiler, and there are 128 partitions instead of 16.
     */
    public TrivetClusterOptions setRealistic(boolean realistic) {
        this.realistic = realistic;
        return this;
    }

    /** Requires HTTPS and a token. {@link TrivetCluster#clientOptions} has the authority and an operator's token. */
    public TrivetClusterOptions setSecure(boolean secure) {
        this.secure = secure;
        return this;
    }

    /** Returns a snapshot, which is equal for options that describe the same cluster. */
    Map<String, String> toFields() {
        if (!secure
                && !settings.containsKey("TOKEN")
                && (settings.containsKey("USERS_FILE") || settings.containsKey("OIDC_ISSUER"))) {
            throw new IllegalArgumentException("The test kit needs access to a cluster with users. Also set TOKEN.");
        }
        Map<String, String> fields = new TreeMap<>(settings);
        fields.put("workers", Integer.toString(workers));
        fields.put("controllers", Integer.toString(workers > 1 ? Math.max(1, controllers) : controllers));
        fields.put("realistic", Boolean.toString(realistic));
        fields.put("secure", Boolean.toString(secure));
        return fields;
    }

    private static int inRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("%s must be from %d to %d, not %d.".formatted(option, min, max, value));
        }
        return value;
    }
}
