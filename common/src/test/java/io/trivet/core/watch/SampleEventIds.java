package io.trivet.core.watch;

import io.trivet.core.data.Ballot;
import java.util.Map;

/** Ids for tests. */
public final class SampleEventIds {
    private SampleEventIds() {}

    public static String ofOnePartition() {
        return WatchCursorCodec.encode(new WatchCursor(1, 1, Map.of(0, new WatchPosition(Ballot.of(1, 2, 3), 4))));
    }
}
