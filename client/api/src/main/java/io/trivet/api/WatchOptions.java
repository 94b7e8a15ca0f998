package io.trivet.api;

/** The options of a watch. */
public final class WatchOptions {
    private boolean values = true;
    private boolean existing;

    /** Creates options for a watch of future changes, with values. */
    public WatchOptions() {}

    /** Copies other options. */
    public WatchOptions(WatchOptions other) {
        values = other.values;
        existing = other.existing;
    }

    /** Returns whether events have values. */
    public boolean isValues() {
        return values;
    }

    /** Sets whether events have values. The default is true. A value above 4 KiB costs a read. */
    public WatchOptions setValues(boolean values) {
        this.values = values;
        return this;
    }

    /** Returns whether the watch first reports the existing keys. */
    public boolean isExisting() {
        return existing;
    }

    /** Sets whether the watch starts with a {@link KeyEvent.Type#RESET} and the existing keys. The default is false. */
    public WatchOptions setExisting(boolean existing) {
        this.existing = existing;
        return this;
    }
}
