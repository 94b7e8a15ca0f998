package io.trivet.simulation.workload;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Learns from the chosen rows which calls have taken effect, even if no client was told. A call's fingerprint is its
 * number in the history.
 */
final class AppliedWrites {
    private final Map<Integer, Map<Bytes, WriteReply>> byCall = new HashMap<>();
    private final Map<Bytes, Map<Long, RowStamp>> etagsByFencingNumber = new HashMap<>();

    /** Returns a violation, if the row shows one. */
    Optional<String> onChosen(Bytes key, Row row) {
        KeyState state = row.state();
        RowStamp etag = state.isPresent() ? state.etag() : RowStamp.NONE;
        RowStamp earlier = etagsByFencingNumber
                .computeIfAbsent(key, first -> new HashMap<>())
                .putIfAbsent(state.fencingNumber(), etag);
        if (earlier != null && !earlier.equals(etag)) {
            return Optional.of("two states of " + key + " have the fencing number " + state.fencingNumber());
        }
        for (RecentOperations.Entry entry : state.recent().operations()) {
            WriteReply reply = entry.reply();
            if (!reply.isDecline() || reply.kind() == WriteReply.Kind.ABSENT) {
                WriteReply first = byCall.computeIfAbsent(entry.fingerprint(), number -> new HashMap<>())
                        .putIfAbsent(key, reply);
                if (first != null && !first.equals(reply)) {
                    return Optional.of("call " + entry.fingerprint() + " was applied twice to " + key);
                }
            }
        }
        return Optional.empty();
    }

    /** Includes the deletes of absent keys. */
    Map<Bytes, WriteReply> of(int call) {
        return byCall.getOrDefault(call, Map.of());
    }
}
