package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class NodeRpcHandlerTest {
    private final ClusterMapTracker maps = new ClusterMapTracker();
    private final Memory memory = new Memory();
    private final NodeRpcHandler desk = new NodeRpcHandler(maps, memory, AdminCommandHandler::rejectAll);
    private final MessageBatch.Sender somebody = new MessageBatch.Sender(
            "somebody", new MessageBatch.SenderState(Optional.of(MembershipSamples.lineage(1, 2, 3)), 0));

    private Future<RpcResponse> ask(RpcRequest question) {
        return desk.handle(somebody, question);
    }

    @Test
    void theNewestMapIsTold() {
        assertEquals(
                new RpcResponse.NewestMap(Optional.empty()),
                ask(new RpcRequest.GetMap()).result());
        ClusterMap map = MembershipSamples.map(4);
        maps.offer(map);
        assertEquals(
                new RpcResponse.NewestMap(Optional.of(map)),
                ask(new RpcRequest.GetMap()).result());
    }

    @Test
    void whatWasHeardOfADatabaseIsTestified() {
        RpcRequest testify = new RpcRequest.GetLineage(MembershipSamples.identity(1));
        assertEquals(new RpcResponse.Lineage(Optional.empty()), ask(testify).result());
        desk.onResponseBatch(somebody);
        assertEquals(
                new RpcResponse.Lineage(Optional.of(MembershipSamples.lineage(1, 2, 3))),
                ask(testify).result());
    }

    @Test
    void whoDoesNotKnowYetWhatItHasSeenDoesNotSayThatItWasNothing() {
        memory.loaded = false;
        assertTrue(ask(new RpcRequest.GetLineage(MembershipSamples.identity(1))).failed());
    }

    @Test
    void whoIsGivenUpIsPassedOnIfItIsOfThisCluster() {
        List<UUID> lost = List.of(MembershipSamples.identity(1));
        ask(new RpcRequest.DeclareLost(MembershipSamples.CLUSTER, lost));
        maps.offer(MembershipSamples.map(4));
        ask(new RpcRequest.DeclareLost(new UUID(6, 6), lost));
        assertEquals(List.of(), memory.givenUp);
        assertEquals(
                new RpcResponse.Ok(),
                ask(new RpcRequest.DeclareLost(MembershipSamples.CLUSTER, lost)).result());
        assertEquals(lost, memory.givenUp);
    }

    @Test
    void itIsThereAndAnswersNothingThatALaneIsFor() {
        assertEquals(new RpcResponse.Ok(), ask(new RpcRequest.Ping()).result());
        assertTrue(ask(new RpcRequest.TakeLeadership(1)).failed());
    }

    private static final class Memory implements LineageSource {
        private final Map<UUID, DatabaseLineage> seen = new HashMap<>();
        private boolean loaded = true;
        private List<UUID> givenUp = List.of();

        @Override
        public MessageBatch.SenderState senderState() {
            return MessageBatch.SenderState.NONE;
        }

        @Override
        public Future<Optional<DatabaseLineage>> latestLineage(UUID identity) {
            return loaded
                    ? Future.succeededFuture(Optional.ofNullable(seen.get(identity)))
                    : Future.failedFuture("not started yet");
        }

        @Override
        public void recordLineage(DatabaseLineage life) {
            seen.put(life.identity(), life);
        }

        @Override
        public void markLost(List<UUID> databases) {
            givenUp = databases;
        }
    }
}
