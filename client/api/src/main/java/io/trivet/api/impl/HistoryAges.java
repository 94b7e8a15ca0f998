package io.trivet.api.impl;

import java.time.Duration;

/** The shortest and the longest time for which a history rule may keep versions. */
public final class HistoryAges {
    public static final long MIN_MILLIS = Duration.ofMinutes(1).toMillis();
    public static final long MAX_MILLIS = Duration.ofDays(365).toMillis();
    public static final String RANGE = "between 1m and 365d";

    private HistoryAges() {}
}
