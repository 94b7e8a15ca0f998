package io.trivet.simulation.model;

import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.fixture.SimScheduler;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Consumer;

/** Connects the lists of one gateway to the simulated network. */
record SimListTransport(SimCluster cluster, int address, SimScheduler time) implements ListingTransport {
    @Override
    public String laneOf(int worker, int partition) {
        return "lane"
                + EventBusAddresses.laneOf(partition, cluster.profile().shape().lanes());
    }

    @Override
    public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
        Promise<SnapshotMark.Answer> answer = Promise.promise();
        Consumer<SimWorkerProcess> respond = process -> {
            Future<SnapshotMark.Answer> result =
                    process.lane(mark.query().partitions().get(0)).mark(mark);
            cluster.trace().add(() -> "w" + worker + " answers " + mark + ": " + result);
            Runnable receive = () -> result.onSuccess(answer::tryComplete).onFailure(answer::tryFail);
            cluster.network().sendAtMostOnce(worker, address, () -> time.deliver(receive));
        };
        cluster.network()
                .sendAtMostOnce(address, worker, () -> cluster.worker(worker).deliver(respond));
        time.schedule(timeoutMillis, () -> answer.tryFail("timed out"));
        return answer.future();
    }

    @Override
    public Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis) {

        Promise<LanePage> page = Promise.promise();
        cluster.call(
                        address,
                        worker,
                        time,
                        process -> process.lane(query.partitions().get(0))
                                .list(query)
                                .transform(Future::succeededFuture))
                .compose(result -> Future.<LanePage>future(copy -> copy.handle(result)))
                .onSuccess(page::tryComplete)
                .onFailure(page::tryFail);
        time.schedule(timeoutMillis, () -> page.tryFail("timed out"));
        return page.future();
    }
}
