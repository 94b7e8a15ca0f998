package io.trivet.process;

import io.trivet.bus.Desk;
import io.trivet.bus.NotSent;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.cluster.ClusterMap;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.gateway.NeverSent;
import io.trivet.gateway.Workers;
import io.vertx.core.Future;
import java.util.Optional;

/** The way from a gateway to the workers' lanes, over the bus. */
final class BusWorkers implements Workers {
    /** An answer may still say that nothing was done when its operation is long over: that is worth a short wait. */
    private static final long AFTER_DEADLINE = 1_000;

    private final Desk desk;
    private final Scheduler timing;
    private final Directory directory;
    private final long mapLimit;

    BusWorkers(Desk desk, Scheduler timing, Directory directory, long mapLimit) {
        this.desk = desk;
        this.timing = timing;
        this.directory = directory;
        this.mapLimit = mapLimit;
    }

    @Override
    public Future<OperationResponse> perform(int worker, OperationRequest send) {
        Optional<String> address = directory.lane(worker, send.partition());
        if (address.isEmpty()) {
            return Future.failedFuture(new NeverSent("worker " + worker + " was not heard of lately"));
        }
        long limit = send.deadlineMillis() - timing.nowMillis() + AFTER_DEADLINE;
        return desk.ask(address.get(), new Question.Operate(send), limit)
                .map(response -> ((Response.Operated) response).performed())
                .recover(why -> Future.failedFuture(
                        why instanceof NotSent stayed
                                ? new NeverSent(stayed.getMessage(), stayed.isForWantOfRoom())
                                : why));
    }

    @Override
    public void unanswered(int worker) {
        directory.lane(worker, 0).ifPresent(desk::suspect);
    }

    @Override
    public Future<ClusterMap> newestMap() {
        return directory
                .newestMapAt()
                .map(address -> desk.ask(address, new Question.NewestMap(), mapLimit))
                .orElseGet(() -> Future.failedFuture("nobody is known to have a map"))
                .map(response -> ((Response.Map) response).map().orElseThrow());
    }
}
