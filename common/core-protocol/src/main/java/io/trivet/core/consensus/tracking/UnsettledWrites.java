package io.trivet.core.consensus.tracking;

/** Counts the writes that the next round of settling must wait for. A write belongs to the round in which it starts. */
public final class UnsettledWrites {
    /** A replica may give a row its position some seconds after the write. */
    private static final int ROUNDS_AFTER_A_WRITE = 6;

    private int round;
    private int earlierWrites;
    private int laterWrites;
    private int roundsLeft = ROUNDS_AFTER_A_WRITE;

    /** The replicas may have stored rows under other ballots. */
    void onNewBallot() {
        roundsLeft = ROUNDS_AFTER_A_WRITE;
    }

    /** Returns the argument for {@link #onWriteEnded}. */
    public int onWriteStarted() {
        roundsLeft = ROUNDS_AFTER_A_WRITE;
        laterWrites++;
        return round;
    }

    /** Call this once each replica has either stored the row or is recorded as having missed it. */
    public void onWriteEnded(int startRound) {
        if (startRound == round) {
            laterWrites--;
        } else {
            earlierWrites--;
        }
    }

    public boolean isRoundDue() {
        return roundsLeft > 0 && earlierWrites == 0;
    }

    public void onRoundFinished() {
        roundsLeft--;
        round++;
        earlierWrites += laterWrites;
        laterWrites = 0;
    }
}
