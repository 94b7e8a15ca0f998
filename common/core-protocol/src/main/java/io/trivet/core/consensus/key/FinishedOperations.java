package io.trivet.core.consensus.key;

import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import java.util.LinkedHashMap;
import java.util.Map;

/** Knows which operations the gateways have finished. A full row drops such operations first. */
public final class FinishedOperations {
    private static final int MAX_GATEWAYS = 1_000;

    private final Map<Integer, OperationId> answeredBelow = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, OperationId> eldest) {
            return size() > MAX_GATEWAYS;
        }
    };

    public void learnFrom(Operation operation) {
        // Keep the latest value instead of the highest. A gateway's ids can decrease if its clock is set back.
        answeredBelow.put(operation.gateway(), operation.answeredBelow());
    }

    boolean contains(RecentOperations.Entry recorded) {
        OperationId below = answeredBelow.get(recorded.gateway());
        return below != null && below.isAbove(recorded.id());
    }
}
