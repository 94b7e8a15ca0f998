package io.trivet.simulation.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.simulation.history.RandomHistory.Mixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallHistoryTest {
    private final CallHistory history = new CallHistory();

    private int begin(Bytes key, Operation.Action action, long now) {
        return history.begin(key, OperationId.of(now, 1, 2), action, Precondition.NONE, now);
    }

    @Test
    void anUnfinishedCallIsUnknown() {
        int read = begin(Bytes.utf8("a"), new Operation.Action.Get(), 1);
        begin(Bytes.utf8("a"), new Operation.Action.Delete(), 2);
        history.finish(read, CallResult.ABSENT, 3);
        List<RecordedCall> calls = history.calls();
        assertEquals(
                List.of(CallResult.ABSENT, CallResult.UNKNOWN),
                calls.stream().map(RecordedCall::result).toList());
        assertEquals(
                List.of(3L, RecordedCall.NEVER),
                calls.stream().map(RecordedCall::returned).toList());
        assertThrows(IllegalStateException.class, () -> history.finish(read, CallResult.ABSENT, 4));
    }

    @Test
    void isTheSameAfterSavingAndLoading(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("history.txt");
        List<RecordedCall> calls = new RandomHistory(1, new Mixture(8, 20, 10, 10, 30, 20, 30, 0)).calls(500);
        for (RecordedCall call : calls) {
            int number = history.begin(call.key(), call.id(), call.action(), call.condition(), call.invoked());
            history.finish(number, call.result(), call.returned());
        }
        Operation.Action odd =
                new Operation.Action.Put(Bytes.of(new byte[] {0, ' ', ':', '%', ';', '#', -1}), "text/plain; x", 7);
        history.finish(begin(Bytes.utf8("# ä"), odd, 1), CallResult.seen(Bytes.EMPTY, RowStamp.NONE, 0), 9);
        history.save(file);
        List<RecordedCall> loaded =
                Files.readAllLines(file).stream().map(CallParser::parse).toList();
        assertEquals(history.calls(), loaded);
        assertEquals(calls, loaded.subList(0, 500));
    }
}
