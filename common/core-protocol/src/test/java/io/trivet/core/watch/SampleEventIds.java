package io.trivet.core.watch;

import io.trivet.core.data.Ballot;
import java.util.Map;

/** Provides valid event ids for tests in other packages. */
public final class SampleEventIds {
    private SampleEventIds() {}

    public static String ofOnePartition() {
        return new WatchCursor(1, 1, Map.of(0, new WatchPosition(Ballot.of(1, 2, 3), 4))).encode();
    }
}
