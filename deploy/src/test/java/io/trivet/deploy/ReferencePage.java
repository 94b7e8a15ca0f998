package io.trivet.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the generated part of a page in docs/reference. */
final class ReferencePage {
    private static final String MARKER =
            "<!-- The rest of this page is generated from the code. A test checks it. -->\n\n";

    private ReferencePage() {}

    /** Also writes the correct page to the target directory, ready to be copied. */
    static void assertUpToDate(String name, String generated) throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", name));
        assertTrue(page.contains(MARKER), name + " lacks the line " + MARKER);
        String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + generated;
        Files.writeString(Path.of("target", name), expected);
        assertEquals(expected, page, "The page is out of date. Run: cp deploy/target/" + name + " docs/reference/");
    }
}
