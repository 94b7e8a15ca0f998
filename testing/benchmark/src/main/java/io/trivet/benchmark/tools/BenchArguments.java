package io.trivet.benchmark.tools;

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
            return parser.registerConverter(Path.class, BenchArguments::path)
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(arguments);
        } catch (ParameterException e) {
            throw UserError.usage(e.getMessage());
        }
    }

    /** Shells do not expand a tilde that follows the equals sign of an option. */
    private static Path path(String text) {
        return text.startsWith("~/") ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
    }

    public static void checkRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw UserError.usage(option + " needs a number from " + min + " to " + max + ", not " + value + ".");
        }
    }
}
