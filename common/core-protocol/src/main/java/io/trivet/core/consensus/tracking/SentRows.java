package io.trivet.core.consensus.tracking;

import io.trivet.core.limit.Limit;

/** The four records that a leader keeps of the rows that it sends. */
public record SentRows(SentKeyFilter keys, MissedWrites missed, UnsettledWrites unsettled, WriteObservers observers) {
    public SentRows(Limit missedKeys) {
        this(new SentKeyFilter(), new MissedWrites(missedKeys), new UnsettledWrites(), new WriteObservers());
    }

    public void onNewBallot() {
        keys.clear();
        missed.requireAllComparisons();
        unsettled.onNewBallot();
    }
}
