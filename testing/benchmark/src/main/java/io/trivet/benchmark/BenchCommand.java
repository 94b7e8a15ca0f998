package io.trivet.benchmark;

import io.trivet.benchmark.faults.AvailabilityDemo;
import io.trivet.benchmark.faults.AvailabilityOptions;
import io.trivet.benchmark.scale.ScaleBenchmark;
import io.trivet.benchmark.scale.ScaleOptions;
import io.trivet.benchmark.tools.BenchArguments;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The main class of {@code testing/bench}. It runs the benchmark, or one of its subcommands. */
public final class BenchCommand {
    private static final String PROGRAM = "testing/bench";
    private static final String FAULTS = "faults";
    private static final String SCALE = "scale";

    private BenchCommand() {}

    public static void main(String[] arguments) {
        Terminal terminal = Terminal.standard();
        String subcommand = Stream.of(arguments)
                .filter(List.of(FAULTS, SCALE)::contains)
                .findFirst()
                .map(name -> " " + name)
                .orElse("");
        String help = PROGRAM + subcommand + " --help";
        CliSupport.runAndExit(
                cancellation -> CliSupport.reportErrors(terminal, help, () -> run(arguments, terminal, cancellation)));
    }

    private static int run(String[] arguments, Terminal terminal, Cancellation cancellation) {
        BenchmarkOptions benchmark = new BenchmarkOptions();
        AvailabilityOptions faults = new AvailabilityOptions();
        ScaleOptions scale = new ScaleOptions();
        CommandLine parser = new CommandLine(benchmark)
                .setCommandName(PROGRAM)
                .addSubcommand(FAULTS, faults)
                .addSubcommand(SCALE, scale);
        ParseResult parsed = BenchArguments.parse(parser, arguments);
        if (CommandLine.printHelpIfRequested(parsed)) {
            return 0;
        }
        if (!parsed.hasSubcommand()) {
            benchmark.validate();
            return new Benchmark(benchmark, terminal, cancellation).run();
        }
        if (!parsed.matchedOptions().isEmpty()) {
            throw UserError.usage("Put the options after the word '"
                    + parsed.subcommand().commandSpec().name() + "'.");
        }
        if (parsed.subcommand().commandSpec().name().equals(SCALE)) {
            scale.validate();
            return new ScaleBenchmark(scale, terminal, cancellation).run();
        }
        faults.validate();
        return new AvailabilityDemo(faults, terminal, cancellation).run();
    }
}
