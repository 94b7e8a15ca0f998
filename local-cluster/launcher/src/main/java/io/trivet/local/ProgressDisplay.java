package io.trivet.local;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.function.ToIntFunction;

/** Polls the cluster until a change is complete, and shows a progress bar meanwhile. Use each instance once. */
final class ProgressDisplay {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** Generous, because copying one large partition shows no progress until it is done. */
    private static final Duration DEFAULT_STALL_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration NON_INTERACTIVE_INTERVAL = Duration.ofSeconds(5);
    private static final int BAR_WIDTH = 30;
    private static final int UNKNOWN = Integer.MAX_VALUE;

    private final Terminal terminal;
    private final Cancellation cancellation;
    private final ClusterApiClient api;
    private final Duration stallTimeout;
    private int total;
    private int remaining = UNKNOWN;
    private long changedNanos = System.nanoTime();
    private long shownNanos;

    ProgressDisplay(CommandContext context, ClusterApiClient api) {
        this(context, api, DEFAULT_STALL_TIMEOUT);
    }

    ProgressDisplay(CommandContext context, ClusterApiClient api, Duration stallTimeout) {
        this.terminal = context.terminal();
        this.cancellation = context.cancellation();
        this.api = api;
        this.stallTimeout = stallTimeout;
    }

    static String bar(int done, int total) {
        // Round down, so that the bar is full only at the end.
        int filled = total == 0 ? BAR_WIDTH : (int) ((long) BAR_WIDTH * done / total);
        return "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] " + done + " of " + total;
    }

    /**
     * Returns when no partitions remain.
     *
     * @param unfinishedMessage the error to report if progress stalls or the user presses Ctrl-C
     */
    void await(String label, ToIntFunction<ClusterOverview> remainingPartitions, String unfinishedMessage) {
        try {
            while (true) {
                api.tryFetchOverview().ifPresent(overview -> {
                    update(remainingPartitions.applyAsInt(overview));
                    show(label, overview);
                });
                if (remaining == 0) {
                    return;
                }
                if (System.nanoTime() - changedNanos > stallTimeout.toNanos()) {
                    throw new UserError("No progress for " + stallTimeout.toSeconds() + " s. " + unfinishedMessage);
                }
                if (cancellation.await(POLL_INTERVAL)) {
                    throw UserError.interrupted(unfinishedMessage);
                }
            }
        } finally {
            terminal.endProgress();
        }
    }

    private void update(int nowRemaining) {
        total = Math.max(total, nowRemaining);
        if (nowRemaining != remaining) {
            remaining = nowRemaining;
            changedNanos = System.nanoTime();
        }
    }

    private void show(String label, ClusterOverview overview) {
        boolean isDue = terminal.interactive()
                || remaining == 0
                || shownNanos == 0
                || System.nanoTime() - shownNanos > NON_INTERACTIVE_INTERVAL.toNanos();
        if (total > 0 && isDue) {
            shownNanos = System.nanoTime();
            terminal.showProgress(
                    label + " " + bar(total - remaining, total) + (remaining == 0 ? "" : overview.describeRate()));
        }
    }
}
