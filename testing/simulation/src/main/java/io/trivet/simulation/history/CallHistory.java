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
 * Records calls as they begin and end. This class is thread-safe.
 *
 * <p>Read the clock <em>before</em> you send a request and <em>after</em> you receive its response. An interval that is
 * too wide can hide violations. An interval that is too narrow produces false ones.
 */
public final class CallHistory {
    private final List<RecordedCall> calls = new ArrayList<>();

    /** Returns the number to pass to {@link #finish}. Until then, the call's outcome is unknown. */
    public synchronized int begin(
            Bytes key, OperationId id, Operation.Action action, Precondition condition, long now) {
        calls.add(new RecordedCall(key, id, action, condition, now, RecordedCall.NEVER, CallResult.UNKNOWN));
        return calls.size() - 1;
    }

    /** A call can be finished again only while its outcome is unknown. */
    public synchronized void finish(int number, CallResult result, long now) {
        RecordedCall begun = calls.get(number);
        if (!begun.isUnknown()) {
            throw new IllegalStateException("ended twice: " + begun);
        }
        calls.set(number, begun.withResult(result, result instanceof CallResult.Unknown ? RecordedCall.NEVER : now));
    }

    /** Returns the calls in the order in which they began. */
    public synchronized List<RecordedCall> calls() {
        return List.copyOf(calls);
    }

    /** Writes one call per line. */
    public void save(Path file) throws IOException {
        Files.write(file, calls().stream().map(CallFormat::format).toList());
    }
}
