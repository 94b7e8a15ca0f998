package io.trivet.simulation.history;

import java.util.Optional;

/**
 * One step of the order that the search builds: a call takes effect, or, if there is none, the value expires.
 *
 * @param orphan the ETag that the write of unknown outcome is taken to have made, or {@link EtagIndex#NONE}
 */
record SearchMove(Optional<IndexedCall> op, KeyModel next, int orphan) {
    static SearchMove of(IndexedCall op, KeyModel next) {
        return new SearchMove(Optional.of(op), next, EtagIndex.NONE);
    }

    static SearchMove expiry() {
        return new SearchMove(Optional.empty(), KeyModel.ABSENT, EtagIndex.NONE);
    }

    /** What it uses up of the calls of unknown outcome, the more the more use there may be for it elsewhere. */
    int cost() {
        return orphan >= 0 || !op.isPresent() || isAnswered() ? 0 : op.get().cost();
    }

    /** It places a call whose answer is known: progress, where all other moves are means to that end. */
    boolean isAnswered() {
        return op.isPresent() && !op.get().call().isUnknown();
    }
}
