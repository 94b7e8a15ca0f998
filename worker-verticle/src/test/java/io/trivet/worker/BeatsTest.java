package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.membership.MembershipSamples;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BeatsTest {
    @Test
    void theBeatIsTheSumOverAllLanesThatThereEverWere() {
        WorkerState.CommitCounter beats =
                new WorkerState.CommitCounter(MembershipSamples.lineage(1, 4, 100), List.of(30L, 20L));
        assertEquals(MembershipSamples.lineage(1, 4, 100), beats.lineage());
        beats.update(1, 25);
        beats.update(0, 31);
        assertEquals(MembershipSamples.lineage(1, 4, 106), beats.lineage());
    }
}
