package io.trivet.cli;

import picocli.CommandLine.Option;

/** Narrows the keys of a prefix. */
final class RangeOptions {
    @Option(names = "--start", paramLabel = "KEY", description = "Skips the keys below this one.")
    String start;

    @Option(names = "--end", paramLabel = "KEY", description = "Skips this key, and those above it.")
    String end;
}
