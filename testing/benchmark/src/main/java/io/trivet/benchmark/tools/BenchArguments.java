package io.trivet.benchmark.tools;

import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Parses and checks the arguments of {@code testing/bench}. Every mistake becomes a usage error. */
public final class BenchArguments {
    private BenchArguments() {}

    public static ParseResult parse(CommandLine parser, String... arguments) {
        try {
            return parser.registerConverter(Path.class, text -> Path.of(CliSupport.expandTilde(text)))
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(arguments);
        } catch (ParameterException e) {
            throw UserError.usage(e.getMessage());
        }
    }

    public static void checkRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw UserError.usage(option + " needs a number from " + min + " to " + max + ", not " + value + ".");
        }
    }
}
