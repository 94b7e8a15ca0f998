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
    private static final long PAST_HEDGE_MILLIS = 301;

    private final ManualScheduler scheduler = new ManualScheduler();
    private final ProbeStats stats = new ProbeStats();
    private final ProbeNodeOrder nodeOrder = new ProbeNodeOrder(
            () -> List.of(
                    new ProbeNodeOrder.Target("w1", "a"),
                    new ProbeNodeOrder.Target("w2", "b"),
                    new ProbeNodeOrder.Target("w3", "c")),
            "w2");
    private final List<String> asked = new ArrayList<>();
    private final List<Promise<Reply>> answers = new ArrayList<>();

    private Future<ProbeRequest.Answer> run() {
        return new ProbeRequest(nodeOrder, scheduler, stats, target -> {
                    asked.add(target.name());
                    Promise<Reply> answer = Promise.promise();
                    answers.add(answer);
                    return answer.future();
                })
                .run();
    }

    @Test
    void usesOnlyThePreferredNodeIfItAnswers() {
        Future<ProbeRequest.Answer> answer = run();
        answers.get(0).complete(new Reply(true, "1"));
        scheduler.advance(PAST_HEDGE_MILLIS);
        assertEquals("w2", answer.result().target().name());
        assertEquals(List.of("w2"), asked);
    }

    @Test
    void hedgesToTheNextNodeAndTakesTheFirstReply() {
        Future<ProbeRequest.Answer> answer = run();
        scheduler.advance(PAST_HEDGE_MILLIS);
        assertEquals(List.of("w2", "w3"), asked);
        answers.get(0).complete(new Reply(true, "1"));
        assertEquals("w2", answer.result().target().name());
        answers.get(1).complete(new Reply(true, "1"));
    }

    @Test
    void avoidsASilentNodeForAWhile() {
        run();
        scheduler.advance(PAST_HEDGE_MILLIS);
        answers.get(1).complete(new Reply(true, "1"));
        asked.clear();
        run();
        assertEquals(List.of("w3"), asked);
    }

    @Test
    void failsOnlyAfterAllNodesHaveFailed() {
        Future<ProbeRequest.Answer> answer = run();
        answers.get(0).complete(new Reply(false, ""));
        answers.get(1).fail("refused");
        assertFalse(answer.isComplete());
        answers.get(2).complete(new Reply(false, ""));
        assertTrue(answer.failed());
    }
}
