package io.trivet.worker;

import io.trivet.bus.Desk;
import io.trivet.bus.Standing;
import io.trivet.bus.Topics;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.data.Ballot;
import io.trivet.node.VertxTiming;
import io.trivet.node.telemetry.Metrics;
import io.trivet.process.Membership;
import io.trivet.process.ProcessFigures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives a lane its event loop and its desk. Nothing in here is shared with another lane. */
final class LaneVerticle extends VerticleBase {
    private static final long REPORT_EVERY = 200;
    private static final long PROBE_EVERY = 1_000;

    private final int index;
    private final Membership membership;
    private final Metrics metrics;
    private final Function<Scheduler, LaneHome> home;
    private final Consumer<LaneReport> reports;
    private final Supplier<Future<Void>> farewell;
    private LaneHome at;
    private Lane lane;
    private LaneDesk answering;

    /** @param farewell what has to be done before any lane of the worker ends */
    LaneVerticle(
            int index,
            Membership membership,
            Metrics metrics,
            Function<Scheduler, LaneHome> home,
            Consumer<LaneReport> reports,
            Supplier<Future<Void>> farewell) {
        this.index = index;
        this.membership = membership;
        this.metrics = metrics;
        this.home = home;
        this.reports = reports;
        this.farewell = farewell;
    }

    @Override
    public Future<?> start() {
        Scheduler timing = VertxTiming.here(vertx);
        at = home.apply(timing);
        MemberPeers peers = new MemberPeers(at.directory(), timing, at.tuning().answer());
        lane = new Lane(at, peers);
        answering = new LaneDesk(
                lane, new Listings(lane, new LaneReads(timing)), at.listener().lookout());
        at.listener().lookout().over(lane::replica);
        Desk desk = membership.seat(Topics.lane(index), context, timing, this::standing, answering);
        peers.sit(desk);
        ProcessFigures.of(metrics, desk.name(), desk.counters());
        vertx.setPeriodic(REPORT_EVERY, tick -> reports.accept(report()));
        vertx.setPeriodic(PROBE_EVERY, tick -> lane.probe());
        return Future.succeededFuture();
    }

    /** The farewell ends on another event loop, and whoever still asks the lane is answered on its own. */
    @Override
    public Future<?> stop() {
        Promise<Void> stopped = Promise.promise();
        farewell.get().onComplete(over -> run(() -> lane.stop().onComplete(stopped)));
        return stopped.future();
    }

    /** Only what is durable is told of the database. */
    private Standing standing() {
        lane.store().ifPresent(store -> at.beats().reached(index, store.beat()));
        return new Standing(Optional.of(at.beats().life()), membership.maps().version());
    }

    private LaneReport report() {
        Map<Integer, Ballot> leads =
                lane.replica().map(replica -> replica.leaderBallots()).orElse(Map.of());
        List<Leader> leaders = leads.keySet().stream()
                .flatMap(partition -> lane.replica().flatMap(replica -> replica.activeLeader(partition)).stream())
                .toList();
        return new LaneReport(
                lane.state(),
                lane.trouble(),
                leads,
                at.listener().synced(),
                (int) leaders.stream().filter(Leader::isVerified).count(),
                leaders.stream().mapToInt(Leader::missedKeyCount).sum(),
                lane.store().map(store -> store.figures()),
                answering.takeHeard());
    }

    // ---------------------------------------------------------------- from any thread

    /** Runs on the lane's event loop. */
    void run(Runnable task) {
        context.runOnContext(turn -> task.run());
    }

    void tell(Consumer<Lane> what) {
        run(() -> what.accept(lane));
    }
}
