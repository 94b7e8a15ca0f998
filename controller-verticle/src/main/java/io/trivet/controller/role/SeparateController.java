package io.trivet.controller.role;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.membership.ClusterMembership;
import io.trivet.node.ClusterNode;
import io.trivet.node.LineageSource;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A node that is only a controller. It stores nothing on disk. */
public final class SeparateController implements LineageSource {
    /** A controller has no database, but reports that it has left in the same field as a worker. */
    private static final StoreReport LEFT = new StoreReport(Heartbeat.Status.LEAVING, "", 0, 0, 0);

    private final ClusterMembership membership;
    private final ClusterNode node;
    private final Map<UUID, DatabaseLineage> lineages = new ConcurrentHashMap<>();
    private boolean left;

    public SeparateController(ClusterNode.Settings settings, ClusterMembership membership) {
        this.membership = membership;
        this.node = new ClusterNode(settings, membership, this);
        membership.onHeartbeat((sender, heartbeat) -> heartbeat.lineage().ifPresent(this::recordLineage));
    }

    public ClusterNode node() {
        return node;
    }

    /** Joins the cluster. The node must already host its controller. */
    public Future<Void> start() {
        return membership
                .join(() -> node.heartbeat(OptionalInt.empty(), PartitionReport.NONE, left ? LEFT : StoreReport.NONE))
                .onSuccess(joined -> node.controller().orElseThrow().start());
    }

    public Future<Void> leave() {
        node.controller().orElseThrow().withdraw();
        left = true;
        // The node may exit before its next heartbeat, and would then seem to have failed.
        membership.publishHeartbeat();
        return Future.succeededFuture();
    }

    @Override
    public MessageBatch.SenderState senderState() {
        return new MessageBatch.SenderState(Optional.empty(), membership.maps().version());
    }

    @Override
    public Future<Optional<DatabaseLineage>> latestLineage(UUID identity) {
        return Future.succeededFuture(Optional.ofNullable(lineages.get(identity)));
    }

    @Override
    public void recordLineage(DatabaseLineage lineage) {
        lineages.merge(lineage.identity(), lineage, DatabaseLineage::merge);
    }
}
