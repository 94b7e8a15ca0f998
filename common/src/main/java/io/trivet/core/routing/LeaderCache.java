package io.trivet.core.routing;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.Ballot;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Remembers the last known leader of each partition.
 *
 * <p>Heartbeats carry ballots, so the claims of a replaced leader are ignored. Responses carry no ballot: they override
 * the cached leader only until the next heartbeat.
 */
final class LeaderCache {
    private final Map<Integer, Hint> hints = new HashMap<>();

    OptionalInt leader(int partition) {
        int worker = hintFor(partition).worker;
        return worker == Rejected.NO_HINT ? OptionalInt.empty() : OptionalInt.of(worker);
    }

    void onHeartbeat(int partition, int worker, Ballot ballot) {
        Hint known = hintFor(partition);
        // An equal ballot counts too, because a late response may have overwritten the correct leader.
        if (!ballot.isBelow(known.ballot)) {
            hints.put(partition, new Hint(worker, ballot));
        }
    }

    void onServed(int partition, int worker) {
        hints.put(partition, new Hint(worker, hintFor(partition).ballot));
    }

    /**
     * @param hint the leader that the worker named, or {@link OperationOutcome.Rejected#NO_HINT}
     */
    void onNotLeader(int partition, int worker, int hint) {
        Hint known = hintFor(partition);
        if (known.worker == worker || known.worker == Rejected.NO_HINT) {
            hints.put(partition, new Hint(hint, known.ballot));
        }
    }

    private Hint hintFor(int partition) {
        return hints.getOrDefault(partition, Hint.NONE);
    }

    private record Hint(int worker, Ballot ballot) {
        private static final Hint NONE = new Hint(Rejected.NO_HINT, Ballot.NONE);
    }
}
