package io.trivet.core.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Precondition;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SiteRecordsTest {
    private static final SiteId SITE = new SiteId("us", 1);

    private static String store(int partitions, int keyBytes) {
        Optional<Bytes> key = Optional.of(Bytes.of(new byte[keyBytes]));
        PullCursor cursor = new PullCursor(Ballot.NONE, Ballot.NONE, 0, key, Optional.empty());
        LinkProgress progress =
                new LinkProgress(1, 1, Collections.nCopies(partitions, new LinkProgress.Position(cursor, 1)));
        SiteRecords records = new SiteRecords(request -> Future.failedFuture("sent"));
        return records.storeProgress(SITE, SITE, progress, Precondition.NONE)
                .cause()
                .getMessage();
    }

    @Test
    void storesNoCursorsThatAPullCouldNotCarry() {
        assertEquals("sent", store(512, 2 * 1_025));
        assertEquals("sent", store(ClusterMap.MAX_PARTITIONS, 0));
        assertTrue(store(1, 3 << 20).contains("too large"));
    }
}
