package io.trivet.core.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.RestoredDatabaseCheck.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseLineageTest {
    private static final String RESTORED = "restored from a backup";
    private static final String COPIED = "a copy of its database";
    private static final String REPLACED = "another process";

    /** The third start, with nonce 30 and 100 commits. */
    private static final DatabaseLineage OWN = lineage(3, 30, 100);

    private static final Optional<DatabaseLineage> NOTHING_SEEN = Optional.empty();
    private static final Optional<DatabaseLineage> SEEN_BEFORE = Optional.of(lineage(2, 20, 99));

    private static DatabaseLineage lineage(long incarnation, long nonce, long commitCount) {
        return new DatabaseLineage(new UUID(1, 2), incarnation, nonce, commitCount);
    }

    private static Verdict check(int others, List<Optional<DatabaseLineage>> seen) {
        return RestoredDatabaseCheck.checkAtStart(OWN, seen, others);
    }

    private static void assertMismatch(String reason, DatabaseLineage seen) {
        Verdict verdict = check(2, List.of(NOTHING_SEEN, Optional.of(seen)));
        String message = assertInstanceOf(Verdict.Mismatch.class, verdict).reason();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void servesIfNoReportIsAhead() {
        assertEquals(new Verdict.Serve(), check(2, List.of(NOTHING_SEEN)));
        assertEquals(new Verdict.Serve(), check(2, List.of(SEEN_BEFORE)));
        assertEquals(new Verdict.Serve(), check(2, List.of(Optional.of(OWN))));
    }

    @Test
    void detectsARestoreByAHigherCommitCount() {
        assertMismatch(RESTORED, lineage(2, 20, 101));
        assertMismatch(RESTORED, lineage(3, 30, 101));
    }

    @Test
    void detectsACopyByAnotherNonceOrALaterStart() {
        assertMismatch(COPIED, lineage(3, 31, 100));
        assertMismatch(COPIED, lineage(4, 40, 100));
    }

    @Test
    void oneMismatchOutweighsAllOtherReports() {
        Optional<DatabaseLineage> mismatch = Optional.of(lineage(2, 20, 101));
        assertInstanceOf(Verdict.Mismatch.class, check(4, List.of(SEEN_BEFORE, SEEN_BEFORE, SEEN_BEFORE, mismatch)));
        assertInstanceOf(Verdict.Mismatch.class, check(4, List.of(mismatch)), "also before enough have answered");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1", "2, 1", "3, 2", "4, 2", "5, 3", "6, 3"})
    void requiresAMajorityIncludingItself(int others, int needed) {
        assertEquals(needed, RestoredDatabaseCheck.requiredReports(others));
        assertTrue(2 * (needed + 1) > others + 1, "a majority");
        assertTrue(2 * needed <= others + 1, "and no more than that");
    }

    @Test
    void waitsForEnoughReports() {
        assertEquals(new Verdict.Serve(), check(0, List.of()));
        assertEquals(new Verdict.Wait(), check(2, List.of()));
        assertEquals(new Verdict.Wait(), check(4, List.of(SEEN_BEFORE)));
        assertEquals(new Verdict.Serve(), check(4, List.of(SEEN_BEFORE, NOTHING_SEEN)));
    }

    @Test
    void acceptsTheSameDatabaseOnReconnect() {
        assertEquals(Optional.empty(), RestoredDatabaseCheck.checkOnReconnect(OWN, OWN));
        assertEquals(Optional.empty(), RestoredDatabaseCheck.checkOnReconnect(OWN, lineage(3, 30, 101)));
    }

    @Test
    void rejectsAChangedDatabaseOnReconnect() {
        assertMismatchOnReconnect(REPLACED, lineage(4, 40, 101));
        assertMismatchOnReconnect(RESTORED, lineage(2, 20, 101));
        assertMismatchOnReconnect(RESTORED, lineage(3, 30, 99));
        assertMismatchOnReconnect(RESTORED, lineage(3, 31, 100));
    }

    private static void assertMismatchOnReconnect(String reason, DatabaseLineage found) {
        String message = RestoredDatabaseCheck.checkOnReconnect(OWN, found).orElse("no mismatch");
        assertTrue(message.contains(reason), message);
    }

    private static void assertMerged(DatabaseLineage expected, DatabaseLineage a, DatabaseLineage b) {
        assertEquals(expected, DatabaseLineage.merge(a, b));
        assertEquals(expected, DatabaseLineage.merge(b, a));
    }

    @Test
    void mergeKeepsTheHigherCommitCount() {
        assertMerged(lineage(3, 7, 20), lineage(3, 7, 10), lineage(3, 7, 20));
    }

    @Test
    void mergeKeepsTheLaterStart() {
        assertMerged(lineage(4, 8, 20), lineage(3, 7, 10), lineage(4, 8, 20));
    }

    @Test
    void mergeKeepsAHigherCommitCountOfAnEarlierStart() {
        assertMerged(lineage(4, 8, 20), lineage(3, 7, 20), lineage(4, 8, 10));
    }
}
