package io.trivet.core.listing;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.routing.LeaderSearch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;

/** Waits for a slow leader as long as it leads. A request fails as soon as another worker has taken over. */
record PatientTransport(ListingTransport transport, Scheduler scheduler, LeaderSearch search)
        implements ListingTransport {

    /** Only a lost message needs a repeat, because the search notices a failed leader. */
    private static final long FIRST_REPEAT_MILLIS = 1_500;

    @Override
    public Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis) {
        if (query.partitions().isEmpty()) {
            return transport.list(worker, query, timeoutMillis);
        }
        Promise<LanePage> response = Promise.promise();
        long deadline = scheduler.nowMillis() + timeoutMillis;
        send(worker, query, Math.min(FIRST_REPEAT_MILLIS, 1 + timeoutMillis / 2), deadline, response);
        return search.whileLeading(worker, query.partitions(), response.future())
                .onFailure(response::tryFail);
    }

    /** Repeats the request at doubling intervals. The first response counts, because the leader may be slow. */
    private void send(int worker, LaneQuery query, long repeatMillis, long deadline, Promise<LanePage> response) {
        long millisLeft = Math.max(1, deadline - scheduler.nowMillis());
        transport.list(worker, query, millisLeft).onComplete(response::tryComplete, response::tryFail);
        if (repeatMillis < millisLeft) {
            Scheduler.Cancellable repeat =
                    scheduler.schedule(repeatMillis, () -> send(worker, query, 2 * repeatMillis, deadline, response));
            response.future().onComplete(any -> repeat.cancel());
        }
    }

    @Override
    public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
        List<Integer> partitions = mark.query().partitions();
        Future<SnapshotMark.Answer> sent = transport.mark(worker, mark, Math.min(FIRST_REPEAT_MILLIS, timeoutMillis));
        return search.whileLeading(worker, partitions, sent).onFailure(cause -> search.find(partitions));
    }

    @Override
    public String laneOf(int worker, int partition) {
        return transport.laneOf(worker, partition);
    }

    @Override
    public WorkerHealth health() {
        return transport.health();
    }
}
