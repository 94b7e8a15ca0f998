package io.trivet.core.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PartitionConfigTest {

    private static final WorkerSet OLD = WorkerSet.of(1, 2, 3);
    private static final WorkerSet NEW = WorkerSet.of(1, 2, 4);

    private final PartitionConfig atRest = PartitionConfig.of(7, OLD);
    private final PartitionConfig changing = atRest.beginChange(NEW);

    @Test
    void keepsTheOldVotersUntilTheChangeIsComplete() {
        assertEquals(new PartitionConfig(8, OLD, NEW), changing);
        assertEquals(
                new PartitionConfig(9, OLD, WorkerSet.of(1, 2, 5)), changing.redirectChange(WorkerSet.of(1, 2, 5)));
        assertEquals(PartitionConfig.of(9, OLD), changing.abortChange());
        assertEquals(PartitionConfig.of(9, NEW), changing.completeChange());
    }

    @Test
    void renewsTheEpochAndNothingElse() {
        assertEquals(new PartitionConfig(9, OLD, NEW), changing.withNextEpoch());
    }

    @Test
    void recoversFromSurvivorsOnly() {
        assertEquals(PartitionConfig.of(8, WorkerSet.of(3)), atRest.recoverFrom(WorkerSet.of(3)));
        assertEquals(PartitionConfig.of(9, WorkerSet.of(1, 2)), changing.recoverFrom(WorkerSet.of(1, 2)));
        assertThrows(IllegalArgumentException.class, () -> atRest.recoverFrom(WorkerSet.of(3, 4)));
        assertThrows(IllegalArgumentException.class, () -> atRest.recoverFrom(WorkerSet.empty()));
    }

    @Test
    void membersAreThoseOfBothSets() {
        assertEquals(WorkerSet.of(1, 2, 3, 4), changing.replicas());
        assertTrue(changing.isReplica(3) && changing.isReplica(4));
        assertFalse(changing.isReplica(5));
        assertEquals(OLD, atRest.replicas());
    }

    @Test
    void onlyWhoIsNewJoins() {
        assertEquals(WorkerSet.of(4), changing.joiningReplicas());
        assertTrue(changing.isJoining(4));
        assertFalse(changing.isJoining(1));
        assertFalse(changing.isJoining(3));
        assertTrue(atRest.joiningReplicas().isEmpty());
    }

    @Test
    void hasNoTransitionButTheNamedOnes() {
        assertThrows(IllegalStateException.class, () -> changing.beginChange(OLD));
        assertThrows(IllegalStateException.class, atRest::completeChange);
        assertThrows(IllegalStateException.class, atRest::abortChange);
        assertThrows(IllegalStateException.class, () -> atRest.redirectChange(NEW));
        assertThrows(IllegalArgumentException.class, () -> atRest.beginChange(WorkerSet.empty()));
    }

    @Test
    void refusesWhatABallotCannotHoldOrNobodyCanServe() {
        assertThrows(IllegalArgumentException.class, () -> PartitionConfig.of(-1, OLD));
        assertThrows(
                IllegalArgumentException.class,
                () -> PartitionConfig.of(PartitionConfig.MAX_EPOCH, OLD).withNextEpoch());
        assertThrows(IllegalArgumentException.class, () -> PartitionConfig.of(0, WorkerSet.empty()));
        assertThrows(IllegalArgumentException.class, () -> PartitionConfig.of(0, WorkerSet.of(1, 0x8001)));
    }

    @Test
    void readsWell() {
        assertEquals("7:{1,2,3}", atRest.toString());
        assertEquals("8:{1,2,3}>{1,2,4}", changing.toString());
    }
}
