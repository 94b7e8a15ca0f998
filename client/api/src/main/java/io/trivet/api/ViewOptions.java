package io.trivet.api;

/** The options of a view. A view that would exceed a limit ends with a failure. */
public final class ViewOptions {
    private int maxKeys = 100_000;
    private long maxBytes = 64L << 20;
    private boolean snapshots;

    /** Creates the default limits. */
    public ViewOptions() {}

    /** Copies other limits. */
    public ViewOptions(ViewOptions other) {
        maxKeys = other.maxKeys;
        maxBytes = other.maxBytes;
        snapshots = other.snapshots;
    }

    /** Returns whether the view shows only snapshots. */
    public boolean isSnapshots() {
        return snapshots;
    }

    /** Loads a {@link ListOptions#setSnapshot snapshot} after changes. Each {@code asMap()} is then one fixed state. */
    public ViewOptions setSnapshots(boolean snapshots) {
        this.snapshots = snapshots;
        return this;
    }

    /** Returns the maximum number of keys. */
    public int getMaxKeys() {
        return maxKeys;
    }

    /** Sets the maximum number of keys. The default is 100,000. */
    public ViewOptions setMaxKeys(int maxKeys) {
        this.maxKeys = maxKeys;
        return this;
    }

    /** Returns the maximum size of all keys and values. */
    public long getMaxBytes() {
        return maxBytes;
    }

    /** Sets the maximum size of all keys and values. The default is 64 MiB. A reload briefly needs up to twice that. */
    public ViewOptions setMaxBytes(long maxBytes) {
        this.maxBytes = maxBytes;
        return this;
    }
}
