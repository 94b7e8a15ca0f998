package io.trivet.simulation.scenario;

import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.listing.ClusterKeyListing;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.simulation.workload.FixedRoutes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Carries the requests of lists to the workers of a {@link ScriptedCluster}, also those that load a cached folder. */
final class ScriptedGateway implements ListingTransport {
    private final ScriptedCluster cluster;
    private final SimScheduler time;
    private final List<Runnable> waiting = new ArrayList<>();
    private BiPredicate<Integer, LaneQuery> held = (worker, query) -> false;

    private BiPredicate<Integer, LaneQuery> heldRequests = (worker, query) -> false;

    ScriptedGateway(ScriptedCluster cluster) {
        this.cluster = cluster;
        this.time = new SimScheduler(cluster.time(), 0, SimWallClock.exact());
    }

    /** Asks this leader, whatever happens. Fails if a small query gives up. */
    Future<List<String>> list(int leader, ClusterMap map, KeyListing.Query query) {
        return list(List.of(leader, leader), map, query);
    }

    /** @param leaders one for each partition */
    Future<List<String>> list(List<Integer> leaders, ClusterMap map, KeyListing.Query query) {
        FixedRoutes routes = new FixedRoutes(map, leaders);
        return new ClusterKeyListing(this, time, routes.search(time), () -> 1)
                .page(query)
                .expecting(page -> !page.equals(KeyListing.Page.TOO_LARGE))
                .map(page -> ScriptedWorker.valuesOf(page.items()));
    }

    /** The workers handle these requests at once, but their answers arrive only after {@link #release}. */
    void hold(BiPredicate<Integer, LaneQuery> filter) {
        held = filter;
    }

    /** These requests reach their workers only after {@link #release}. */
    void holdRequests(BiPredicate<Integer, LaneQuery> filter) {
        heldRequests = filter;
    }

    void release() {
        heldRequests = (worker, query) -> false;
        held = (worker, query) -> false;
        List.copyOf(waiting).forEach(Runnable::run);
        waiting.clear();
        cluster.run(50);
    }

    @Override
    public Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis) {
        Promise<LanePage> answer = Promise.promise();
        Future<Void> arrival =
                heldRequests.test(worker, query) ? Future.future(later -> waiting.add(later::complete)) : time.delay(1);
        arrival.compose(arrived -> cluster.worker(worker).listing().list(query)).onComplete(page -> {
            if (held.test(worker, query)) {
                waiting.add(() -> answer.handle(page));
            } else {
                time.schedule(1, () -> answer.handle(page));
            }
        });
        return answer.future();
    }

    @Override
    public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
        return cluster.worker(worker).listing().mark(mark);
    }

    @Override
    public String laneOf(int worker, int partition) {
        return "";
    }

    @Override
    public WorkerHealth health() {
        return WorkerHealth.ALL_HEALTHY;
    }
}
