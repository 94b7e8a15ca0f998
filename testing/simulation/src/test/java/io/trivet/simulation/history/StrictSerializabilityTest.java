package io.trivet.simulation.history;

import static io.trivet.simulation.history.CallResult.ABSENT;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StrictSerializabilityTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final RowStamp ETAG = new RowStamp(Ballot.NONE, 1);
    private static final CallResult ONE = CallResult.seen(Bytes.utf8("1"), ETAG, 1);
    private static final KnownCall.Write CREATE = new KnownCall.Write(
            new Operation.Action.Increment(1), new WriteReply(WriteReply.Kind.CREATED, ETAG, 1, 1, 1));
    private static final KnownCall BOTH = call(0, 10, 20, Map.of(), Map.of(A, CREATE, B, CREATE));

    private static KnownCall call(
            int number, long invoked, long returned, Map<Bytes, CallResult> reads, Map<Bytes, KnownCall.Write> writes) {
        return new KnownCall(number, invoked, returned, List.of(), KnownCall.ALL_HELD, reads, writes);
    }

    private static boolean isValid(KnownCall... calls) {
        return StrictSerializability.check(List.of(calls)).isEmpty();
    }

    private static boolean isCut(long moment, CallResult a, CallResult b) {
        return new BackupCut(moment, moment, new TreeMap<>(Map.of(A, a, B, b)))
                .check(List.of(BOTH))
                .isEmpty();
    }

    @Test
    void aConcurrentReadSeesAllWritesOrNone() {
        assertTrue(isValid(BOTH, call(1, 5, 15, Map.of(A, ONE, B, ONE), Map.of())));
        assertTrue(isValid(BOTH, call(1, 15, 25, Map.of(A, ABSENT, B, ABSENT), Map.of())));
        assertFalse(isValid(BOTH, call(1, 5, 25, Map.of(A, ONE, B, ABSENT), Map.of())));
    }

    @Test
    void aLaterReadOfAnotherKeyMustNotGoBack() {
        assertFalse(
                isValid(BOTH, call(1, 11, 12, Map.of(A, ONE), Map.of()), call(2, 13, 14, Map.of(B, ABSENT), Map.of())));
    }

    @Test
    void twoTransactionsCannotEachMissTheWriteOfTheOther() {
        assertFalse(isValid(
                call(0, 0, 9, Map.of(A, ABSENT), Map.of(B, CREATE)),
                call(1, 0, 9, Map.of(B, ABSENT), Map.of(A, CREATE))));
    }

    @Test
    void aBackupHasATransactionWholeAndInTime() {
        assertTrue(isCut(15, ONE, ONE) && isCut(15, ABSENT, ABSENT));
        assertFalse(isCut(15, ONE, ABSENT));
        assertFalse(isCut(25, ABSENT, ABSENT));
        assertFalse(isCut(5, ONE, ONE));
    }
}
