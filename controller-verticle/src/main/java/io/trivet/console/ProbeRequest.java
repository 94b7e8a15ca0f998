package io.trivet.console;

import io.trivet.console.ProbeHttpClient.Reply;
import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * One operation of a client. It asks the client's own node; if that stays silent for a moment, or cannot do it, the
 * next one too, under the same operation id, so that it takes effect once; and so on. The first answer counts.
 */
final class ProbeRequest {
    private static final long HEDGE_AFTER_MILLIS = 300;

    private final NodeOrder doors;
    private final Scheduler timing;
    private final ProbeStats stats;
    private final Function<NodeOrder.Target, Future<Reply>> call;
    private final Iterator<NodeOrder.Target> untried;
    private final Promise<Answer> answer = Promise.promise();
    private int inFlight;

    ProbeRequest(NodeOrder doors, Scheduler timing, ProbeStats stats, Function<NodeOrder.Target, Future<Reply>> call) {
        this.doors = doors;
        this.timing = timing;
        this.stats = stats;
        this.call = call;
        List<NodeOrder.Target> order = doors.inOrder(timing.nowMillis());
        this.untried = order.iterator();
    }

    /** @param door that has answered */
    record Answer(NodeOrder.Target door, Reply said) {}

    Future<Answer> run() {
        tryNextNode();
        return answer.future();
    }

    private void tryNextNode() {
        if (answer.future().isComplete()) {
            return;
        }
        if (untried.hasNext()) {
            ask(untried.next());
        } else if (inFlight == 0) {
            stats.recordError();
            answer.tryFail("no node served it");
        }
    }

    private void ask(NodeOrder.Target door) {
        inFlight++;
        Scheduler.Cancellable hedgeTimer = timing.schedule(HEDGE_AFTER_MILLIS, () -> {
            doors.avoid(door, timing.nowMillis());
            tryNextNode();
        });
        call.apply(door).onComplete(said -> {
            inFlight--;
            hedgeTimer.cancel();
            if (said.succeeded() && said.result().isServed()) {
                answer.tryComplete(new Answer(door, said.result()));
                return;
            }
            if (said.succeeded()) {
                stats.recordError();
            } else {
                doors.avoid(door, timing.nowMillis());
            }
            tryNextNode();
        });
    }
}
