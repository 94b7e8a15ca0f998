package io.trivet.simulation.history;

import java.util.Optional;

/**
 * One step of the search: a call takes effect or, if {@code op} is empty, the value expires.
 *
 * @param orphan the ETag assigned to a write of unknown outcome, or {@link EtagIndex#NONE}
 */
record SearchMove(Optional<IndexedCall> op, KeyModel next, int orphan) {
    static SearchMove of(IndexedCall op, KeyModel next) {
        return new SearchMove(Optional.of(op), next, EtagIndex.NONE);
    }

    static SearchMove expiry() {
        return new SearchMove(Optional.empty(), KeyModel.ABSENT, EtagIndex.NONE);
    }

    /** A move has a cost only if it uses up an unknown call without explaining an ETag. */
    int cost() {
        return orphan >= 0 || !op.isPresent() || isAnswered() ? 0 : op.get().cost();
    }

    /** Only a move that places an answered call makes progress. */
    boolean isAnswered() {
        return op.isPresent() && !op.get().call().isUnknown();
    }
}
