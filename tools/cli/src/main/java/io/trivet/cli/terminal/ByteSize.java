package io.trivet.cli.terminal;

import java.util.Locale;
/** Formats a number of bytes for a table. */
public final class ByteSize {
    private ByteSize() {}

    public static String format(long bytes) {
        int thousands = (Long.toString(bytes).length() - 1) / 3;
        return thousands == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %cB", bytes / Math.pow(1_000, thousands), "kMGTPE".charAt(thousands - 1));
    }
}
