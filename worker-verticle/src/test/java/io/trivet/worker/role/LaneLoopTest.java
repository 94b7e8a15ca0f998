package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.upgrade.Release;
import io.trivet.core.watch.WatchFeed;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.VirtualLoop;
import io.trivet.node.ClusterNode;
import io.trivet.scheduler.NodeLoop;
import io.trivet.settings.Configuration;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.worker.WorkerSettings;
import io.trivet.worker.WorkerVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Vert.x stops lanes before their parent verticle, so the lanes must wait for the leadership transfers. */
@ExtendWith(VertxExtension.class)
final class LaneLoopTest {
    private final WorkerSettings settings =
            WorkerSettings.read(Configuration.read(JsonObject.of("NAME", "w1"), Map.of(), WorkerVerticle.settings()));
    private final ManualScheduler time = new ManualScheduler();
    private final NodeLoop loop = new VirtualLoop(time, new SplittableRandom(1));
    private final Promise<Void> transferred = Promise.promise();
    private final List<LaneStatus> reports = new ArrayList<>();

    @Test
    void stopsOnlyAfterLeadershipsAreTransferredAndThenReportsNothing(Vertx vertx) {
        ClusterConnection unstarted =
                new ClusterConnection(vertx, "w1", settings.server().cluster());
        ClusterMembership membership = new ClusterMembership("w1", Release.OWN, loop, unstarted, (code, reason) -> {});
        ClusterNode node = new Worker(settings.role(), membership, null, new WorkerExit((code, reason) -> {})).node();
        LaneLoop lane = new LaneLoop(0, node, this::environment, reports::add, transferred::future);
        lane.start(loop);

        Future<Void> stopped = lane.stop();
        time.advance(1_100);
        assertFalse(stopped.isComplete() || reports.isEmpty());

        reports.clear();
        transferred.complete();
        time.advance(1_000);
        assertTrue(stopped.succeeded());
        assertEquals(List.of(), reports);
    }

    /** The lane never serves, so it needs no machine. */
    private LaneEnvironment environment(NodeLoop own, LaneEvents.Counters counters) {
        return new LaneEnvironment(
                0,
                1,
                1,
                own,
                null,
                new WorkerState.CommitCounter(new DatabaseLineage(new UUID(0, 1), 1, 1, 0), List.of(0L)),
                settings.tuning(),
                new LaneEvents(
                        counters,
                        new WatchFeed(own, LimitRegistry.unread(), settings.watchLimits()),
                        damage -> {},
                        facts -> {},
                        failure -> {}));
    }
}
