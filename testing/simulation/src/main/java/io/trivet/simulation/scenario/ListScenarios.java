package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** The {@link Scenario}s in which a leader's database changes during the query of a list. */
final class ListScenarios {
    /** A list finds a key's leader by its hash, so the key must really belong to partition 0. */
    private static final String KEY = "e";

    private ListScenarios() {}

    /** B and C have stored a write. A's database gets it only after the query, but before A sees the result. */
    static Optional<String> lateOwnRow() {
        ScriptedCluster cluster = withValue("old");
        cluster.dropOwn(ReplicaRequest.Accept.class::isInstance);
        cluster.worker(A).put(KEY, "chosen");
        cluster.run(10);
        return check(cluster, cluster.worker(A).list(() -> {}, () -> {
            cluster.dropOwn(request -> false);
            cluster.worker(A).replica().activeLeader(0).orElseThrow().cache().storeAllLocally();
            cluster.run(10);
        }));
    }

    /** A write starts after the list. It reaches only A's database, and does so before the query. */
    static Optional<String> earlyOwnRow() {
        ScriptedCluster cluster = withValue("chosen");
        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        return check(cluster, cluster.worker(A).list(() -> cluster.worker(A).put(KEY, "unchosen"), () -> {}));
    }

    private static ScriptedCluster withValue(String value) {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.worker(A).put(KEY, value);
        cluster.run(500);
        return cluster;
    }

    private static Optional<String> check(ScriptedCluster cluster, Future<List<String>> list) {
        cluster.run(50);
        return List.of("chosen").equals(list.result())
                ? Optional.empty()
                : Optional.of("a list has returned " + list.result() + " instead of the chosen value");
    }
}
