package io.trivet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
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
    private final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    private final StubLineages lineages = new StubLineages();
    private final NodeRpcHandler handler = new NodeRpcHandler(
            maps,
            lineages,
            () -> 42,
            command -> Future.failedFuture("no controller"),
            (from, request) -> Future.failedFuture("no doctor"));
    private final MessageBatch.Sender sender = new MessageBatch.Sender(
            "sender", new MessageBatch.SenderState(Optional.of(MembershipSamples.lineage(1, 2, 3)), 0));

    private Future<RpcResponse> ask(RpcRequest<?> request) {
        return handler.handle(sender, request);
    }

    @Test
    void tellsTheTimeWithoutADoctor() {
        assertEquals(new RpcResponse.Clock(42), ask(new RpcRequest.GetClock()).result());
    }

    @Test
    void returnsTheNewestMap() {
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
    void returnsTheRecordedLineage() {
        RpcRequest<?> getLineage = new RpcRequest.GetLineage(MembershipSamples.identity(1));
        assertEquals(new RpcResponse.Lineage(Optional.empty()), ask(getLineage).result());
        handler.onResponseBatch(sender);
        assertEquals(
                new RpcResponse.Lineage(Optional.of(MembershipSamples.lineage(1, 2, 3))),
                ask(getLineage).result());
    }

    @Test
    void aLineageRequestFailsUntilTheLineagesAreLoaded() {
        lineages.loaded = false;
        assertTrue(ask(new RpcRequest.GetLineage(MembershipSamples.identity(1))).failed());
    }

    @Test
    void acceptsLostWorkersOnlyForThisCluster() {
        List<UUID> lost = List.of(MembershipSamples.identity(1));
        ask(new RpcRequest.DeclareLost(MembershipSamples.CLUSTER, lost));
        maps.offer(MembershipSamples.map(4));
        ask(new RpcRequest.DeclareLost(new UUID(6, 6), lost));
        assertEquals(List.of(), lineages.declaredLost);
        assertEquals(
                new RpcResponse.Ok(),
                ask(new RpcRequest.DeclareLost(MembershipSamples.CLUSTER, lost)).result());
        assertEquals(lost, lineages.declaredLost);
    }

    @Test
    void answersPingsAndRejectsLaneRequests() {
        assertEquals(new RpcResponse.Ok(), ask(new RpcRequest.Ping()).result());
        assertTrue(ask(new RpcRequest.TakeLeadership(1)).failed());
    }

    private static final class StubLineages implements LineageSource {
        private final Map<UUID, DatabaseLineage> seen = new HashMap<>();
        private boolean loaded = true;
        private List<UUID> declaredLost = List.of();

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
        public void recordLineage(DatabaseLineage lineage) {
            seen.put(lineage.identity(), lineage);
        }

        @Override
        public void markLost(List<UUID> databases) {
            declaredLost = databases;
        }
    }
}
