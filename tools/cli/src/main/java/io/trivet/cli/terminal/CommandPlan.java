package io.trivet.cli.terminal;

import java.util.List;
import java.util.stream.Stream;

/**
 * All that a command is about to do, with names and numbers.
 *
 * @param isRisky whether it can lose data, end tokens or grant rights, and so needs a {@link Confirmation}
 */
public record CommandPlan(boolean isRisky, List<String> lines) {
    public static final int NAMED_KEYS = 10;

    public static CommandPlan of(boolean isRisky, String... lines) {
        return new CommandPlan(isRisky, List.of(lines));
    }

    public CommandPlan and(Stream<String> more) {
        return new CommandPlan(isRisky, Stream.concat(lines.stream(), more).toList());
    }

    /** Adds a line that says how many keys there are and names some. If the count is 0, it adds nothing. */
    public CommandPlan andKeys(String heading, long count, List<String> keys) {
        List<String> named = keys.stream().limit(NAMED_KEYS).toList();
        String rest = count > named.size() ? "' and more" : "'";
        String line = heading + ": " + PrintableText.count(count) + " ('" + String.join("', '", named) + rest + ")";
        return count == 0 ? this : and(Stream.of(line));
    }
}
