package io.trivet.simulation;

import static io.trivet.simulation.Stage.A;
import static io.trivet.simulation.Stage.B;
import static io.trivet.simulation.Stage.C;
import static io.trivet.simulation.Stage.D;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.cluster.WorkerSet;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Whom the leader A compares itself with, while C is away and when it is back. */
class UpkeepTest {
    private static final Cooldown NEVER_AGAIN = new Cooldown(Integer.MAX_VALUE, Long.MAX_VALUE);
    private static final Cooldown NONE = new Cooldown(0, 0);

    private final Set<Integer> compared = new TreeSet<>();

    private void cIsAway(Stage stage, boolean away) {
        compared.clear();
        stage.drop(message -> {
            if (message.asks(ReplicaRequest.Digest.class)) {
                compared.add(message.to());
            }
            return away && Stage.isolate(C).test(message);
        });
    }

    @Test
    void whoIsAwayAndBehindKeepsNoOtherFromBeingComparedWith() {
        Stage stage = new Stage(Mutant.NONE);
        stage.lead(A);
        cIsAway(stage, true);
        stage.worker(A).put("k", "v");
        stage.run(500);

        cIsAway(stage, true);
        stage.run(2_000);
        assertEquals(Set.of(B), compared, "and nobody spends a turn on C");
    }

    /** A has led only since C is away, and knows nothing of what C missed before. */
    @Test
    void whoWasAwayIsComparedWithAsSoonAsItAnswers() {
        Stage stage = new Stage(Mutant.NONE, new Maintenance(Stage.PASSES_PAUSE, NONE, NEVER_AGAIN, NEVER_AGAIN));
        cIsAway(stage, true);
        stage.lead(A);
        stage.run(5_000);

        cIsAway(stage, true);
        stage.run(5_000);
        assertFalse(compared.contains(B));

        cIsAway(stage, false);
        stage.run(1_000);
        assertTrue(compared.contains(C));
    }

    /** Under the former config A asks C, to compare itself with it. That fails, and the next pass must come soon. */
    @Test
    void aChangeOfReplicasDoesNotWaitForThePassUnderWay() {
        Stage stage = new Stage(Mutant.NONE, new Maintenance(10_000, NONE, NEVER_AGAIN, NEVER_AGAIN));
        stage.lead(A);
        stage.worker(A).put("k", "v");
        stage.run(100);
        Set<Integer> probed = new TreeSet<>();
        Set<Integer> filled = new TreeSet<>();
        stage.drop(message -> {
            if (message.asks(ReplicaRequest.Confirm.class)) {
                probed.add(message.to());
            }
            if (message.asks(ReplicaRequest.Accept.class)) {
                filled.add(message.to());
            }
            return Stage.isolate(C).test(message);
        });
        for (int waited = 0; !probed.contains(C) && waited < 120_000; waited += 10) {
            stage.run(10);
        }
        assertTrue(probed.contains(C));

        stage.change(stage.config().begin(WorkerSet.of(A, B, D)), A, A, B, D);
        stage.run(300);
        assertTrue(filled.contains(D));
    }
}
