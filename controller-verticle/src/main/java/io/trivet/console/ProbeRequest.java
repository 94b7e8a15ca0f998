package io.trivet.console;

import io.trivet.console.ProbeHttpClient.Reply;
import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * One hedged operation of a probe client. If a node is slow or fails, the same request also goes to the next node. The
 * first successful reply wins.
 */
final class ProbeRequest {
    private static final long HEDGE_AFTER_MILLIS = 300;

    private final ProbeNodeOrder nodeOrder;
    private final Scheduler scheduler;
    private final ProbeStats stats;
    private final Function<ProbeNodeOrder.Target, Future<Reply>> call;
    private final Iterator<ProbeNodeOrder.Target> untried;
    private final Promise<Answer> answer = Promise.promise();
    private int inFlight;

    ProbeRequest(
            ProbeNodeOrder nodeOrder,
            Scheduler scheduler,
            ProbeStats stats,
            Function<ProbeNodeOrder.Target, Future<Reply>> call) {
        this.nodeOrder = nodeOrder;
        this.scheduler = scheduler;
        this.stats = stats;
        this.call = call;
        List<ProbeNodeOrder.Target> order = nodeOrder.inOrder(scheduler.nowMillis());
        this.untried = order.iterator();
    }

    record Answer(ProbeNodeOrder.Target target, Reply reply) {}

    Future<Answer> run() {
        tryNextNode();
        return answer.future();
    }

    private void tryNextNode() {
        if (answer.future().isComplete()) {
            return;
        }
        if (untried.hasNext()) {
            send(untried.next());
        } else if (inFlight == 0) {
            stats.recordFailure();
            answer.tryFail("no node served the request");
        }
    }

    private void send(ProbeNodeOrder.Target target) {
        inFlight++;
        Scheduler.Cancellable hedgeTimer = scheduler.schedule(HEDGE_AFTER_MILLIS, () -> {
            nodeOrder.avoid(target, scheduler.nowMillis());
            tryNextNode();
        });
        call.apply(target).onComplete(reply -> {
            inFlight--;
            hedgeTimer.cancel();
            if (reply.succeeded() && reply.result().isServed()) {
                answer.tryComplete(new Answer(target, reply.result()));
                return;
            }
            if (reply.succeeded()) {
                stats.recordError();
            } else {
                nodeOrder.avoid(target, scheduler.nowMillis());
            }
            tryNextNode();
        });
    }
}
