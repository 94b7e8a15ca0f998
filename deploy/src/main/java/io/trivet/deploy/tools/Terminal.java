package io.trivet.deploy.tools;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/**
 * Where a command says what it does: not a log, but what was asked for.
 *
 * @param interactive whether somebody looks on, so that a line can be written over
 */
public record Terminal(PrintStream out, PrintStream err, boolean interactive) {
    private static final String ERASE_LINE = "\r\033[K";

    public Terminal(PrintStream out, PrintStream err) {
        this(out, err, false);
    }

    public static Terminal standard() {
        boolean interactive = Boolean.getBoolean("trivet.live");
        return new Terminal(stream(FileDescriptor.out), stream(FileDescriptor.err), interactive);
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), true, Charset.defaultCharset());
    }

    public void say(String format, Object... arguments) {
        out.println(format.formatted(arguments));
    }

    /** A part of a line, seen at once. */
    public synchronized void add(String text) {
        out.print(text);
        out.flush();
    }

    /** A line that takes the place of the one shown before, on a terminal where that can be done. */
    public void show(String line) {
        add(interactive ? unwrapped(ERASE_LINE + line) : line + System.lineSeparator());
    }

    /** Cut off where the window ends: of a line that wraps only the last row could be written over. */
    public static String unwrapped(String line) {
        return "\033[?7l" + line + "\033[?7h";
    }

    /** What was shown last stays, and the next begins a line of its own. */
    public void keep() {
        if (interactive) {
            say("");
        }
    }

    public void refuse(String sentence) {
        err.println(sentence);
    }
}
