package io.trivet.server;

import io.trivet.bus.Answering;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.bus.Sender;
import io.trivet.membership.ClusterMapTracker;
import io.vertx.core.Future;

/** What any process is asked or told: the newest map, what was seen of somebody's database, an operator's order. */
final class NodeRpcHandler implements Answering {
    private final ClusterMapTracker maps;
    private final LineageSource lineages;
    private final AdminCommandHandler commandHandler;

    NodeRpcHandler(ClusterMapTracker maps, LineageSource lineages, AdminCommandHandler commandHandler) {
        this.maps = maps;
        this.lineages = lineages;
        this.commandHandler = commandHandler;
    }

    @Override
    public Future<Response> on(Sender from, Question question) {
        if (question instanceof Question.NewestMap) {
            return Future.succeededFuture(new Response.Map(maps.newest()));
        } else if (question instanceof Question.Testify testify) {
            return lineages.latestLineage(testify.identity()).map(Response.Testimony::new);
        } else if (question instanceof Question.GivenUp givenUp) {
            if (maps.newest()
                    .filter(map -> map.clusterId().equals(givenUp.cluster()))
                    .isPresent()) {
                lineages.markLost(givenUp.workers());
            }
            return Future.succeededFuture(new Response.Ok());
        } else if (question instanceof Question.CarryOut carryOut) {
            return commandHandler.execute(carryOut.order()).map(ordered -> ordered);
        } else if (question instanceof Question.Ping) {
            return Future.succeededFuture(new Response.Ok());
        }
        return Future.failedFuture("this desk cannot answer that");
    }

    @Override
    public void heard(Sender from) {
        from.standing().life().ifPresent(lineages::recordLineage);
    }
}
