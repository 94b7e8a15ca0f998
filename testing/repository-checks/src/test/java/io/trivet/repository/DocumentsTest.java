package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static io.trivet.repository.RepositoryFiles.findAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that the links and class names in the documents still lead somewhere. */
final class DocumentsTest {
    private static final Set<String> HTTP_HEADERS = Set.of("Authorization", "Host", "Origin");
    private static final Set<String> CONSUL_FIELDS =
            Set.of("Checks", "CreateIndex", "Flags", "LockDelay", "LockIndex", "ModifyIndex");

    @Test
    void everyLinkHasATarget() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : RepositoryFiles.endingWith(".md")) {
            for (String link : findAll(page, "\\]\\((?!https?:)([^)]+)\\)")) {
                if (!exists(page, link)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }
        assertEquals(List.of(), broken);
    }

    @Test
    void everyNamedClassExists() throws IOException {
        Set<String> known = new HashSet<>(HTTP_HEADERS);
        known.addAll(CONSUL_FIELDS);
        for (Path source : RepositoryFiles.endingWith(".java")) {
            known.addAll(findAll(source, "\\b(?:class|record|interface|enum) ([A-Z]\\w+)"));
            known.addAll(findAll(source, "^import [a-z0-9.]+([A-Z]\\w+);"));
        }
        for (Path source : RepositoryFiles.endingWith(".py")) {
            known.addAll(findAll(source, "\\b(?:class|raise) ([A-Z]\\w+)"));
        }
        List<String> unknown = new ArrayList<>();
        for (Path page : RepositoryFiles.endingWith(".md")) {
            findAll(page, "`([A-Z][a-z]\\w+)`").stream()
                    .filter(name -> !known.contains(name))
                    .forEach(name -> unknown.add(ROOT.relativize(page) + ": " + name));
        }
        assertEquals(List.of(), unknown);
    }

    /** A comment with an example's path stands before each block that quotes it. */
    @Test
    void everyQuoteIsInItsExample() throws IOException {
        int quotes = 0;
        for (Path page : RepositoryFiles.endingWith(".md")) {
            for (String quote : findAll(page, "(?s)<!-- (examples/.*?)\\n```$")) {
                String[] pathAndCode = quote.split(" -->\\s+```\\w+", 2);
                String example = Files.readString(ROOT.resolve(pathAndCode[0])).replaceAll("\\s", "");
                assertTrue(
                        example.contains(pathAndCode[1].replaceAll("\\s", "")), page + " misquotes " + pathAndCode[0]);
                quotes++;
            }
        }
        assertTrue(quotes > 0);
    }

    private static boolean exists(Path page, String link) throws IOException {
        String[] fileAndAnchor = link.split("#");
        Path target = link.startsWith("#") ? page : page.resolveSibling(fileAndAnchor[0]);
        return Files.exists(target)
                && (fileAndAnchor.length == 1 || anchors(target).contains(fileAndAnchor[1]));
    }

    private static List<String> anchors(Path page) throws IOException {
        return findAll(page, "^#+ (.+)").stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
