package io.trivet.console;

import java.util.ArrayList;
import java.util.List;

/** A worker that has fallen silent, until its partitions are led by others. */
final class FailoverProgress {
    /** Whoever has not been followed by then is not worth waiting for: it is told how far it is. */
    private static final long REPORT_AFTER_MILLIS = 8_000;

    private final String name;
    private final int number;
    private final long silentSince;
    private final List<Integer> led;
    private final List<Integer> waiting;
    private long firstFailoverAt;
    private long lastFailoverAt;

    /** @param led what it led when it was last heard */
    FailoverProgress(String name, int number, long silentSince, List<Integer> led) {
        this.name = name;
        this.number = number;
        this.silentSince = silentSince;
        this.led = List.copyOf(led);
        this.waiting = new ArrayList<>(led);
        this.firstFailoverAt = silentSince;
        this.lastFailoverAt = silentSince;
    }

    void update(ClusterSnapshot glance) {
        if (waiting.removeIf(partition -> glance.hasOtherLeaderThan(partition, number))) {
            firstFailoverAt = firstFailoverAt == silentSince ? glance.at() : firstFailoverAt;
            lastFailoverAt = glance.at();
        }
    }

    boolean isReadyToReport(ClusterSnapshot glance) {
        return waiting.isEmpty() || glance.at() - silentSince > REPORT_AFTER_MILLIS;
    }

    /** Once it can be told. */
    String describe(ClusterSnapshot glance) {
        if (led.isEmpty()) {
            return name + " stopped answering; it led nothing, so nobody had to take over.";
        }
        String text = name + " stopped answering; " + (waiting.isEmpty() ? describeFinished() : describeUnfinished());
        return glance.progress().unavailable() == 0 && waiting.isEmpty() ? text + "; nothing was lost." : text + ".";
    }

    /** Those that somebody asks for come first, the others when nobody has been heard to lead them for a while. */
    private String describeFinished() {
        String last = formatDuration(lastFailoverAt - silentSince);
        return led.size() == 1
                ? "the partition that it led was taken over within " + last
                : "the first of its " + led.size() + " partitions was taken over within "
                        + formatDuration(firstFailoverAt - silentSince) + ", the last within " + last;
    }

    private String describeUnfinished() {
        return (led.size() - waiting.size()) + " of its " + led.size() + " partitions have been taken over so far";
    }

    static String formatDuration(long millis) {
        return millis < 1_000 ? millis + " ms" : millis < 10_000 ? tenths(millis) + " s" : millis / 1_000 + " s";
    }

    private static String tenths(long millis) {
        return millis / 1_000 + "." + millis % 1_000 / 100;
    }
}
