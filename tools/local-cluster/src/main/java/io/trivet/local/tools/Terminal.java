package io.trivet.local.tools;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/**
 * The standard output and standard error of a command.
 *
 * @param interactive whether the output goes to a terminal, where lines can be overwritten
 */
public record Terminal(PrintStream out, PrintStream err, boolean interactive) {
    private static final String ERASE_LINE = "\r\033[K";

    public Terminal(PrintStream out, PrintStream err) {
        this(out, err, false);
    }

    public static Terminal standard() {
        return new Terminal(
                stream(FileDescriptor.out),
                stream(FileDescriptor.err),
                System.getProperty("trivet.terminals", "").contains("1"));
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), true, Charset.defaultCharset());
    }

    public void println(String line) {
        out.println(line);
    }

    public synchronized void print(String text) {
        out.print(text);
        out.flush();
    }

    public void printError(String message) {
        err.println(message);
    }

    /** Overwrites the previous progress line if the terminal is interactive. Otherwise prints a new line. */
    public void showProgress(String line) {
        print(interactive ? unwrapped(ERASE_LINE + line) : line + System.lineSeparator());
    }

    /** Turns off wrapping for this line, because only the last row of a wrapped line would be overwritten. */
    public static String unwrapped(String line) {
        return "\033[?7l" + line + "\033[?7h";
    }
}
