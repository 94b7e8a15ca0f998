package io.trivet.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.backup.RestoreCounts.Fate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoreJobTest {
    @Test
    void leavesOutTheKeysOfLocksUnderAnyPrefix() {
        for (String key : List.of(
                "locks/a/lock.holder.0",
                "shop/locks/a%2Fb/semaphore.holder.12",
                "/a/election.waiter.ffffffffffffff3a",
                "locks/a/lock.tickets",
                "shedlock/job")) {
            assertEquals(Optional.of(Fate.LOCKS), RestoreJob.exclusion(key, true, List.of()), key);
            assertEquals(Optional.empty(), RestoreJob.exclusion(key, false, List.of()), key);
        }
        for (String key : List.of("locks/a", "locks/a/lock.holder.x", "locks/a/lock.tickets/1", "a/block.tickets")) {
            assertEquals(Optional.empty(), RestoreJob.exclusion(key, true, List.of()), key);
        }
    }

    @Test
    void leavesOutTheConsoleAndTheChosenPrefixes() {
        assertEquals(Optional.of(Fate.SKIPPED), RestoreJob.exclusion("trivet-console/c1/0/1", true, List.of()));
        assertEquals(Optional.of(Fate.SKIPPED), RestoreJob.exclusion("tmp/a", false, List.of("x", "tmp/")));
    }
}
