package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static io.trivet.repository.RepositoryFiles.findAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Maven succeeds even if it leaves out a test, so this class checks that {@code .ci/run --all} runs them all. */
final class EveryTestRunsTest {
    private static final Path CI = ROOT.resolve(".ci/run");
    private static final Path POM = ROOT.resolve("pom.xml");

    /** No step passes {@code -Dlong} or another switch, so a switch may make a test larger, but must not add a case. */
    private static final String SWITCH = "^ *(@Tag\\((?!\"not-short\").*|@EnabledIf(System|Environment).*"
            + "|(\\w+\\.)?assume\\w+\\([^;]*(LONG|getBoolean|getProperty)|(} else )?if \\((.*[^!])?TestRun\\.LONG)";

    /** The script examples-test runs the examples. The soak takes hours, so you start it by hand before a release. */
    private static List<Path> sources() throws IOException {
        return RepositoryFiles.endingWith(".java").stream()
                .filter(file -> ROOT.relativize(file).toString().contains("/src/test/"))
                .filter(file -> !file.startsWith(ROOT.resolve("examples")) && !file.endsWith("SoakIT.java"))
                .toList();
    }

    @Test
    void noCaseNeedsASwitch() throws IOException {
        for (Path source : sources()) {
            assertEquals(List.of(), findAll(source, SWITCH), "No step of .ci/run runs this case of " + source);
        }
    }

    @Test
    void aStepFindsEveryTestClass() throws IOException {
        String quickModules = findAll(POM, "(?s)<modules>(.*?)</modules>").getFirst();
        String fullModules = findAll(POM, "(?s)<id>full</id>(.*?)</modules>").getFirst();
        String packagesInSlow = String.join("|", findAll(CI, "([\\w/]+/)\\*\\*/\\*Test"));
        for (Path source : sources()) {
            String code = Files.readString(source);
            if (!code.matches("(?s).*\\n +@\\w*Test(Factory)?\\b.*")
                    || code.matches("(?s).*\\n(public )?abstract .*")) {
                continue;
            }
            String file = ROOT.relativize(source).toString();
            String module = ">" + (file.startsWith("common/") ? "common" : file.split("/src/")[0]) + "<";
            boolean isQuick = quickModules.contains(module) && file.matches(".*(Test|IT)\\.java");
            boolean isFull =
                    fullModules.contains(module) && file.matches(".*(IT|(" + packagesInSlow + ").*Test)\\.java");
            assertTrue(isQuick || isFull, "No step of .ci/run finds " + file + ". Check its name, package and module.");
        }
    }

    @Test
    void anotherStepRunsEachListThatTheStepSlowLeavesOut() throws IOException {
        for (String list : findAll(CI, "^left_by_slow=(.*)").getFirst().split(",")) {
            String option = "^[^#\\n]*(-Dit\\.test=\"?\\Q" + list + "\\E)";
            assertFalse(findAll(CI, option).isEmpty(), "No step of .ci/run passes " + list + " to -Dit.test.");
        }
    }
}
