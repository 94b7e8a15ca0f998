package io.trivet.register;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.register.message.Answer;
import io.trivet.register.message.Performed;
import io.trivet.register.row.Action;
import io.trivet.register.row.Ballot;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShortLeadershipTest {
    /** An operation without an answer would hold its part of the memory budget for ever. */
    @Test
    void answersAllWaitingOperationsIfTheFirstOneEndsTheLeadership() {
        ReplicaStage stage = new ReplicaStage();
        stage.open(ReplicaStage.SELF);
        stage.othersAreSilent = true;
        Future<Performed> first = stage.perform("a", 1, new Action.Get(), false);
        Future<Performed> second = stage.perform("b", 2, new Action.Get(), false);
        stage.replicas.get(3).lead(ReplicaStage.P);
        stage.othersAreSilent = false;
        List.copyOf(stage.byHand).forEach(promise -> promise.complete(new Answer.Promised(Ballot.NONE)));
        stage.timing.pass(60_000);
        assertTrue(first.isComplete() && second.isComplete());
    }
}
