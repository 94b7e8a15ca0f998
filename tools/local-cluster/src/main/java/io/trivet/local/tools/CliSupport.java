package io.trivet.local.tools;

import io.trivet.postgres.PostgresException;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/** Runs a command-line tool: handles Ctrl-C and reports errors. */
public final class CliSupport {
    private CliSupport() {}

    /** Returns the path by which the user started the tool's script, for use in help and hints. */
    public static String programName() {
        return System.getProperty("trivet.command", "deploy/local");
    }

    /** Runs the command and exits the JVM with the code that it returns. */
    public static void runAndExit(ToIntFunction<Cancellation> command) {
        Cancellation cancellation = Cancellation.onShutdown();
        int exitCode;
        try {
            exitCode = command.applyAsInt(cancellation);
        } finally {
            // Otherwise the shutdown hook would keep waiting after an unexpected exception.
            cancellation.cleanupFinished();
        }
        System.exit(exitCode);
    }

    /** Runs the command and returns its exit code. Prints expected failures without a stack trace. */
    public static int reportErrors(Terminal terminal, String helpCommand, IntSupplier command) {
        try {
            return command.getAsInt();
        } catch (UserError e) {
            terminal.printError(e.getMessage());
            if (e.exitCode() == UserError.EXIT_USAGE) {
                terminal.printError("Run '" + helpCommand + "' for usage.");
            }
            return e.exitCode();
        } catch (PostgresException e) {
            terminal.printError(e.getMessage());
            return UserError.EXIT_FAILED;
        }
    }

    /** Shells do not expand a tilde that follows the equals sign of an option. */
    public static String expandTilde(String value) {
        return value.startsWith("~/")
                ? System.getenv().getOrDefault("HOME", System.getProperty("user.home")) + value.substring(1)
                : value;
    }
}
