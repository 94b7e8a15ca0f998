package io.trivet.local;

import io.trivet.api.TrivetException;
import io.trivet.auth.UsersFileException;
import io.trivet.cli.connection.CliRuntime;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.NodeCommandLine;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The main class of {@code trivet local}. {@link LocalCommandLine} lists the subcommands. */
public final class LocalCli {
    /** The exit code of a command and everything that it printed. */
    public record Result(int exitCode, String output) {
        public boolean succeeded() {
            return exitCode == 0;
        }

        /** Whether the command did not run because another command holds the cluster's lock. */
        public boolean isBusy() {
            return output.startsWith(ClusterDirectory.BUSY_MESSAGE);
        }
    }

    private LocalCli() {}

    public static void main(String[] arguments) {
        CliRuntime.configureLibraries();
        CliSupport.runAndExit(cancellation -> run(
                CliSupport.programName(),
                List.of(arguments),
                Terminal.standard(),
                cancellation,
                NodeCommandLine.ofThisProcess()));
    }

    /** Runs a command in this JVM. Ctrl-C does not cancel it, so callers can use it while they clean up. */
    public static Result runCaptured(String program, List<String> arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        int exitCode = run(
                program, arguments, new Terminal(stream, stream), new Cancellation(), NodeCommandLine.ofThisProcess());
        return new Result(exitCode, output.toString(StandardCharsets.UTF_8).strip());
    }

    /** Runs a command and returns its exit code. */
    static int run(
            String program,
            List<String> arguments,
            Terminal terminal,
            Cancellation cancellation,
            NodeCommandLine nodeCommandLine) {
        return CliSupport.reportErrors(terminal, program + " help", () -> {
            try {
                return new LocalCommandLine(program)
                        .parse(arguments, new PrintWriter(terminal.out(), true))
                        .map(command -> command.execute(
                                new CommandContext(command.data(), program, terminal, cancellation, nodeCommandLine)))
                        .orElse(0);
            } catch (CliFailure unconfirmed) {
                terminal.printError(unconfirmed.getMessage());
                return unconfirmed.exitCode() == CliFailure.DRY_RUN ? 0 : UserError.EXIT_FAILED;
            } catch (TrivetException | UsersFileException failure) {
                throw new UserError(failure.getMessage());
            }
        });
    }
}
