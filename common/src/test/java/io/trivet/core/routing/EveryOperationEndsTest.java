package io.trivet.core.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the workers answer, and whenever: operations end in time, leave nothing behind, and are told the truth. */
class EveryOperationEndsTest {
    private static final int OPERATIONS = 300;

    private final GatewayFixture stage = new GatewayFixture(GatewaySettings.DEFAULTS.withMaxInFlight(20));
    private final List<Future<OperationResult>> ends = new ArrayList<>();
    private int answered;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void whateverIsAnswered(long seed) {
        Random random = new Random(seed);
        stage.gateway.updateMap(GatewayFixture.MAP);
        for (int i = 0; i < OPERATIONS; i++) {
            ends.add(stage.gateway.submit(
                    submission(i, random.nextInt(4) == 0 ? GatewayFixture.GET : GatewayFixture.PUT)));
            answerSome(random);
            stage.pass(random.nextInt(60));
        }
        stage.pass(GatewayFixture.TIMEOUT);
        assertEquals(0, stage.gateway.inFlight());
        assertEquals(0, stage.timing.timers());
        assertTrue(stage.sends.size() < OPERATIONS * 100, "sends: " + stage.sends.size());
        for (int i = 0; i < OPERATIONS; i++) {
            check(ends.get(i).result(), sendsOf(i));
        }
    }

    /** Each has a key of its own, by which its sends are told from others'. */
    private static ClientOperation submission(int number, ClientOperation like) {
        return ClientOperation.of(key(number), like.action());
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k" + number);
    }

    private List<GatewayFixture.Send> sendsOf(int number) {
        return stage.sends.stream()
                .filter(send -> send.message().operation().key().equals(key(number)))
                .toList();
    }

    private void answerSome(Random random) {
        for (; answered < stage.sends.size() && random.nextInt(50) > 0; answered++) {
            GatewayFixture.Send send =
                    stage.send(answered - (answered > 0 ? random.nextInt(Math.min(answered, 9)) : 0));
            if (!send.answer().future().isComplete()) {
                answer(send, random);
            }
        }
    }

    private void answer(GatewayFixture.Send send, Random random) {
        boolean read = send.message().operation().isRead();
        switch (random.nextInt(9)) {
            case 0 -> send.fail(new IllegalStateException("lost"));
            case 1 -> send.fail(new WorkerClient.NeverSentException("lost"));
            case 2, 3 -> send.notLeader(random.nextInt(5) - 1);
            case 4 -> send.notTaken(OperationOutcome.Reason.values()[random.nextInt(4)]);
            case 5 -> send.tooOld(OperationId.of(stage.timing.wallClockMillis(), random.nextLong(), 0));
            case 6 -> send.answer(new OperationOutcome.Unknown());
            case 7 ->
                send.answer(
                        read
                                ? new OperationOutcome.Found(Optional.empty())
                                : new OperationOutcome.Done(GatewayFixture.REFUSED));
            default ->
                send.answer(
                        read
                                ? new OperationOutcome.Found(Optional.empty())
                                : new OperationOutcome.Done(GatewayFixture.CREATED));
        }
    }

    private static void check(OperationResult result, List<GatewayFixture.Send> sends) {
        if (sends.isEmpty() || sends.get(0).message().operation().isRead()) {
            assertFalse(result instanceof OperationResult.Unknown);
            return;
        }
        List<GatewayFixture.Send> open =
                sends.stream().filter(EveryOperationEndsTest::mayHaveBeenTaken).toList();
        assertFalse(result instanceof OperationResult.NotApplied && !open.isEmpty(), "a lie: " + result);
        assertTrue(open.stream().map(GatewayFixture.Send::id).distinct().count() <= 1, "two ids, both perhaps applied");
        open.stream().skip(1).forEach(later -> assertTrue(later.message().mayBeDuplicate(), "an unmarked retry"));
        if (result instanceof OperationResult.Done done && done.reply().isDecline() && open.size() > 1) {
            assertTrue(open.stream().anyMatch(EveryOperationEndsTest::isRecorded), "a decline that was not recorded");
        }
    }

    private static boolean isRecorded(GatewayFixture.Send send) {
        Future<OperationResponse> answer = send.answer().future();
        return send.message().mayBeDuplicate()
                && answer.succeeded()
                && answer.result().outcome() instanceof OperationOutcome.Done;
    }

    private static boolean mayHaveBeenTaken(GatewayFixture.Send send) {
        Future<OperationResponse> answer = send.answer().future();
        boolean neverSent = answer.failed() && answer.cause() instanceof WorkerClient.NeverSentException;
        return !neverSent && !(answer.succeeded() && answer.result().outcome() instanceof Rejected);
    }
}
