package io.trivet.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The options of a list. */
public final class ListOptions {
    private @Nullable String after;
    private int limit = 100;
    private boolean values = true;
    private boolean onlyConflicts;
    private @Nullable String start;
    private @Nullable String end;
    private boolean reverse;
    private @Nullable String delimiter;
    private boolean snapshot;
    private boolean historyBytes;
    private @Nullable Duration timeout;

    /** Creates the default options. */
    public ListOptions() {}

    /** Copies other options. */
    public ListOptions(ListOptions other) {
        after = other.after;
        limit = other.limit;
        values = other.values;
        onlyConflicts = other.onlyConflicts;
        start = other.start;
        end = other.end;
        reverse = other.reverse;
        delimiter = other.delimiter;
        snapshot = other.snapshot;
        historyBytes = other.historyBytes;
        timeout = other.timeout;
    }

    /** Returns the position of the page, or null for the first page. */
    public @Nullable String getAfter() {
        return after;
    }

    /** Continues a list with {@link KeyPage#next()} of the previous page. */
    public ListOptions setAfter(@Nullable String after) {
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

    /** Returns whether the page includes the sizes of histories. */
    public boolean isHistoryBytes() {
        return historyBytes;
    }

    /** Fills {@link KeyPage#historyBytes()}. Deleted keys with a history then count towards the limit. */
    public ListOptions setHistoryBytes(boolean historyBytes) {
        this.historyBytes = historyBytes;
        return this;
    }

    /** Returns the lowest key, or null. */
    public @Nullable String getStart() {
        return start;
    }

    /** Returns the key that all listed keys are below, or null. */
    public @Nullable String getEnd() {
        return end;
    }

    /** Lists only the keys from {@code start} and below {@code end}. Each is a whole key, or null for no bound. */
    public ListOptions setRange(@Nullable String start, @Nullable String end) {
        this.start = start;
        this.end = end;
        return this;
    }

    /** Returns whether the highest key comes first. */
    public boolean isReverse() {
        return reverse;
    }

    /** Lists the same keys with the highest first. */
    public ListOptions setReverse(boolean reverse) {
        this.reverse = reverse;
        return this;
    }

    /** Returns the text that ends the name of a folder, or null. */
    public @Nullable String getDelimiter() {
        return delimiter;
    }

    /** Replaces the keys that have this text after the prefix with their {@link KeyPage#folders()}. */
    public ListOptions setDelimiter(@Nullable String delimiter) {
        this.delimiter = delimiter;
        return this;
    }

    /** Returns whether the list shows one moment. */
    public boolean isSnapshot() {
        return snapshot;
    }

    /** Lists all keys at one moment and in one page, whatever the limit. More than 10,000 keys make the call fail. */
    public ListOptions setSnapshot(boolean snapshot) {
        this.snapshot = snapshot;
        return this;
    }

    /** Returns whether a plain list can replace a failed snapshot, because the keys are too many or too large. */
    public static boolean isSnapshotRefusal(TrivetException failure) {
        return "content-too-large".equals(failure.type());
    }

    /** Returns the timeout, or null for the client's timeout. */
    public @Nullable Duration getTimeout() {
        return timeout;
    }

    /** Replaces the client's timeout for this call. */
    public ListOptions setTimeout(@Nullable Duration timeout) {
        this.timeout = timeout;
        return this;
    }
}
