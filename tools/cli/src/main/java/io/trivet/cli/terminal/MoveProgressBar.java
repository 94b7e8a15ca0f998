package io.trivet.cli.terminal;

import java.io.PrintWriter;

/** Shows the progress of partition moves: one changing line on a terminal, or else plain lines. */
public final class MoveProgressBar implements AutoCloseable {

    private static final int WIDTH = 24;

    private final String label;
    private final PrintWriter out;
    private final boolean isTerminal;
    private int total;
    private String shown = "";

    public MoveProgressBar(String label, PrintWriter out, boolean isTerminal) {
        this.label = label;
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /** Rounds down, so that the bar is full only at the end. */
    public static String draw(int done, int total) {
        int filled = total == 0 ? WIDTH : WIDTH * done / total;
        return "[" + "#".repeat(filled) + "-".repeat(WIDTH - filled) + "]";
    }

    /** @param secondsLeft null if the cluster has no estimate */
    public void update(int remaining, Integer secondsLeft) {
        total = Math.max(total, remaining);
        if (total > 0) {
            String count = " " + (total - remaining) + " of " + total + " partitions";
            String estimate = secondsLeft == null || remaining == 0 ? "" : ", about " + secondsLeft + " s left";
            show(label + (isTerminal ? " " + draw(total - remaining, total) + count + estimate : count + "."));
        }
    }

    /** Without a last line, a log would end with moves that seem unfinished, or would stay empty. */
    public void finish() {
        if (total > 0) {
            update(0, null);
        } else {
            close();
            out.println("No partitions are left to move.");
        }
    }

    public void show(String line) {
        if (isTerminal) {
            out.append("\r" + " ".repeat(shown.length()) + "\r" + line).flush();
        } else if (!line.equals(shown)) {
            out.println(line);
        }
        shown = line;
    }

    @Override
    public void close() {
        if (isTerminal) {
            show("");
        }
    }
}
