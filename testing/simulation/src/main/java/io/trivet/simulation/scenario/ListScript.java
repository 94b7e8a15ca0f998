package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.DamageScenarios.RARE_MAINTENANCE;
import static io.trivet.simulation.scenario.DamageScenarios.REPAIR_MILLIS;
import static io.trivet.simulation.scenario.DamageScenarios.expect;
import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The steps of scenarios in which a gateway lists a group at A. The group starts with one key, which is "old". */
abstract class ListScript {
    static final Operation.Action DELETE = new Operation.Action.Delete();

    final ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
    final ScriptedWorker leader = cluster.worker(A);
    final ScriptedGateway gateway = cluster.gateway();

    private final String group = IntStream.range(0, 100)
            .mapToObj(number -> "@" + number + "/")
            .filter(name -> cluster.map().partitionOf(Bytes.utf8(name).array()) == 0)
            .findFirst()
            .orElseThrow();

    final String first = group + "a";
    final String second = group + "b";

    ListScript() {
        cluster.leadAndPut(A, first, "old");
        cluster.run(2 * REPAIR_MILLIS);
    }

    Query query(int limit, boolean snapshot) {
        return new Query(KeySpan.of(Bytes.utf8(group), Bytes.EMPTY), limit, true, 1 << 20, snapshot, 5_000);
    }

    Future<List<String>> startList(ClusterMap map) {
        return gateway.list(A, map, query(10, false).asSmall());
    }

    Future<List<String>> list(ClusterMap map) {
        Future<List<String>> list = startList(map);
        cluster.run(100);
        return list;
    }

    Future<List<String>> list() {
        return list(cluster.map());
    }

    /** The second list loads the folder. */
    void cache() {
        list();
        list();
    }

    /** A list that finds damage fails, and its gateway repeats it. */
    Optional<String> expectList(List<String> values) {
        Future<List<String>> list = list();
        cluster.run(REPAIR_MILLIS);
        return expect(values, list.failed() ? list().result() : list.result(), "the list");
    }

    void writeUnnoticedByA() {
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.leadAndPut(B, first, "new");
        cluster.drop(message -> false);
    }

    void writeIntent(String key) {
        TransactionStep.Query nothing = TransactionStep.Query.NOTHING;
        leader.execute(0, key, new TransactionStep.WriteIntent(1, 60_000, Optional.empty(), Optional.empty(), nothing));
        cluster.run(10);
    }

    /** Afterwards, no cache hides damage. */
    void restart() {
        leader.restart();
        leader.onMap(cluster.map());
        cluster.lead(A);
    }
}
