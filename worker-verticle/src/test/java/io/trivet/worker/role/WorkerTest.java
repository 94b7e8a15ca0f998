package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.upgrade.Release;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.MembershipSamples;
import io.trivet.membership.VirtualLoop;
import io.trivet.scheduler.NodeLoop;
import io.trivet.settings.Configuration;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.worker.WorkerSettings;
import io.trivet.worker.WorkerVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class WorkerTest {
    private final WorkerSettings settings =
            WorkerSettings.read(Configuration.read(JsonObject.of("NAME", "w1"), Map.of(), WorkerVerticle.settings()));
    private final NodeLoop loop = new VirtualLoop(new ManualScheduler(), new SplittableRandom(1));

    /** An empty answer would let another worker serve from a restored database. */
    @Test
    void aLineageRequestFailsUntilTheDatabaseIsRead(Vertx vertx) {
        ClusterConnection unstarted =
                new ClusterConnection(vertx, "w1", settings.server().cluster());
        ClusterMembership membership = new ClusterMembership("w1", Release.OWN, loop, unstarted, (code, reason) -> {});
        Worker worker = new Worker(settings.role(), membership, null, new WorkerExit((code, reason) -> {}));

        assertTrue(worker.latestLineage(MembershipSamples.identity(2)).failed());
    }
}
