package io.trivet.deploy.walk;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Stamp;
import io.trivet.deploy.walk.Http.Answer;
import io.trivet.deploy.walk.Operation.Ending;
import io.trivet.deploy.walk.Operation.Kind;
import io.trivet.http.server.EntityTags;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What a client of a faulty cluster would be told is found, and nothing else. */
class RecordingTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Operation.Action INCREMENT = new Operation.Action.Increment(1);
    private static final Operation.Action GET = new Operation.Action.Get();
    private static final Node W1 = new Node("w1", 8001);

    private final AtomicLong clock = new AtomicLong();
    private final Recording recording = new Recording(clock::incrementAndGet);

    private static Operation.Action put(String value) {
        return new Operation.Action.Put(Bytes.utf8(value), "text/plain", Operation.Action.NO_TTL);
    }

    private static Stamp stamp(long version) {
        return new Stamp(Ballot.of(1, 1, 1), version);
    }

    /** As HTTP has it. */
    private static Ending answered(Kind kind, int status, long version, String content) {
        return new Ending(
                kind,
                new Answer(
                        status,
                        Optional.of(version).filter(some -> some > 0).map(some -> EntityTags.format(stamp(some))),
                        Optional.of(version).filter(some -> some > 0),
                        content),
                W1);
    }

    private Recording.Begun begin(Operation.Action action, Precondition condition) {
        return recording.begin("plum", OperationId.of(clock.get(), 0, 0), action, condition);
    }

    private void call(Operation.Action action, Precondition condition, Ending ending) {
        begin(action, condition).end(Wire.result(action, ending));
    }

    private void call(Operation.Action action, int status, long version, String content) {
        call(action, Precondition.NONE, answered(Kind.DONE, status, version, content));
    }

    private void mustBeRight(int unknown) {
        String figures = recording.mustBeLinearizable(LIMIT);
        assertTrue(figures.contains(unknown + " of them of unknown outcome, are linearizable"), figures);
    }

    private void mustBeWrong() {
        String sentence = assertThrows(Violation.class, () -> recording.mustBeLinearizable(LIMIT))
                .getMessage();
        assertTrue(sentence.contains("NOT_LINEARIZABLE, key plum"), sentence);
    }

    @Test
    void takesWhatFits() {
        call(GET, 404, 0, "");
        call(put("a"), Precondition.ifAbsent(), answered(Kind.DONE, 201, 1, ""));
        call(put("b"), Precondition.ifMatch(stamp(7)), answered(Kind.DECLINED, 412, 1, ""));
        call(put("c"), Precondition.ifMatch(stamp(1)), answered(Kind.DONE, 200, 2, ""));
        call(put("d"), Precondition.NONE, answered(Kind.NOT_DONE, 503, 0, ""));
        call(GET, 200, 2, "c");
        mustBeRight(0);
    }

    @Test
    void findsAStaleRead() {
        call(put("a"), 201, 1, "");
        call(put("b"), 200, 2, "");
        call(GET, 200, 1, "a");
        mustBeWrong();
    }

    @Test
    void takesAnOldValueThatWasAskedForBeforeTheNewOneWasWritten() {
        call(put("a"), 201, 1, "");
        Recording.Begun read = begin(GET, Precondition.NONE);
        call(put("b"), 200, 2, "");
        read.end(Wire.result(GET, answered(Kind.DONE, 200, 1, "a")));
        mustBeRight(0);
    }

    @Test
    void findsALostIncrement() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, 200, 2, "2");
        call(INCREMENT, 200, 2, "2");
        mustBeWrong();
    }

    @Test
    void findsALostIncrementThatNobodyWroteOver() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, 200, 2, "2");
        call(GET, 200, 1, "1");
        mustBeWrong();
    }

    @Test
    void findsADoubledIncrement() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, 200, 3, "3");
        mustBeWrong();
    }

    @Test
    void takesAnIncrementOfUnknownOutcomeOnceOrNever() {
        call(INCREMENT, 201, 1, "1");
        call(INCREMENT, Precondition.NONE, answered(Kind.UNKNOWN, 504, 0, ""));
        begin(INCREMENT, Precondition.NONE);
        call(GET, 200, 1, "1");
        call(GET, 200, 3, "3");
        mustBeRight(2);
        call(GET, 200, 4, "4");
        mustBeWrong();
    }

    @Test
    void findsAWriteThatWasAnsweredAsNotDone() {
        call(put("a"), 201, 1, "");
        call(put("b"), Precondition.NONE, answered(Kind.NOT_DONE, 503, 0, ""));
        call(GET, 200, 2, "b");
        mustBeWrong();
    }
}
