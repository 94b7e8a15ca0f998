package io.trivet.simulation.model;

import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.world.SimDatabase;
import java.util.List;
import java.util.Optional;

/** Injects random faults until it is stopped, and then heals the cluster. */
public final class SimNemesis {
    private final SimCluster cluster;
    private final SeededRandom random;
    private final RunProfile.Kind kind;
    private Optional<SimWorker> absentWorker = Optional.empty();
    private boolean stopped;

    public SimNemesis(SimCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
        this.kind = cluster.profile().kind();
    }

    public void start() {
        if (!cluster.profile().hasFaults()) {
            return;
        }
        cluster.time().schedule(random.below(2 * cluster.profile().faults().faultIntervalMillis()), this::injectFault);
        if (cluster.profile().faults().forcedElections()) {
            cluster.time().schedule(random.below(200), this::forceElections);
        }
    }

    private void injectFault() {
        if (stopped) {
            return;
        }
        cluster.time()
                .schedule(1 + random.below(2 * cluster.profile().faults().faultIntervalMillis()), this::injectFault);
        switch (kind) {
            case REJOIN -> longOutage();
            case DATABASE_FAULTS -> databaseFault(randomWorker());
            case STALE_WORKERS -> identityFault(randomWorker());
            case CONTROLLER_FAULTS -> controllerFault();
            case GENERAL -> anyFault();
            default -> workerFault(randomWorker());
        }
    }

    private void anyFault() {
        switch (random.below(10)) {
            case 0, 1 -> databaseFault(randomWorker());
            case 2 -> networkFault();
            case 3 -> identityFault(randomWorker());
            case 4 -> controllerFault();
            case 5 -> gatewayFault();
            default -> workerFault(randomWorker());
        }
    }

    private void workerFault(SimWorker worker) {
        switch (random.below(8)) {
            case 0, 1, 2 -> pause(worker);
            case 3, 4 -> crash(worker, random.oneIn(5) ? random.between(200, 1_500) : random.between(5, 150));
            case 5 -> networkFault();
            case 6 -> transferLeadership(worker);
            default -> startElection(worker);
        }
    }

    private void pause(SimWorker worker) {
        int millis = random.oneIn(5) ? random.between(200, 1_500) : random.between(10, 250);
        worker.process().ifPresent(process -> {
            cluster.trace().add(() -> worker + " is paused for " + millis + " ms");
            process.time().pause(cluster.time().now() + millis);
        });
    }

    private void crash(SimWorker worker, int millis) {
        worker.kill();
        cluster.time().schedule(millis, worker::startIfStopped);
    }

    private void startElection(SimWorker worker) {
        int partition = random.below(cluster.profile().shape().partitions());
        replica(worker, partition).ifPresent(replica -> replica.tryToLead(partition));
    }

    private void forceElections() {
        if (!stopped) {
            int maxIntervalMillis = kind == RunProfile.Kind.FAILOVERS ? 120 : 500;
            cluster.time().schedule(1 + random.below(maxIntervalMillis), this::forceElections);
            SimWorker worker = randomWorker();
            worker.deliver(process -> startElection(worker));
        }
    }

    private void transferLeadership(SimWorker worker) {
        int partition = random.below(cluster.profile().shape().partitions());
        SimWorker to = randomWorker();
        worker.deliver(process -> replica(worker, partition)
                .filter(replica -> replica.activeLeader(partition).isPresent())
                .ifPresent(replica -> replica.transferLeadership(partition, to.number())
                        .onSuccess(yielded -> to.deliver(
                                target -> replica(to, partition).ifPresent(other -> other.tryToLead(partition))))));
    }

    private static Optional<LaneReplicas> replica(SimWorker worker, int partition) {
        return worker.process()
                .filter(process -> !process.time().isPaused())
                .flatMap(process -> process.lane(partition).replicas());
    }

    private void databaseFault(SimWorker worker) {
        int millis = random.oneIn(4) ? random.between(200, 1_500) : random.between(10, 150);
        cluster.trace().add(() -> worker + ": database fault");
        switch (random.below(6)) {
            case 0, 1 ->
                worker.process()
                        .ifPresent(
                                process -> random.pick(process.lanes()).store().breakConnection());
            case 2 ->
                worker.process()
                        .ifPresent(
                                process -> random.pick(process.lanes()).store().failNextCommit());
            case 3 -> worker.database().stall(millis);
            case 4 -> worker.database().restart(millis);
            default -> workerFault(worker);
        }
    }

    /** Starts a second process for a paused worker, or rolls a database back to a backup. */
    private void identityFault(SimWorker worker) {
        switch (random.below(5)) {
            case 0, 1 -> replace(worker);
            case 2 -> backUp(worker);
            case 3 -> restore(worker);
            default -> workerFault(worker);
        }
    }

    private void replace(SimWorker worker) {
        if (worker.isRunning() && !worker.isRetired()) {
            pause(worker);
            cluster.time().schedule(random.below(100), worker::start);
        }
    }

    private void backUp(SimWorker worker) {
        if (worker.isRunning()) {
            worker.backups().add(worker.database().snapshot());
        }
    }

    /** Restores a backup only if {@link RestorePolicy} says that the protocol must survive it. */
    private void restore(SimWorker worker) {
        List<SimDatabase.Snapshot> backups = worker.backups();
        if (worker.isRetired() || backups.isEmpty() || RestorePolicy.isReplacing(cluster)) {
            return;
        }
        SimDatabase.Snapshot backup = random.pick(backups);
        if (!RestorePolicy.isDetectable(cluster, worker, backup.node())) {
            return;
        }
        cluster.trace().add(() -> worker + ": its database is restored from a backup");
        cluster.counters().restored++;
        worker.restore(backup);
        cluster.time().schedule(random.below(100), worker::startIfStopped);
    }

    private void controllerFault() {
        var controller = random.pick(cluster.controllers());
        int millis = random.between(20, 600);
        switch (random.below(4)) {
            case 0 ->
                controller
                        .process()
                        .ifPresent(
                                process -> process.time().pause(cluster.time().now() + millis));
            case 1 -> {
                controller.kill();
                cluster.time().schedule(millis, controller::start);
            }
            case 2 -> networkFault();
            default -> workerFault(randomWorker());
        }
    }

    private void gatewayFault() {
        SimGateway gateway = cluster.pickGateway(random);
        if (random.oneIn(2)) {
            gateway.restart();
        } else {
            gateway.time().pause(cluster.time().now() + random.between(10, 600));
        }
    }

    private void networkFault() {
        int from = randomAddress();
        int to = randomAddress();
        boolean both = random.oneIn(2);
        boolean all = random.oneIn(3);
        for (SimWorker other : cluster.workers()) {
            if (all || other.number() == to) {
                cluster.network().cut(from, other.number());
                if (both) {
                    cluster.network().cut(other.number(), from);
                }
            }
        }
        cluster.network().cut(from, to);
        cluster.time().schedule(random.between(20, 600), cluster.network()::restoreLinks);
    }

    private int randomAddress() {
        int others = cluster.gateways().size() + cluster.controllers().size();
        int draw = random.below(cluster.workers().size() + others);
        if (draw < cluster.workers().size()) {
            return draw;
        }
        int rest = draw - cluster.workers().size();
        return rest < cluster.gateways().size()
                ? cluster.gateways().get(rest).address()
                : cluster.controllers().get(rest - cluster.gateways().size()).address();
    }

    /** Stops one worker long enough for it to be replaced, and then restarts it. */
    private void longOutage() {
        if (absentWorker.isEmpty() && random.chance(0.6)) {
            SimWorker away = randomWorker();
            absentWorker = Optional.of(away);
            crash(away, random.between(600, 4_000));
            cluster.time().schedule(random.between(5_000, 7_000), () -> absentWorker = Optional.empty());
        } else if (random.oneIn(4)) {
            workerFault(randomWorker());
        } else {
            startElection(randomWorker());
        }
    }

    private SimWorker randomWorker() {
        return random.pick(cluster.workers());
    }

    public void stop() {
        stopped = true;
        cluster.heal();
        cluster.workers().forEach(worker -> {
            worker.database().heal();
            worker.process().ifPresent(process -> {
                process.time().resume();
                process.lanes().forEach(lane -> lane.store().breakConnection());
            });
            worker.startIfStopped();
        });
        cluster.controllers().forEach(controller -> {
            controller.process().ifPresent(process -> process.time().resume());
            if (controller.process().isEmpty()) {
                controller.start();
            }
        });
        cluster.gateways().forEach(gateway -> gateway.time().resume());
    }
}
