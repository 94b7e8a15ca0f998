package io.trivet.local.tools;

/** An expected failure of a command, shown to the user as a message without a stack trace. */
public final class UserError extends RuntimeException {
    public static final int EXIT_FAILED = 1;
    public static final int EXIT_USAGE = 2;
    /** The exit code that shells use after Ctrl-C. */
    private static final int EXIT_INTERRUPTED = 130;

    private final int exitCode;

    public UserError(String message) {
        this(message, EXIT_FAILED);
    }

    private UserError(String message, int exitCode) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Creates the error for an invalid command line. */
    public static UserError usage(String message) {
        return new UserError(message, EXIT_USAGE);
    }

    public static UserError interrupted(String message) {
        return new UserError(message, EXIT_INTERRUPTED);
    }

    public int exitCode() {
        return exitCode;
    }
}
