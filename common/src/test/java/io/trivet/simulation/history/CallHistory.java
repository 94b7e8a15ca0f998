package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects calls as they begin and end; safe for many threads. With real threads, read the clock <em>before</em> the
 * request is sent and <em>after</em> the answer has come: too wide an interval hides errors, too narrow a one makes
 * them up.
 */
public final class CallHistory {
    private final List<RecordedCall> calls = new ArrayList<>();

    /** Until it is finished, the call counts as one of unknown outcome. The number is for {@link #finish}. */
    public synchronized int begin(
            Bytes key, OperationId id, Operation.Action action, Precondition condition, long now) {
        calls.add(new RecordedCall(key, id, action, condition, now, RecordedCall.NEVER, CallResult.UNKNOWN));
        return calls.size() - 1;
    }

    /** A call ends once; one that ended as unknown may still be told its outcome. */
    public synchronized void finish(int number, CallResult result, long now) {
        RecordedCall begun = calls.get(number);
        if (!begun.isUnknown()) {
            throw new IllegalStateException("ended twice: " + begun);
        }
        calls.set(number, begun.withResult(result, result instanceof CallResult.Unknown ? RecordedCall.NEVER : now));
    }

    public synchronized int size() {
        return calls.size();
    }

    /** All calls so far, in the order in which they began. */
    public synchronized List<RecordedCall> calls() {
        return List.copyOf(calls);
    }

    /** One call a line; lines that begin with # are remarks. */
    public void save(Path file) throws IOException {
        Files.write(file, calls().stream().map(CallFormat::format).toList());
    }

    public static List<RecordedCall> load(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(CallFormat::parse)
                .toList();
    }
}
