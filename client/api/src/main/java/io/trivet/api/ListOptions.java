package io.trivet.api;

import java.time.Duration;

/** The options of a list. */
public final class ListOptions {
    private String after;
    private int limit = 100;
    private boolean values = true;
    private boolean onlyConflicts;
    private Duration timeout;

    /** Creates the default options. */
    public ListOptions() {}

    /** Copies other options. */
    public ListOptions(ListOptions other) {
        after = other.after;
        limit = other.limit;
        values = other.values;
        onlyConflicts = other.onlyConflicts;
        timeout = other.timeout;
    }

    /** Returns the position of the page, or null for the first page. */
    public String getAfter() {
        return after;
    }

    /** Continues a list with {@link KeyPage#next()} of the previous page. */
    public ListOptions setAfter(String after) {
        this.after = after;
        return this;
    }

    /** Returns the maximum number of keys in a page. */
    public int getLimit() {
        return limit;
    }

    /** Sets the maximum number of keys, up to 1,000. The default is 100. A page also ends at about 1 MiB. */
    public ListOptions setLimit(int limit) {
        this.limit = limit;
        return this;
    }

    /** Returns whether the page includes values. */
    public boolean isValues() {
        return values;
    }

    /** Includes or leaves out the values. They are included by default. */
    public ListOptions setValues(boolean values) {
        this.values = values;
        return this;
    }

    /** Returns whether the list has only keys with a conflict. */
    public boolean isOnlyConflicts() {
        return onlyConflicts;
    }

    /** Lists only the keys that linked sites wrote concurrently. A page may then be empty, although more follow. */
    public ListOptions setOnlyConflicts(boolean onlyConflicts) {
        this.onlyConflicts = onlyConflicts;
        return this;
    }

    /** Returns the timeout, or null for the client's timeout. */
    public Duration getTimeout() {
        return timeout;
    }

    /** Replaces the client's timeout for this call. */
    public ListOptions setTimeout(Duration timeout) {
        this.timeout = timeout;
        return this;
    }
}
