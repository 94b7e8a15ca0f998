package io.trivet.core.data;

/**
 * The facts that all keys of a committed transaction record in their histories (rule one-time-per-transaction).
 *
 * @param time the latest time that one of the keys has proposed
 * @param changedKeys leaves out the deletes of absent keys, because they add no version
 */
public record CommitInfo(long time, int changedKeys) {
    public static final long NO_TIME = 0;
    public static final CommitInfo NONE = new CommitInfo(NO_TIME, 0);

    public boolean isPresent() {
        return time != NO_TIME;
    }
}
