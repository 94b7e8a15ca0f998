package io.trivet.core.consensus.tracking;

/** The four records that a leader keeps of the rows that it sends. */
public record SentRows(SentKeyFilter keys, MissedWrites missed, UnsettledWrites unsettled, WriteObservers observers) {
    public SentRows(int maxMissedKeys) {
        this(new SentKeyFilter(), new MissedWrites(maxMissedKeys), new UnsettledWrites(), new WriteObservers());
    }

    public void onNewBallot() {
        keys.clear();
        missed.requireAllComparisons();
        unsettled.onNewBallot();
    }
}
