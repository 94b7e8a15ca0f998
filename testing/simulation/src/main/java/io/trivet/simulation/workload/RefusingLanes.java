package io.trivet.simulation.workload;

import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes the ballot of one partition out of a lane's page, and has a client delete a listed key of it meanwhile. The
 * list then repeats only that partition. A real failover seldom hits just a part of a lane in the middle of a list.
 */
record RefusingLanes(TestedCluster cluster, ClientGateway gateway, SeededRandom random) implements ListingTransport {
    private static final int DELETE_MILLIS = 30;

    @Override
    public Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis) {
        return gateway.listingTransport().list(worker, query, timeoutMillis).compose(page -> {
            if (query.partitions().size() < 2 || page.led().items().isEmpty() || cluster.isCalm()) {
                return Future.succeededFuture(page);
            }
            Bytes key = random.pick(page.led().items()).key();
            SimClient.delete(cluster, random, key);
            int partition = cluster.invariants().newestMap().orElseThrow().partitionOf(key.array());
            return gateway.time()
                    .delay(DELETE_MILLIS)
                    .map(withoutBallot(page, query.partitions().indexOf(partition)));
        });
    }

    private static LanePage withoutBallot(LanePage page, int index) {
        LanePage.Led led = page.led();
        List<Ballot> ballots = new ArrayList<>(led.ballots());
        ballots.set(index, Ballot.NONE);
        return new LanePage(
                new LanePage.Led(ballots, led.items(), led.readKeys(), led.isCached(), led.expiryCutoff()),
                page.witnessed(),
                page.end());
    }

    @Override
    public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
        return gateway.listingTransport().mark(worker, mark, timeoutMillis);
    }

    @Override
    public String laneOf(int worker, int partition) {
        return gateway.listingTransport().laneOf(worker, partition);
    }

    @Override
    public WorkerHealth health() {
        return gateway.listingTransport().health();
    }
}
