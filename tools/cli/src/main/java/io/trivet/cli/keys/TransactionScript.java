package io.trivet.cli.keys;

import io.trivet.api.WriteOptions;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.DurationArgument;
import io.trivet.cli.terminal.PrintableText;
import io.trivet.client.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** Reads the words of {@code trivet txn}, and adds their conditions and operations to a transaction. */
final class TransactionScript {
    /** The lock's key, the lease id, and an optional fencing number. */
    private static final Pattern LEASE = Pattern.compile("(.*):(\\w+-[\\w-]+)(?::(\\d+))?", Pattern.DOTALL);

    /** @param key for {@code if-held}, the lease */
    record Step(String name, String key) {}

    private final Transaction transaction;
    private final ArrayDeque<String> words;
    private final List<Step> conditions = new ArrayList<>();
    private final List<Step> operations = new ArrayList<>();

    TransactionScript(List<String> words, Transaction transaction) {
        this.transaction = transaction;
        this.words = new ArrayDeque<>(words);
        while (!this.words.isEmpty()) {
            String name = this.words.remove();
            (name.startsWith("if-") ? conditions : operations).add(new Step(name, this.words.peek()));
            add(name);
        }
    }

    List<Step> conditions() {
        return conditions;
    }

    List<Step> operations() {
        return operations;
    }

    private void add(String step) {
        switch (step) {
            case "if-absent" -> transaction.ifAbsent(next(step, "KEY"));
            case "if-present" -> transaction.ifPresent(next(step, "KEY"));
            case "if-match" -> transaction.ifMatch(next(step, "KEY"), KeyCommands.quoted(next(step, "ETAG")));
            case "if-version" -> transaction.ifVersion(next(step, "KEY"), next(step, "VERSION", Long::valueOf));
            case "if-held" -> ifHeld(next(step, "LEASE"));
            case "get" -> transaction.get(next(step, "KEY"));
            case "put" -> transaction.put(next(step, "KEY"), next(step, "VALUE"), options("content-type"));
            case "delete" -> transaction.delete(next(step, "KEY"));
            case "increment" ->
                transaction.increment(next(step, "KEY"), next(step, "AMOUNT", Long::valueOf), options("min", "max"));
            default -> throw wrong("Expected a condition or an operation, but found '" + step + "'.");
        }
    }

    private Transaction ifHeld(String lease) {
        Matcher parts = LEASE.matcher(lease);
        try {
            if (!parts.matches()) {
                throw new IllegalArgumentException();
            }
            UUID id = UUID.fromString(parts.group(2));
            return parts.group(3) == null
                    ? transaction.ifHeld(parts.group(1), id)
                    : transaction.ifHeld(parts.group(1), id, Long.parseLong(parts.group(3)));
        } catch (IllegalArgumentException invalid) {
            throw wrong("'" + lease + "' is not a valid LEASE for 'if-held'. Use locks/NAME:ID:FENCING_NUMBER.");
        }
    }

    /** @param own the options that this kind of write has besides {@code ttl} */
    private WriteOptions options(String... own) {
        WriteOptions options = new WriteOptions();
        while ("ttl".equals(words.peek()) || Arrays.asList(own).contains(words.peek())) {
            String option = words.remove();
            switch (option) {
                case "ttl" -> options.setTtl(next(option, "TIME", new DurationArgument()::convert));
                case "min" -> options.setMin(next(option, "N", Long::valueOf));
                case "max" -> options.setMax(next(option, "N", Long::valueOf));
                default -> options.setContentType(next(option, "TYPE"));
            }
        }
        return options;
    }

    private String next(String step, String label) {
        if (words.isEmpty()) {
            throw wrong("The " + label + " of '" + step + "' is missing.");
        }
        return words.remove();
    }

    private <T> T next(String step, String label, Function<String, T> parser) {
        String word = next(step, label);
        try {
            return parser.apply(word);
        } catch (IllegalArgumentException | TypeConversionException invalid) {
            throw wrong("'" + word + "' is not a valid " + label + " for '" + step + "'.");
        }
    }

    private static CliFailure wrong(String message) {
        return CliFailure.usage(PrintableText.line(message) + "\nSee 'trivet txn --help'.");
    }
}
