package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static io.trivet.repository.RepositoryFiles.findAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks the rules of structure that Maven cannot check. It reads the sources, because no class path has them all. */
final class ArchitectureTest {
    private static final Path ARCHITECTURE = ROOT.resolve("docs/explanation/architecture.md");

    /** Starts only at an import or at a qualified name in code, so that names in strings and comments do not count. */
    private static final String USED_PACKAGE = "^(?!\\s*(?:\\*|/[*/]))[^\"\\n]*?\\bio\\.trivet\\.([a-z0-9.]+)\\.[A-Z]";

    @Test
    void theDocumentListsEveryPackage() throws IOException {
        Set<String> packages = new TreeSet<>();
        for (Path file : productFiles()) {
            packages.add(packageOf(file));
        }
        assertEquals(packages, new TreeSet<>(packagesFromTopToBottom()), "Update the table in " + ARCHITECTURE);
    }

    @Test
    void withinAModuleAPackageUsesOnlyThePackagesBelowIt() throws IOException {
        assertEquals(List.of(), upwardDependencies(packagesFromTopToBottom()));
    }

    @Test
    void aWrongOrderIsDetected() throws IOException {
        List<String> order = new ArrayList<>(packagesFromTopToBottom());
        Collections.reverse(order);
        assertTrue(upwardDependencies(order).contains("Acceptor.java uses core.data"));
    }

    /** Java cannot limit a public method to some packages. Code elsewhere could bypass the rules of a key's queue. */
    @Test
    void onlyTheLeaderUsesItsInnerParts() throws IOException {
        String innerPackage = "\\.consensus\\.(?:apply|key|maintenance)\\.";
        String innerMethod =
                "\\bcache(?:\\(\\))?\\s*\\.(?:get|all|clear)\\(|\\.(?:proposer|runningWork|markVerified)\\(";
        List<String> uses = new ArrayList<>();
        for (Path file : productFiles()) {
            boolean knowsConsensus =
                    !findAll(file, "^import (io.trivet.core.consensus)").isEmpty();
            if (knowsConsensus && !packageOf(file).startsWith("core.consensus.")) {
                findAll(file, "(" + innerPackage + "|" + innerMethod + ")")
                        .forEach(use -> uses.add(file.getFileName() + " uses " + use));
            }
        }
        assertEquals(List.of(), uses);
    }

    /** The simulation runs these packages, and could not replay a run in which they had used the real machine. */
    @Test
    void theDecidingClassesUseNoClockNoThreadAndNoInputOrOutput() throws IOException {
        assertEquals(List.of(), usesOfTheMachine("core(\\..+)?|membership|node|transport\\.(rpc|message)|.+\\.role"));
        assertTrue(usesOfTheMachine("scheduler").contains("VertxScheduler.java uses System.nanoTime"));
    }

    private static List<String> usesOfTheMachine(String packages) throws IOException {
        String machine = String.join(
                "|",
                "System\\.(?:nanoTime|currentTimeMillis|getenv)|\\w+\\.now\\(\\)|\\.timeout\\(|VertxScheduler",
                "SecureRandom|ThreadLocalRandom|randomUUID|Math\\.random|new \\w*Random\\(\\)",
                "new Thread\\b|Thread\\.sleep|Executors|CompletableFuture|parallelStream",
                "java\\.net\\.\\w*(?:Socket|Inet|http)|java\\.nio\\.(?:channels|file\\.Files)|java\\.io\\.File",
                "io\\.vertx\\.(?:core\\.(?:Vertx|Context|http|net)|sqlclient|pgclient)|com\\.hazelcast");
        List<String> uses = new ArrayList<>();
        for (Path file : productFiles()) {
            if (packageOf(file).matches(packages)) {
                findAll(file, "(" + machine + ")").forEach(use -> uses.add(file.getFileName() + " uses " + use));
            }
        }
        return uses;
    }

    @Test
    void theDocumentDescribesEveryFolder() throws IOException {
        Set<String> folders = new TreeSet<>();
        for (Path file : productFiles()) {
            folders.add(moduleOf(file).getName(0) + "/");
            if (moduleOf(file).startsWith("common") || moduleOf(file).startsWith("tools")) {
                folders.add(moduleOf(file) + "/");
            }
        }
        folders.removeAll(findAll(ARCHITECTURE, "^\\| ([a-z/-]+/) \\|"));
        assertEquals(Set.of(), folders, "Add these folders to " + ARCHITECTURE);
    }

    /** Each of the two clients has a {@code Lease}, and an application uses only one of them. */
    @Test
    void noClassNameOccursTwice() throws IOException {
        Set<Path> names = new HashSet<>();
        List<Path> repeated = RepositoryFiles.endingWith(".java").stream()
                .map(Path::getFileName)
                .filter(name -> !name.endsWith("package-info.java") && !name.endsWith("Lease.java") && !names.add(name))
                .toList();
        assertEquals(List.of(), repeated);
    }

    private static List<String> upwardDependencies(List<String> order) throws IOException {
        List<String> found = new ArrayList<>();
        Map<String, Path> modules = new HashMap<>();
        for (Path file : productFiles()) {
            modules.put(packageOf(file), moduleOf(file));
        }
        for (Path file : productFiles()) {
            int position = order.indexOf(packageOf(file));
            // A library's interface creates its implementation, so these packages use each other.
            String publicApi = packageOf(file).replaceFirst("\\.impl\\b.*", "");
            findAll(file, USED_PACKAGE).stream()
                    .filter(used -> !used.equals(publicApi))
                    .filter(used -> moduleOf(file).equals(modules.get(used)) && order.indexOf(used) < position)
                    .distinct()
                    .forEach(used -> found.add(file.getFileName() + " uses " + used));
        }
        return found;
    }

    private static List<String> packagesFromTopToBottom() throws IOException {
        return findAll(ARCHITECTURE, "^\\| `([a-z0-9.]+)` \\|");
    }

    private static List<Path> productFiles() throws IOException {
        String main = Path.of("src", "main", "java").toString();
        return RepositoryFiles.endingWith(".java").stream()
                .filter(file ->
                        ROOT.relativize(file).toString().contains(main) && !file.startsWith(ROOT.resolve("examples")))
                .toList();
    }

    private static Path moduleOf(Path file) {
        return Path.of(ROOT.relativize(file).toString().split("/src/")[0]);
    }

    private static String packageOf(Path file) throws IOException {
        return findAll(file, "^package io\\.trivet\\.(.+);").get(0);
    }
}
