package io.trivet.cli;

/** Shows the progress of partition moves on standard error: one changing line on a terminal, or else plain lines. */
final class MoveProgressBar implements AutoCloseable {
    private static final int WIDTH = 24;

    private final StandardStreams streams;
    private int total;
    private String shown = "";

    MoveProgressBar(StandardStreams streams) {
        this.streams = streams;
    }

    /**
     * @param remaining at least 1 in the first call
     * @param secondsLeft null if the cluster has no estimate
     */
    void update(int remaining, Integer secondsLeft) {
        total = Math.max(total, remaining);
        int filled = WIDTH * (total - remaining) / total;
        String count = (total - remaining) + " of " + total + " partitions";
        String estimate = secondsLeft == null ? "" : ", about " + secondsLeft + " s left";
        show(
                streams.errorIsTerminal()
                        ? "[" + "#".repeat(filled) + "-".repeat(WIDTH - filled) + "] " + count + estimate
                        : "Moved " + count + ".");
    }

    /** Without a last line, a log would end with moves that seem unfinished, or would stay empty. */
    void finish() {
        if (total > 0) {
            update(0, null);
        } else {
            close();
            streams.tell("No partitions are left to move.");
        }
    }

    void show(String line) {
        if (streams.errorIsTerminal()) {
            streams.errorWriter()
                    .append("\r" + " ".repeat(shown.length()) + "\r" + line)
                    .flush();
        } else if (!line.equals(shown)) {
            streams.tell(line);
        }
        shown = line;
    }

    @Override
    public void close() {
        if (streams.errorIsTerminal()) {
            show("");
        }
    }
}
