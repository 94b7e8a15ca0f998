package io.trivet.system.check;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.http.server.EntityTags;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.load.RetriedOperation.Completion;
import io.trivet.system.load.RetriedOperation.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests that recorded HTTP responses are rejected exactly when they are not linearizable. */
class CallRecorderTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Operation.Action INCREMENT = new Operation.Action.Increment(1);
    private static final Operation.Action GET = new Operation.Action.Get();
    private static final NodeUnderTest W1 = new NodeUnderTest("w1", 8001);

    private final AtomicLong clock = new AtomicLong();
    private final CallRecorder recorder = new CallRecorder(clock::incrementAndGet);

    private static Operation.Action put(String value) {
        return new Operation.Action.Put(Bytes.utf8(value), "text/plain", Operation.Action.NO_TTL);
    }

    private static RowStamp stamp(long version) {
        return new RowStamp(Ballot.of(1, 1, 1), version);
    }

    private static Completion answered(Kind kind, int status, long version, String content) {
        return new Completion(
                kind,
                new Answer(
                        status,
                        Optional.of(version).filter(some -> some > 0).map(some -> EntityTags.format(stamp(some))),
                        Optional.of(version).filter(some -> some > 0),
                        content),
                W1);
    }

    private CallRecorder.PendingCall begin(Operation.Action action, Precondition condition) {
        return recorder.begin("plum", OperationId.of(clock.get(), 0, 0), action, condition);
    }

    private void call(Operation.Action action, Precondition condition, Completion completion) {
        begin(action, condition).end(HttpCallMapper.result(action, completion));
    }

    private void call(Operation.Action action, int status, long version, String content) {
        call(action, Precondition.NONE, answered(Kind.DONE, status, version, content));
    }

    private void assertAccepted(int unknown) {
        String summary = recorder.assertLinearizable(TIMEOUT);
        assertTrue(summary.contains(unknown + " of them with an unknown outcome, are linearizable"), summary);
    }

    private void assertRejected() {
        String message = assertThrows(GuaranteeViolation.class, () -> recorder.assertLinearizable(TIMEOUT))
                .getMessage();
        assertTrue(message.contains("NOT_LINEARIZABLE, key plum"), message);
    }

    @Test
    void acceptsAValidHistory() {
        call(GET, 404, 0, "");
        call(put("a"), Precondition.ifAbsent(), answered(Kind.DONE, 201, 1, ""));
        call(put("b"), Precondition.ifMatch(stamp(7)), answered(Kind.DECLINED, 412, 1, ""));
        call(put("c"), Precondition.ifMatch(stamp(1)), answered(Kind.DONE, 200, 2, ""));
        call(put("d"), Precondition.NONE, answered(Kind.NOT_DONE, 503, 0, ""));
        call(GET, 200, 2, "c");
        assertAccepted(0);
    }

    @Test
    void findsAStaleRead() {
        call(put("a"), 201, 1, "");
        call(put("b"), 200, 2, "");
        call(GET, 200, 1, "a");
        assertRejected();
    }

    @Test
    void acceptsAnOldValueFromAConcurrentRead() {
        call(put("a"), 201, 1, "");
        CallRecorder.PendingCall read = begin(GET, Precondition.NONE);
        call(put("b"), 200, 2, "");
        read.end(HttpCallMapper.result(GET, answered(Kind.DONE, 200, 1, "a")));
        assertAccepted(0);
    }

    @Test
    void findsALostIncrement() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, 200, 2, "2");
        call(INCREMENT, 200, 2, "2");
        assertRejected();
    }

    @Test
    void findsALostIncrementByReading() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, 200, 2, "2");
        call(GET, 200, 1, "1");
        assertRejected();
    }

    @Test
    void findsADoubledIncrement() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, 200, 3, "3");
        assertRejected();
    }

    @Test
    void acceptsAnUnknownIncrementAtMostOnce() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, Precondition.NONE, answered(Kind.UNKNOWN, 504, 0, ""));
        begin(INCREMENT, Precondition.NONE);
        call(GET, 200, 1, "1");
        call(GET, 200, 3, "3");
        assertAccepted(2);
        call(GET, 200, 4, "4");
        assertRejected();
    }

    @Test
    void findsAWriteThatWasAnsweredAsNotDone() {
        call(put("a"), 201, 1, "");
        call(put("b"), Precondition.NONE, answered(Kind.NOT_DONE, 503, 0, ""));
        call(GET, 200, 2, "b");
        assertRejected();
    }
}
