package io.trivet.repository;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.CompatibilityFile;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the facts about an API with their committed list. Users rely on each fact, so a fact must not go away.
 *
 * <p>A fact of the form {@code OWNER requires SOMETHING} is a demand on users. It may go away, and it may only appear
 * together with its owner, which is also a fact.
 */
final class ApiBaseline {
    static final String REQUIRES = " requires ";

    private ApiBaseline() {}

    static void verify(String name, Set<String> facts) throws IOException {
        CompatibilityFile file = new CompatibilityFile(name);
        Set<String> committed = Set.copyOf(file.read());
        List<String> breaks = breaks(committed, facts);
        assertTrue(
                breaks.isEmpty(),
                () -> "These changes break programs that use the API:\n" + String.join("\n", breaks)
                        + "\nUndo them. If no release has had the old form, edit these lines of " + file + " by hand.");
        if (CompatibilityFile.mayAdd()) {
            file.write(facts);
        } else {
            assertTrue(facts.equals(committed), "The API has changed in a compatible way. " + file.howToAdd());
        }
    }

    static List<String> breaks(Set<String> committed, Set<String> facts) {
        Stream<String> removed = committed.stream()
                .filter(fact -> !facts.contains(fact) && !fact.contains(REQUIRES))
                .map(fact -> "removed or changed: " + fact);
        Stream<String> demanded = facts.stream()
                .filter(fact -> !committed.contains(fact) && committed.contains(fact.split(REQUIRES)[0]))
                .map(fact -> "newly required: " + fact);
        return Stream.concat(removed, demanded).sorted().toList();
    }
}
