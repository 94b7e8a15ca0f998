package io.trivet.core.watch;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Stamp;

/**
 * The decisions on which it rests that nothing is told too early and nothing is left out, each a line. Tests override
 * one at a time, and the simulation must then find it; but for {@link #leavesNoGap}, which {@code MemberTest} pins.
 */
public class WatchRules {
    /** After a change of leader every row is told whose ballot is the position's or a later one. */
    public boolean mayBeNews(Ballot ofRow, Ballot ofPosition) {
        return !ofRow.isBelow(ofPosition);
    }

    /** What a new leader stores says what is chosen once it is verified, and not before. */
    public boolean mayLook(boolean verified) {
        return verified;
    }

    /** A tombstone that may be news, and was purged, is news that cannot be told. */
    public boolean isMissing(Stamp highestPurged, Ballot ofPosition) {
        return mayBeNews(highestPurged.ballot(), ofPosition);
    }

    /** A leader that has forgotten what it knew begins anew: others may have led in between. */
    public boolean goesOnAfterForgetting() {
        return false;
    }

    /** Who comes back goes on with the others only when it has been told as much as they. */
    public boolean leavesNoGap(WatchPosition told, WatchPosition others) {
        return !others.isAbove(told);
    }
}
