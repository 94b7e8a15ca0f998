package io.trivet.simulation;

import static io.trivet.simulation.Stage.A;
import static io.trivet.simulation.Stage.B;
import static io.trivet.simulation.Stage.C;
import static io.trivet.simulation.Stage.D;
import static io.trivet.simulation.Stage.E;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.cluster.WorkerSet;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.vertx.core.Future;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A and B are gone for good, and C goes on alone, until D and E have what it has. */
class LastResortTest {
    private final Stage stage = new Stage(Mutant.NONE);

    private Optional<String> read(int at, String key) {
        Future<OperationResponse> read = stage.worker(at).get(key);
        stage.run(200);
        return Actor.seen(read);
    }

    private void loseAandB() {
        stage.lead(A);
        stage.worker(A).put("k", "old");
        stage.run(100);
        stage.drop(Stage.isolate(A).or(Stage.isolate(B)));
        stage.change(stage.config().recover(WorkerSet.of(C)), C, C, D, E);
        stage.lead(C);
    }

    @Test
    void theSurvivorServesWhatItStoredAndFillsOthers() {
        loseAandB();
        assertEquals(Optional.of("old"), read(C, "k"));
        Future<OperationResponse> written = stage.worker(C).put("k", "new");
        stage.change(stage.config().begin(WorkerSet.of(C, D, E)), C, C, D, E);
        stage.run(2_000);
        assertTrue(Actor.isDone(written));
        assertTrue(stage.worker(C).hasSynced());
        stage.change(stage.config().complete(), D, C, D, E);
        stage.drop(Stage.isolate(A).or(Stage.isolate(B)).or(Stage.isolate(C)));
        stage.lead(D);
        assertEquals(Optional.of("new"), read(D, "k"));
    }

    @Test
    void itRemembersThatAcrossARestart() {
        loseAandB();
        Future<OperationResponse> written = stage.worker(C).put("k", "new");
        stage.run(100);
        assertTrue(Actor.isDone(written));
        LaneReplicas other = stage.worker(C).startAnother();
        stage.worker(C).switchOver(other);
        stage.lead(C);
        assertEquals(Optional.of("new"), read(C, "k"));
    }
}
