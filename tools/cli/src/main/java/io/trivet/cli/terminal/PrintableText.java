package io.trivet.cli.terminal;

import java.util.HexFormat;
import java.util.Locale;

/** Formats numbers, and escapes characters as in JSON if they could control a terminal, forge or reorder text. */
public final class PrintableText {
    private PrintableText() {}

    public static String line(String text) {
        return lines(text).replace("\n", "\\n").replace("\t", "\\t");
    }

    /** Keeps line feeds and tabs. */
    public static String lines(String text) {
        StringBuilder printable = new StringBuilder(text.length());
        for (char c : text.toCharArray()) {
            if (Character.isISOControl(c) && c != '\n' && c != '\t' || changesLayout(c)) {
                printable.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                printable.append(c);
            }
        }
        return printable.toString();
    }

    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** Covers Unicode's line separators and its controls for the direction of text. */
    private static boolean changesLayout(char c) {
        return c >= 0x2028 && c <= 0x202e || c >= 0x2066 && c <= 0x2069;
    }
}
