package io.trivet.worker;

import io.trivet.bus.Topics;
import io.trivet.core.Scheduler;
import io.trivet.process.Front;
import io.trivet.process.Membership;
import io.trivet.watch.WatchRules;
import io.trivet.watch.leader.Lookout;
import io.trivet.worker.store.Access;
import io.trivet.worker.store.StoreFailure;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The lanes of one worker, from its main event loop: each has a loop of its own, and is told what to do there. */
final class Lanes {
    private final WorkerSettings settings;
    private final Membership membership;
    private final Front front;
    private final Function<Scheduler, Access> access;
    private final Consumer<StoreFailure> mustStop;
    private final List<LaneVerticle> all = new ArrayList<>();

    /** @param mustStop is told why this process must not go on with its database */
    Lanes(
            WorkerSettings settings,
            Membership membership,
            Front front,
            Function<Scheduler, Access> access,
            Consumer<StoreFailure> mustStop) {
        this.settings = settings;
        this.membership = membership;
        this.front = front;
        this.access = access;
        this.mustStop = mustStop;
    }

    /** @param farewell what has to be done before any of them ends */
    Future<Void> deploy(Vertx vertx, Memory own, Supplier<Future<Void>> farewell) {
        List<Future<String>> deployed = new ArrayList<>();
        for (int index = 0; index < settings.lanes(); index++) {
            LaneVerticle lane = lane(index, own, farewell);
            all.add(lane);
            deployed.add(vertx.deployVerticle(lane, new DeploymentOptions()));
        }
        return Future.all(deployed).mapEmpty();
    }

    private LaneVerticle lane(int index, Memory own, Supplier<Future<Void>> farewell) {
        LaneFigures figures = new LaneFigures();
        WorkerFigures.ofLane(front.metrics(), index, figures, own);
        return new LaneVerticle(
                index,
                membership,
                front.metrics(),
                ofLoop -> new LaneHome(
                        index,
                        settings.lanes(),
                        own.session(),
                        access.apply(ofLoop),
                        own.beats(),
                        membership.directory(),
                        settings.tuning(),
                        new LaneWatch(
                                figures,
                                new Lookout(ofLoop, settings.watched(), new WatchRules()),
                                why -> front.run(() -> mustStop.accept(why)))),
                report -> front.run(() -> own.reported(index, report)),
                farewell);
    }

    void tellAll(Consumer<Lane> what) {
        all.forEach(lane -> lane.tell(what));
    }

    void tellOthers(Consumer<Lane> what) {
        all.stream().skip(1).forEach(lane -> lane.tell(what));
    }

    /** The one that the map's own partition belongs to. */
    void tellFirst(Consumer<Lane> what) {
        all.get(0).tell(what);
    }

    /** Makes this worker lead a partition. */
    void lead(int partition) {
        all.get(Topics.laneOf(partition, all.size()))
                .tell(lane -> lane.replica().ifPresent(replica -> replica.tryToLead(partition)));
    }
}
