package io.trivet.simulation;

import static io.trivet.simulation.Stage.A;
import static io.trivet.simulation.Stage.B;
import static io.trivet.simulation.Stage.C;
import static io.trivet.simulation.Stage.D;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.cluster.WorkerSet;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import org.junit.jupiter.api.Test;

/** A key that is written while D is filled, and that D is slow to tell of. */
class SlowKeyTest {
    private final Stage stage = new Stage(Mutant.NONE);
    private int pages;

    private static boolean isPage(Stage.Message message) {
        return message.to() == D
                && message.asks(ReplicaRequest.Accept.class)
                && ((ReplicaRequest.Accept) message.request()).entries().size() > 1;
    }

    @Test
    void doesNotBeginTheFillingAnew() {
        stage.lead(A);
        for (int i = 0; i < 5; i++) {
            stage.worker(A).put("k" + i, "v");
        }
        stage.run(300);
        stage.hold(SlowKeyTest::isPage);
        stage.change(stage.config().begin(WorkerSet.of(A, B, D)), A, A, B, C, D);
        stage.worker(A).put("k3", "newer");
        stage.run(50);

        long slowUntil = stage.time().now() + 300;
        stage.drop(message -> {
            pages += isPage(message) ? 1 : 0;
            return message.to() == D
                    && message.asks(ReplicaRequest.Read.class)
                    && stage.time().now() < slowUntil;
        });
        stage.release();
        assertFalse(stage.worker(A).hasSynced());
        stage.run(500);
        assertTrue(stage.worker(A).hasSynced());
        assertEquals(0, pages);
    }
}
