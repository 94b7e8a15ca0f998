package io.trivet.simulation.node;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Damages the databases of two workers at almost the same moment, so that both may want to refill themselves. */
record DamagedWorkers(NodeCluster cluster, SeededRandom random) {
    /** The bus holds back the messages of a cut up to this long. */
    private static final int MAX_DELAY_MILLIS = 2_000;

    /** The heartbeats name the new leader by then, and that leader has not returned its partitions yet. */
    private static final int TAKEOVER_MILLIS = 800;

    /** The heartbeats are 2.5 s late by then, which is longer than a decision takes. */
    private static final int LAG_GROWTH_MILLIS = 10_000;

    /** Each of the two sees only healthy heartbeats of the other until it has decided. */
    void damageTwoAtOnce() {
        List<SimNode> victims = prepareTwo();
        victims.forEach(SimNode::damageDatabase);
        cluster.runUntil(Long.MAX_VALUE, cluster::areClientsDone);
    }

    /** The second damage may hit while the first worker decides, sets its database aside, crashes or is refilled. */
    void damageTwoAmidFaults() {
        List<SimNode> victims = prepareTwo();
        if (random.oneIn(2)) {
            cluster.bus().cut(victims.get(0).index(), victims.get(1).index(), random.below(MAX_DELAY_MILLIS));
        }
        damage(victims.get(0));
        pass(random.below(random.oneIn(2) ? MAX_DELAY_MILLIS : 8_000));
        damage(victims.get(1));
        cluster.runUntil(Long.MAX_VALUE, cluster::areClientsDone);
    }

    private List<SimNode> prepareTwo() {
        List<SimNode> workers = new ArrayList<>(cluster.workers());
        workers.forEach(SimNode::deleteDamagedDatabase);
        SimNode first = workers.remove(random.below(workers.size()));
        SimNode second = workers.remove(random.below(workers.size()));
        cluster.bus().delayHeartbeats(first.index(), second.index(), 2 * LAG_GROWTH_MILLIS);
        cluster.bus().delayHeartbeats(second.index(), first.index(), 2 * LAG_GROWTH_MILLIS);
        pass(LAG_GROWTH_MILLIS);
        cluster.startClients(random);
        // A worker without leaderships need not wait for a failover, so it decides soonest.
        IntStream.range(0, cluster.map().partitions().size())
                .forEach(workers.get(0).process()::lead);
        pass(TAKEOVER_MILLIS);
        return List.of(first, second);
    }

    private void pass(long millis) {
        cluster.runUntil(cluster.time().now() + millis, () -> false);
    }

    private void damage(SimNode worker) {
        if (random.oneIn(3)) {
            worker.crashBeforeSettingAside();
        }
        worker.damageDatabase();
        if (random.oneIn(6)) {
            worker.kill(random.below(MAX_DELAY_MILLIS));
        }
    }

    /** A worker gives up its database only while all other voters have theirs (rule never-refill-together). */
    static void checkSettingAside(NodeCluster cluster, SimNode worker) {
        ClusterMap map = cluster.map();
        int number = worker.number().orElseThrow();
        IntStream.range(ClusterMap.MAP_PARTITION, map.partitions().size())
                .mapToObj(partition -> map.config(partition).voters())
                .filter(voters -> voters.contains(number))
                .flatMapToInt(WorkerSet::stream)
                .filter(voter -> cluster.worker(voter).isEmpty())
                .findFirst()
                .ifPresent(lost -> cluster.invariants()
                        .report("rule never-refill-together: " + worker + " gives up its database, although worker "
                                + lost + " has done so"));
    }
}
