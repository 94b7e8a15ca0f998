package io.trivet.core.data;

import java.util.Optional;

/**
 * The part of a row that only transactions use. It takes no bytes while it is {@link #NONE}.
 *
 * @param decisions the {@link StoredDecision}s of the transactions that had this key as their anchor. In one list with
 *     the single writes, a busy key would forget them too soon.
 */
public record IntentAndDecisions(Optional<Intent> intent, RecentOperations decisions) {
    public static final IntentAndDecisions NONE = new IntentAndDecisions(Optional.empty(), RecentOperations.NONE);

    public boolean isEmpty() {
        return this == NONE || equals(NONE);
    }
}
