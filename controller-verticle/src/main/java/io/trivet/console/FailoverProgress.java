package io.trivet.console;

import java.util.ArrayList;
import java.util.List;

/** Measures how long the partitions of a silent worker take to get new leaders. */
final class FailoverProgress {
    /** An unfinished failover is reported after this time. */
    private static final long REPORT_AFTER_MILLIS = 8_000;

    private final String name;
    private final int number;
    private final long silentSince;
    private final List<Integer> led;
    private final List<Integer> waiting;
    private long firstFailoverAt;
    private long lastFailoverAt;

    /**
     * @param led the partitions that the worker led at its last heartbeat
     */
    FailoverProgress(String name, int number, long silentSince, List<Integer> led) {
        this.name = name;
        this.number = number;
        this.silentSince = silentSince;
        this.led = List.copyOf(led);
        this.waiting = new ArrayList<>(led);
        this.firstFailoverAt = silentSince;
        this.lastFailoverAt = silentSince;
    }

    void update(ClusterSnapshot snapshot) {
        if (waiting.removeIf(partition -> snapshot.hasOtherLeaderThan(partition, number))) {
            firstFailoverAt = firstFailoverAt == silentSince ? snapshot.at() : firstFailoverAt;
            lastFailoverAt = snapshot.at();
        }
    }

    boolean isReadyToReport(ClusterSnapshot snapshot) {
        return waiting.isEmpty() || snapshot.at() - silentSince > REPORT_AFTER_MILLIS;
    }

    String describe(ClusterSnapshot snapshot) {
        if (led.isEmpty()) {
            return name + " stopped answering. It led no partitions, so no failover was needed.";
        }
        String text = name + " stopped answering; " + (waiting.isEmpty() ? describeFinished() : describeUnfinished());
        return snapshot.progress().unavailable() == 0 && waiting.isEmpty() ? text + "; nothing was lost." : text + ".";
    }

    /** Reports two times, because partitions with client requests fail over sooner than idle partitions. */
    private String describeFinished() {
        String last = formatDuration(lastFailoverAt - silentSince);
        return led.size() == 1
                ? "its partition failed over within " + last
                : "the first of its " + led.size() + " partitions failed over within "
                        + formatDuration(firstFailoverAt - silentSince) + ", the last within " + last;
    }

    private String describeUnfinished() {
        return (led.size() - waiting.size()) + " of its " + led.size() + " partitions have failed over so far";
    }

    static String formatDuration(long millis) {
        return millis < 1_000 ? millis + " ms" : millis < 10_000 ? tenths(millis) + " s" : millis / 1_000 + " s";
    }

    private static String tenths(long millis) {
        return millis / 1_000 + "." + millis % 1_000 / 100;
    }
}
