package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static io.trivet.repository.RepositoryFiles.findAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the rules that docs/internals/rules.md declares, and generates the last two columns of its tables. */
final class RulesDocumentTest {
    private static final Path PAGE = ROOT.resolve("docs/internals/rules.md");
    private static final String NAME = "[a-z]+(?:-[a-z]+){1,4}";

    /** Matches the three cells that are written by hand. */
    private static final Pattern ROW =
            Pattern.compile("\\| `(" + NAME + ")`( \\(progress\\))?: [^|]+\\|[^|]*\\| (`[^|]+`) \\|");

    /** A comment or a document can name several rules at once, and can continue on the next line. */
    private static final String MENTION = "\\b[Rr]ules?((?:(?:[\\s*/\\\\,`\\[]|and\\b)++[a-z]+(?:-[a-z]+)+)++)";

    /** Matches the start of a mutant's name, in a call such as {@code Mutant.of} or {@code new TestedMutant}. */
    private static final String MUTANT = "Mutant(?:\\.of)?\\(\\s*\"([^\":]*)";

    private static final String OBEYS = "Obeys\\(\"([^\"]*)\"\\)";

    private static List<Path> files;
    private static List<Rule> rules;

    private record Rule(String name, boolean isSafety, List<String> classes, String handWritten) {
        static Rule parse(String line) {
            Matcher row = ROW.matcher(line);
            assertTrue(row.lookingAt(), "Write this rule like the others, with a name of 2 to 5 words: " + line);
            List<String> classes = List.of(row.group(3).replace("`", "").split(", "));
            return new Rule(row.group(1), row.group(2) == null, classes, row.group());
        }
    }

    @BeforeAll
    static void read() throws IOException {
        files = RepositoryFiles.endingWith("").stream().sorted().toList();
        rules = Files.readAllLines(PAGE).stream()
                .filter(RulesDocumentTest::isRule)
                .map(Rule::parse)
                .toList();
    }

    @Test
    void everyNameIsDeclaredOnce() {
        Set<String> seen = new HashSet<>();
        assertEquals(List.of(), names().filter(name -> !seen.add(name)).toList(), "rules that are declared twice");
    }

    @Test
    void everyUsedNameIsDeclared() throws IOException {
        Set<String> declared = names().collect(Collectors.toSet());
        List<String> unknown = new ArrayList<>();
        for (Map<Path, List<String>> uses : List.of(mentions(), mutants(), specifications())) {
            uses.forEach((file, used) -> used.stream()
                    .filter(name -> !declared.contains(name))
                    .forEach(name -> unknown.add(ROOT.relativize(file) + ": " + name)));
        }
        assertEquals(List.of(), unknown, "names that docs/internals/rules.md lacks");
    }

    @Test
    void everyClassExists() {
        Set<String> known = files.stream()
                .filter(file -> file.toString().contains("/src/main/"))
                .map(file -> file.getFileName().toString())
                .collect(Collectors.toSet());
        Stream<String> classes = rules.stream().flatMap(rule -> rule.classes.stream());
        assertEquals(
                List.of(),
                classes.filter(name -> !known.contains(name + ".java")).toList(),
                "unknown classes");
    }

    @Test
    void everySafetyRuleHasAMutant() throws IOException {
        Set<String> broken = mutants().values().stream().flatMap(List::stream).collect(Collectors.toSet());
        Stream<String> safety = rules.stream().filter(Rule::isSafety).map(Rule::name);
        assertEquals(
                List.of(), safety.filter(name -> !broken.contains(name)).toList(), "safety rules without a mutant");
    }

    @Test
    void thePageLinksTheMutantsAndSpecifications() throws IOException {
        Map<Path, List<String>> mutants = mutants();
        Map<Path, List<String>> specifications = specifications();
        StringBuilder page = new StringBuilder();
        for (String line : Files.readAllLines(PAGE)) {
            if (isRule(line)) {
                Rule rule = Rule.parse(line);
                page.append(rule.handWritten)
                        .append(cell(rule, mutants, file -> Collections.frequency(mutants.get(file), rule.name)))
                        .append(cell(rule, specifications, Path::getFileName));
            } else {
                page.append(line);
            }
            page.append('\n');
        }
        GeneratedFile.assertUpToDate(PAGE, page.toString());
    }

    private static String cell(Rule rule, Map<Path, List<String>> uses, Function<Path, Object> linkText) {
        return uses.keySet().stream()
                .filter(file -> uses.get(file).contains(rule.name))
                .map(file -> " [%s](%s)"
                        .formatted(linkText.apply(file), PAGE.getParent().relativize(file)))
                .collect(Collectors.joining(",", "", " |"));
    }

    private static boolean isRule(String line) {
        return line.startsWith("| ") && !line.startsWith("| Rule |");
    }

    private static Stream<String> names() {
        return rules.stream().map(Rule::name);
    }

    private static Map<Path, List<String>> mentions() throws IOException {
        Map<Path, List<String>> mentions = find(".*\\.(java|md|tla)", MENTION);
        mentions.replaceAll((file, lists) -> lists.stream()
                .flatMap(list -> Stream.of(list.split("[^a-z-]+")))
                .filter(word -> word.contains("-"))
                .toList());
        return mentions;
    }

    /** Returns the rule of each mutant. The mutants that leak break no rule. */
    private static Map<Path, List<String>> mutants() throws IOException {
        Map<Path, List<String>> mutants = find("\\w+Mutants(IT)?\\.java", MUTANT);
        mutants.replaceAll((file, names) ->
                names.stream().filter(name -> !name.equals("leak")).toList());
        return mutants;
    }

    private static Map<Path, List<String>> specifications() throws IOException {
        return find(".*\\.tla", OBEYS);
    }

    private static Map<Path, List<String>> find(String fileName, String regex) throws IOException {
        Map<Path, List<String>> found = new TreeMap<>();
        for (Path file : files) {
            if (file.getFileName().toString().matches(fileName)) {
                found.put(file, findAll(file, regex));
            }
        }
        return found;
    }
}
