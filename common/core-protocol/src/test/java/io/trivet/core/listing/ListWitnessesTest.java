package io.trivet.core.listing;

import static io.trivet.core.listing.ListingCluster.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.ReplicaRequest.ListSpan;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which replicas a list asks. The simulation tests that their answers reveal damage. */
class ListWitnessesTest {

    @Test
    void oneRequestCoversAllPartitionsOfTwoLanes() {
        ListingCluster cluster = new ListingCluster(3, 24);
        cluster.list("a/");
        assertEquals(List.of(0, 1, 2), cluster.receiversOf(ListSpan.class));

        cluster.replicaLanes = 2;
        cluster.list("b/");
        assertEquals(List.of(0, 0, 1, 1, 2, 2), cluster.receiversOf(ListSpan.class));
    }

    @Test
    void prefersAWitnessThatHasCaughtUp() {
        ListingCluster cluster = new ListingCluster(3, 1);
        cluster.put("b/1", "old");
        cluster.list("a/");
        assertEquals(List.of(1), cluster.receiversOf(ListSpan.class));
        cluster.isLost = message -> message.to() == 1;
        cluster.put("b/1", "missed");
        cluster.scheduler.advance(30_000);

        // The confirmation may still try the missing worker first.
        Future<KeyListing.Page> page = cluster.start(ListingCluster.query("b/", false));
        cluster.scheduler.advance(200);

        assertEquals(List.of("b/1"), keys(page.result()));
        assertEquals(List.of(2), cluster.receiversOf(ListSpan.class));
    }
}
