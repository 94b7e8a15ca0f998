package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.DamageScenarios.REPAIR_MILLIS;
import static io.trivet.simulation.scenario.DamageScenarios.expect;
import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** The {@link Scenario}s for cached folders and for small snapshots. */
final class FolderScenarios extends ListScript {

    /** A write is chosen after both queries of the load, and is stored before their results arrive. */
    Optional<String> writeDuringLoad(boolean deletes) {
        list();
        gateway.hold((worker, query) -> !query.small());
        startList(cluster.map());
        cluster.run(5);
        if (deletes) {
            leader.execute(0, first, DELETE);
        } else {
            leader.put(first, "new");
        }
        cluster.run(5);
        gateway.release();
        return expectList(deletes ? List.of() : List.of("new"));
    }

    /** B writes, and A learns of that only when it renews its ballot. A then leads on. */
    Optional<String> leaderInBetween() {
        cache();
        writeUnnoticedByA();
        cluster.change(cluster.config().withNextEpoch(), A, A);
        cluster.run(REPAIR_MILLIS);
        return expectList(List.of("new"));
    }

    /** A list starts under the new ballot, before A learns of B. Its query outlasts the next verification. */
    Optional<String> listDuringRenewal() {
        writeUnnoticedByA();
        cluster.hold(message -> message.isResponse(ReplicaResponse.Promised.class));
        leader.leader().leadership().reconfigure(cluster.config().withNextEpoch());
        cluster.run(5);
        Future<List<String>> list = leader.list(() -> {}, () -> {
            cluster.release();
            cluster.run(REPAIR_MILLIS);
        });
        cluster.run(50);
        return expect(List.of("new"), list.otherwise(List.of("new")).result(), "the list");
    }

    /** The transaction may commit at any time, so the list must wait for it. */
    Optional<String> intentInCachedFolder() {
        cache();
        writeIntent(first);
        return expect(false, list().succeeded(), "the list has passed an intent");
    }

    /** A learns that it is removed before the others do, and drops its rows. */
    Optional<String> removedLeader() {
        cluster.change(cluster.config().beginChange(WorkerSet.of(B, C, D)), A, A, B, C, D);
        cluster.change(cluster.config().completeChange(), B, A);
        Future<List<String>> list = leader.list(() -> {}, () -> {});
        cluster.run(100);
        return expect(false, list.succeeded(), "A has listed");
    }

    /** A write is chosen between the two rounds. Another lane may show a later write of the same client. */
    Optional<String> writeDuringSmallSnapshot() {
        leader.listing().mark(new SnapshotMark(ScriptedWorker.allKeys(1), SnapshotMark.Step.MARK));
        leader.put(first, "new");
        cluster.run(50);
        Future<LanePage> page = leader.listing().list(ScriptedWorker.allKeysIfSmall(1));
        cluster.run(50);
        return expect(true, page.failed(), "the snapshot is refused");
    }

    /** B lacks the second key. A client writes both keys after the queries, and before A could read the second. */
    Optional<String> disputeInSmallSnapshot() {
        leader.put(second, "old");
        cluster.run(2 * REPAIR_MILLIS);
        cluster.worker(B).damageWhileRunning(second, Optional.empty());
        gateway.hold((worker, query) -> query.needsCopies());
        Future<List<String>> list =
                gateway.list(A, cluster.map(), query(10, true).asSmall());
        for (String key : List.of(first, second)) {
            cluster.run(5);
            leader.put(key, "new");
        }
        cluster.run(5);
        gateway.release();
        return expect(false, List.of("old", "new").equals(list.result()), "the snapshot has only the second write");
    }
}
