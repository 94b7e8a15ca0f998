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

/** Checks with random responses that operations end in time, leak nothing and report a correct result. */
class EveryOperationEndsTest {
    private static final int OPERATIONS = 300;

    private final GatewayFixture fixture = new GatewayFixture(GatewaySettings.DEFAULTS.withMaxInFlight(20));
    private final List<Future<GatewayResult>> results = new ArrayList<>();
    private int answered;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void endsCorrectlyWithRandomResponses(long seed) {
        Random random = new Random(seed);
        fixture.gateway.updateMap(GatewayFixture.MAP);
        for (int i = 0; i < OPERATIONS; i++) {
            results.add(fixture.gateway.submit(
                    operation(i, random.nextInt(4) == 0 ? GatewayFixture.GET : GatewayFixture.PUT)));
            answerSome(random);
            fixture.advance(random.nextInt(60));
        }
        fixture.advance(GatewayFixture.TIMEOUT);
        assertEquals(0, fixture.inFlight());
        assertEquals(0, fixture.scheduler.timers());
        assertTrue(fixture.sends.size() < OPERATIONS * 100, "sends: " + fixture.sends.size());
        for (int i = 0; i < OPERATIONS; i++) {
            check(results.get(i).result(), sendsOf(i));
        }
    }

    /** Each operation has its own key, which identifies its attempts. */
    private static GatewayRequest operation(int number, GatewayRequest like) {
        return GatewayRequest.of(key(number), like.action());
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k" + number);
    }

    private List<GatewayFixture.Send> sendsOf(int number) {
        return fixture.sends.stream()
                .filter(send -> send.message().operation().key().equals(key(number)))
                .toList();
    }

    private void answerSome(Random random) {
        for (; answered < fixture.sends.size() && random.nextInt(50) > 0; answered++) {
            GatewayFixture.Send send =
                    fixture.send(answered - (answered > 0 ? random.nextInt(Math.min(answered, 9)) : 0));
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
            case 4 -> send.reject(OperationOutcome.Reason.values()[random.nextInt(4)]);
            case 5 -> send.tooOld(OperationId.of(fixture.scheduler.wallClockMillis(), random.nextLong(), 0));
            case 6 -> send.answer(new OperationOutcome.Unknown());
            case 7 ->
                send.answer(
                        read
                                ? new OperationOutcome.Found(Optional.empty())
                                : new OperationOutcome.Done(GatewayFixture.DECLINED));
            default ->
                send.answer(
                        read
                                ? new OperationOutcome.Found(Optional.empty())
                                : new OperationOutcome.Done(GatewayFixture.CREATED));
        }
    }

    private static void check(GatewayResult result, List<GatewayFixture.Send> sends) {
        if (sends.isEmpty() || sends.get(0).message().operation().isRead()) {
            assertFalse(result instanceof GatewayResult.Unknown);
            return;
        }
        List<GatewayFixture.Send> open = sends.stream()
                .filter(EveryOperationEndsTest::mayHaveBeenApplied)
                .toList();
        assertFalse(result instanceof GatewayResult.NotApplied && !open.isEmpty(), "may have been applied: " + result);
        assertTrue(open.stream().map(GatewayFixture.Send::id).distinct().count() <= 1, "two ids, both perhaps applied");
        open.stream()
                .skip(1)
                .forEach(later -> assertTrue(later.message().mayBeDuplicate(), "a retry without mayBeDuplicate"));
        if (result instanceof GatewayResult.Done done && done.reply().isDecline() && open.size() > 1) {
            assertTrue(open.stream().anyMatch(EveryOperationEndsTest::isRecorded), "a decline that was not recorded");
        }
    }

    private static boolean isRecorded(GatewayFixture.Send send) {
        Future<OperationResponse> answer = send.answer().future();
        return send.message().mayBeDuplicate()
                && answer.succeeded()
                && answer.result().outcome() instanceof OperationOutcome.Done;
    }

    private static boolean mayHaveBeenApplied(GatewayFixture.Send send) {
        Future<OperationResponse> answer = send.answer().future();
        boolean neverSent = answer.failed() && answer.cause() instanceof WorkerClient.NeverSentException;
        return !neverSent && !(answer.succeeded() && answer.result().outcome() instanceof Rejected);
    }
}
