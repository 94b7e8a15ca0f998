package io.trivet.simulation.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mutants show that the check finds real bugs. These cases show that each of its rules can fail. */
final class AnswerCheckTest {
    private static final Selection ALL = Selection.of("").withDelimiter("/");

    private final AnswerCheck check = new AnswerCheck(new AnswerCounts());

    /** One client writes a and then b. Later, one transaction writes both. The folder f/ exists until 20. */
    @BeforeEach
    void write() {
        for (String key : List.of("a", "b", "f/c")) {
            write(key, 1, 0, Optional.empty());
        }
        write("a", 2, 10, Optional.empty());
        write("b", 2, 14, Optional.empty());
        check.addState("f/c", TrueState.of(2, 0, Map.of(), 20));
        check.confirm("f/c", 2, 22);
        write("a", 3, 30, Optional.of("t"));
        write("b", 3, 30, Optional.of("t"));
    }

    private void write(String key, long number, long sent, Optional<String> transaction) {
        check.addState(
                key,
                new TrueState(number, number, Map.of("v", "" + number), sent, false, Optional.empty(), transaction));
        check.confirm(key, number, sent + 2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            page     |  5 | 17 | a=1 b=2 f/      |
            snapshot |  5 | 17 | a=2 b=1 f/      |
            snapshot |  5 | 17 | a=1 b=2 f/      | no moment fits
            page     | 31 | 31 | a=3 b=2         |
            snapshot | 31 | 31 | a=3 b=2         | a transaction is split
            page     | 13 | 13 | a=1 b=1 f/      | a is wrong
            page     |  5 |  9 | a=2 b=1 f/      | a is wrong
            page     |  5 |  9 | a=1 f/          | b is missing
            page     |  5 |  9 | a=1 b/ f/       | b is missing
            page     |  5 |  9 | a=1 b=1         | f/c is missing
            page     | 25 | 26 | a=2 b=2 f/      | no selected key can explain
            page     |  5 |  9 | b=1 a=1 f/      | out of order
            page     |  5 |  9 | a=1 a=1 b=1     | appears twice
            page     |  5 |  9 | a=1 b=1 c=1 f/  | exceeds its limit
            """)
    void judgesAPage(String kind, long from, long until, String entries, String violation) {
        AnswerCheck.Request request = new AnswerCheck.Request(kind, from, until, "");
        if (kind.equals("snapshot")) {
            check.addSnapshot(request, page(entries));
        } else {
            check.addPage(request, page(entries));
        }
        Optional<String> found = check.judge();
        assertEquals(violation != null, found.isPresent(), found::toString);
        found.ifPresent(text -> assertTrue(text.contains(violation), text));
    }

    @Test
    void aListMayNotFallBehindAnEarlierOne() {
        check.addPage(new AnswerCheck.Request("later", 11, 12, ""), page("a=1 b=1 f/"));
        check.addPage(new AnswerCheck.Request("earlier", 9, 10, ""), page("a=2 b=1 f/"));
        assertTrue(check.judge().orElseThrow().startsWith("wrong later"));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "3, true", "4, false"})
    void aCountLiesBetweenTheCertainAndThePossibleKeys(long count, boolean isRight) {
        check.addTotal(new AnswerCheck.Request("count", 20, 21, ""), Selection.of(""), state -> 1, count);
        assertEquals(isRight, check.judge().isEmpty());
    }

    private static ShownPage page(String entries) {
        List<ShownEntry> shown = Stream.of(entries.split(" "))
                .map(text -> text.split("="))
                .map(parts -> parts.length == 1
                        ? ShownEntry.folder(parts[0])
                        : new ShownEntry(ShownEntry.Type.KEY, parts[0], Map.of("v", parts[1])))
                .toList();
        return new ShownPage(ALL, 3, Set.of("v"), shown, false);
    }
}
