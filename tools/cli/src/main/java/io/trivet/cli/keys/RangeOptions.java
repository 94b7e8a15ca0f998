package io.trivet.cli.keys;

import io.trivet.cli.terminal.CliFailure;
import picocli.CommandLine.Option;

/** Narrows the keys of a prefix. */
final class RangeOptions {
    @Option(names = "--start", paramLabel = "KEY", description = "Skips the keys below this whole key.")
    String start;

    @Option(names = "--end", paramLabel = "KEY", description = "Skips this whole key, and those above.")
    String end;

    void requireWithin(String prefix) {
        if (start != null && !start.startsWith(prefix) || end != null && !end.startsWith(prefix)) {
            throw CliFailure.usage("--start and --end must start with the prefix. Nothing was changed.");
        }
    }
}
