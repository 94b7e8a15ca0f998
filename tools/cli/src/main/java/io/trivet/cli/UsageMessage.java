package io.trivet.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains wrong arguments. The messages of picocli use Java's terms, and it suggests "delete" for "gte". */
public final class UsageMessage {
    /** The names that other programs have for these commands. */
    private static final Map<String, String> SYNONYMS = Map.of("set", "put", "rm", "delete", "ls", "list");

    private UsageMessage() {}

    static String of(ParameterException wrong) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        return explain(wrong) + "\nSee '" + command.qualifiedName() + " --help'.";
    }

    public static String explain(ParameterException wrong) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        if (wrong instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().get(0);
            if (unmatched.isUnknownOption()) {
                return unknown(
                        "option", word.split("=")[0], command.optionsMap().keySet());
            }
            if (!command.subcommands().isEmpty()) {
                return unknown("command", word, command.subcommands().keySet());
            }
        }
        return wrong.getMessage()
                .replaceFirst("positional parameter at index \\S+ \\((\\w+)\\)", "$1")
                .replaceFirst("is not a long$", "is not a 64-bit integer.")
                .replaceFirst("is not an int$", "is not a 32-bit integer.");
    }

    private static String unknown(String kind, String word, Collection<String> names) {
        return "Unknown " + kind + " '" + word + "'."
                + suggest(word, names)
                        .map(name -> " Did you mean '" + name + "'?")
                        .orElse("");
    }

    /** Suggests nothing unless a name is close, because a wrong suggestion may be a command that deletes data. */
    private static Optional<String> suggest(String word, Collection<String> names) {
        int letters = word.replace("-", "").length();
        return Optional.ofNullable(SYNONYMS.get(word))
                .filter(names::contains)
                .or(() -> names.stream()
                        .filter(name -> letters >= 3 && name.startsWith(word) || typos(word, name) <= letters / 3)
                        .min(Comparator.comparingInt(name -> typos(word, name))));
    }

    /** Counts the letters that are missing, extra, wrong, or swapped with their neighbour. */
    private static int typos(String word, String name) {
        int[][] typos = new int[word.length() + 1][name.length() + 1];
        for (int i = 0; i <= word.length(); i++) {
            for (int j = 0; j <= name.length(); j++) {
                if (i == 0 || j == 0) {
                    typos[i][j] = i + j;
                    continue;
                }
                int replaced = typos[i - 1][j - 1] + (word.charAt(i - 1) == name.charAt(j - 1) ? 0 : 1);
                typos[i][j] = Math.min(replaced, 1 + Math.min(typos[i - 1][j], typos[i][j - 1]));
                if (i > 1 && j > 1 && word.startsWith("" + name.charAt(j - 1) + name.charAt(j - 2), i - 2)) {
                    typos[i][j] = Math.min(typos[i][j], 1 + typos[i - 2][j - 2]);
                }
            }
        }
        return typos[word.length()][name.length()];
    }
}
