package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The default run of {@code .ci/run} must include each test that faults.md names as its proof, except the longest. */
final class FaultsDocumentTest {
    private static final Path CI = ROOT.resolve(".ci/run");

    static Stream<String> namedTests() throws IOException {
        return RepositoryFiles.findAll(ROOT.resolve("docs/reference/faults.md"), "`([\\w-]+([a-z\\d]IT|Test|-test))`")
                .stream()
                .distinct()
                .filter(name -> !name.equals("SoakIT") && !name.equals("compose-test"));
    }

    @ParameterizedTest
    @MethodSource("namedTests")
    void runsByDefault(String name) throws IOException {
        if (name.endsWith("-test")) {
            assertDefaultStepContains("testing/system-tests/" + name);
            return;
        }
        Path source = RepositoryFiles.endingWith(ROOT.getFileSystem().getSeparator() + name + ".java")
                .get(0);
        assertHasAnUnconditionalTest(source);
        if (name.endsWith("IT")) {
            assertTrue(words("^fault_tests\\+?=(.*)").contains(name), "Add " + name + " to fault_tests in .ci/run.");
            assertDefaultStepContains("check_faults");
        } else {
            assertDefaultStepContains("./mvnw -B verify");
        }
    }

    /** Maven reports success even if a tag or a condition leaves out all tests of a class. */
    private static void assertHasAnUnconditionalTest(Path source) throws IOException {
        String condition = "@(Tag|Disabled|EnabledIf)";
        assertEquals(List.of(), RepositoryFiles.findAll(source, "^" + condition), source + " has a condition.");
        assertTrue(
                Stream.of(Files.readString(source).split("\n\n"))
                        .filter(member -> member.matches("(?s).*@(Parameterized)?Test(Factory)?\\b.*"))
                        .anyMatch(test -> !test.matches("(?s).*" + condition + ".*")),
                "Every test of " + source + " has a tag or a condition.");
    }

    private static void assertDefaultStepContains(String command) throws IOException {
        String steps = String.join("|", words("^default_steps=\\((.*)\\)"));
        String step = "^[^#\\n]*\\bstep \\d+ \"?(" + steps + ")[ :].*\\Q" + command + "\\E";
        assertFalse(RepositoryFiles.findAll(CI, step).isEmpty(), "No default step of .ci/run runs " + command);
    }

    private static List<String> words(String regex) throws IOException {
        return List.of(String.join(" ", RepositoryFiles.findAll(CI, regex)).split("[ ,']+"));
    }
}
