package io.trivet.cli.terminal;

import io.vertx.core.json.JsonObject;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the standard streams in UTF-8. Results go to standard output, and all else to standard error. */
public final class StandardStreams {
    private static final int MAX_ANSWER_BYTES = 100;

    /** Matches a private key, a token of Trivet or a JWT. Unlike a token, a metric's name has no capital letter. */
    private static final Pattern SECRET = Pattern.compile(String.join(
            "|",
            "-----BEGIN[A-Z ]* PRIVATE KEY[^']*",
            "trivet_(?=[\\w-]*[A-Z])[\\w-]{43}",
            "eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]+"));

    private final InputStream in;
    private final OutputStream out;
    private final PrintWriter err;
    private final String terminals;
    private final boolean plain;

    /**
     * @param terminals the numbers of the streams that are terminals, such as "02"
     * @param plain whether to leave out colours even on a terminal
     */
    public StandardStreams(InputStream in, OutputStream out, OutputStream err, String terminals, boolean plain) {
        this.in = in;
        this.out = out;
        this.err = new PrintWriter(err, true, StandardCharsets.UTF_8) {
            /** Many messages quote a wrong argument, which may be a secret in the wrong place. */
            @Override
            public void write(String text) {
                super.write(SECRET.matcher(text).replaceAll("(hidden)"));
            }
        };
        this.terminals = terminals;
        this.plain = plain;
    }

    /** Java cannot tell which of its streams are terminals, so the launcher script passes that in. */
    public static StandardStreams ofProcess() {
        String terminals = Objects.requireNonNullElseGet(
                System.getProperty("trivet.terminals"), () -> System.console() == null ? "" : "012");
        boolean plain = !System.getenv().getOrDefault("NO_COLOR", "").isEmpty() || "dumb".equals(System.getenv("TERM"));
        return new StandardStreams(
                System.in,
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                terminals,
                plain);
    }

    public boolean inputIsTerminal() {
        return terminals.contains("0");
    }

    public boolean outputIsTerminal() {
        return terminals.contains("1");
    }

    public boolean errorIsTerminal() {
        return terminals.contains("2");
    }

    public boolean hasColours() {
        return outputIsTerminal() && !plain;
    }

    public InputStream input() {
        return in;
    }

    public PrintWriter outputWriter() {
        return new PrintWriter(out, true, StandardCharsets.UTF_8);
    }

    public PrintWriter errorWriter() {
        return err;
    }

    public void write(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException failure) {
            throw new CliFailure(
                    "Broken pipe".equals(failure.getMessage()) ? CliFailure.CLOSED_PIPE : CliFailure.LOCAL,
                    "The request was done, but its result cannot be printed: " + failure.getMessage() + ".");
        }
    }

    /** Prints one line with tabs between the fields, and escapes control characters in the fields. */
    public void printFields(String... fields) {
        printUnescaped(Stream.of(fields).map(PrintableText::line).collect(Collectors.joining("\t")));
    }

    /** The escapes are valid in JSON, so a parser gets the exact text. */
    public void printJson(JsonObject json) {
        printFields(json.encode());
    }

    public void printUnescaped(String line) {
        write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Prints a message to standard error. */
    public void tell(String message) {
        err.println(PrintableText.lines(message));
    }

    /** Prints a message that a person wants to see, but a script does not. */
    public void tellPerson(String message) {
        if (errorIsTerminal()) {
            tell(message);
        }
    }

    String ask(String question) {
        err.append(question).flush();
        StringBuilder answer = new StringBuilder();
        try {
            for (int next = in.read();
                    next >= 0 && next != '\n' && answer.length() < MAX_ANSWER_BYTES;
                    next = in.read()) {
                answer.append((char) next);
            }
        } catch (IOException failure) {
            throw new CliFailure(
                    CliFailure.LOCAL, "Cannot read your answer: " + failure.getMessage() + ". Nothing was changed.");
        }
        return answer.toString().strip();
    }
}
