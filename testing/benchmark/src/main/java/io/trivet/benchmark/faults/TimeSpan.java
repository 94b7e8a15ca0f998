package io.trivet.benchmark.faults;

/** A span of time, in nanoseconds. */
record TimeSpan(long from, long until) {
    boolean overlaps(TimeSpan other) {
        return from < other.until && other.from < until;
    }

    long length() {
        return until - from;
    }
}
