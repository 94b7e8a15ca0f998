package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.console.ProbeHttpClient.Reply;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProbeRequestTest {
    private static final long LONGER_THAN_A_MOMENT = 301;

    private final ManualScheduler timing = new ManualScheduler();
    private final ProbeStats notes = new ProbeStats();
    private final NodeOrder doors = new NodeOrder(
            () -> List.of(
                    new NodeOrder.Target("w1", "a"), new NodeOrder.Target("w2", "b"), new NodeOrder.Target("w3", "c")),
            "w2");
    private final List<String> asked = new ArrayList<>();
    private final List<Promise<Reply>> answers = new ArrayList<>();

    private Future<ProbeRequest.Answer> run() {
        return new ProbeRequest(doors, timing, notes, door -> {
                    asked.add(door.name());
                    Promise<Reply> answer = Promise.promise();
                    answers.add(answer);
                    return answer.future();
                })
                .run();
    }

    @Test
    void asksTheOwnNodeFirstAndNobodyElseWhileItAnswers() {
        Future<ProbeRequest.Answer> answer = run();
        answers.get(0).complete(new Reply(true, "1"));
        timing.advance(LONGER_THAN_A_MOMENT);
        assertEquals("w2", answer.result().door().name());
        assertEquals(List.of("w2"), asked);
    }

    @Test
    void asksTheNextTooWhenTheFirstIsSilentAndTakesWhoeverAnswersFirst() {
        Future<ProbeRequest.Answer> answer = run();
        timing.advance(LONGER_THAN_A_MOMENT);
        assertEquals(List.of("w2", "w3"), asked);
        answers.get(0).complete(new Reply(true, "1"));
        assertEquals("w2", answer.result().door().name());
        answers.get(1).complete(new Reply(true, "1"));
    }

    @Test
    void leavesASilentNodeAloneForAWhile() {
        run();
        timing.advance(LONGER_THAN_A_MOMENT);
        answers.get(1).complete(new Reply(true, "1"));
        asked.clear();
        run();
        assertEquals(List.of("w3"), asked);
    }

    @Test
    void failsOnlyWhenNobodyIsLeft() {
        Future<ProbeRequest.Answer> answer = run();
        answers.get(0).complete(new Reply(false, ""));
        answers.get(1).fail("refused");
        assertFalse(answer.isComplete());
        answers.get(2).complete(new Reply(false, ""));
        assertTrue(answer.failed());
    }
}
