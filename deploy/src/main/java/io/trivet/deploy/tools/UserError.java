package io.trivet.deploy.tools;

/** Something that is not done, with a sentence for whoever asked for it. */
public final class UserError extends RuntimeException {
    /** What was typed makes no sense. */
    public static final int EXIT_USAGE = 2;

    private final int exitCode;

    public UserError(String sentence) {
        this(sentence, 1);
    }

    public UserError(String sentence, int exitCode) {
        super(sentence);
        this.exitCode = exitCode;
    }

    public static UserError usage(String sentence) {
        return new UserError(sentence, EXIT_USAGE);
    }

    public int exitCode() {
        return exitCode;
    }
}
