package io.trivet.api.impl;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and prints sizes. The server and the command line use the same units. */
public final class SizeText {
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB");
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,19}) ?(" + String.join("|", UNITS) + ")");

    private SizeText() {}

    /** Returns a text such as "1 GiB and 100,000 keys". The number 0 stands for no limit. */
    public static String quotaLimits(long maxBytes, long maxKeys) {
        String keys = maxKeys == 0 ? "any number of" : String.format(Locale.ROOT, "%,d", maxKeys);
        return (maxBytes == 0 ? "any size" : format(maxBytes)) + " and " + keys + (maxKeys == 1 ? " key" : " keys");
    }

    /** Returns a text such as "1.5 MiB". */
    public static String format(long bytes) {
        int unit = 0;
        double size = bytes;
        for (; size >= 1024 && unit < UNITS.size() - 1; unit++) {
            size /= 1024;
        }
        return String.format(Locale.ROOT, "%,.1f %s", size, UNITS.get(unit)).replace(".0 ", " ");
    }

    /** Returns a text such as "1536KiB", which {@link #parse} turns into the same number. */
    public static String formatExactly(long bytes) {
        int unit = Math.min(Long.numberOfTrailingZeros(bytes) / 10, UNITS.size() - 1);
        return (bytes >> 10 * unit) + UNITS.get(unit);
    }

    /** Throws an {@link IllegalArgumentException} unless the text is a size such as "1GiB". */
    public static long parse(String text) {
        Matcher size = SIZE.matcher(text);
        if (size.matches()) {
            BigInteger bytes = new BigInteger(size.group(1)).shiftLeft(10 * UNITS.indexOf(size.group(2)));
            if (bytes.bitLength() < Long.SIZE) {
                return bytes.longValue();
            }
        }
        throw new IllegalArgumentException("'" + text + "' is not a size such as 500MiB or 2GiB.");
    }
}
