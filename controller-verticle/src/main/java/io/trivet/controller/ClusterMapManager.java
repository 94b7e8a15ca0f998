package io.trivet.controller;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.BallotGenerator;
import io.trivet.core.consensus.leader.ReplicatedClusterMap;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Ballot;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.planning.AdminCommandPlanner;
import io.trivet.core.planning.ClusterHealth;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.ClusterMapDiff;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.NodeInfo;
import io.trivet.server.AdminCommandHandler;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import io.trivet.transport.rpc.ClusterTransport;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cluster map while this controller is the active one: leads its register, founds the cluster if there is
 * none, changes it as upkeep and operators ask, and publishes it. Two keepers at a time can only refuse one another.
 */
final class ClusterMapManager {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMapManager.class);
    private static final long TICK_MILLIS = 250;
    private static final long REPUBLISH_MILLIS = 2_000;

    private final ClusterMapTracker maps;
    private final ClusterTransport transport;
    private final Supplier<Optional<String>> session;
    private final Scheduler timing;
    private final WorkerDiscovery discovery;
    private final ClusterBootstrap founder;
    private final MapMaintenance upkeep;
    private final ActiveControllerCandidacy seat;
    private final BallotGenerator ballots;
    private Optional<ReplicatedClusterMap> register = Optional.empty();
    private long publishedAt;
    private boolean changing;
    private boolean stopped;

    /** @param session of this process, while it is in the cluster */
    ClusterMapManager(
            ClusterMapTracker maps,
            ClusterTransport transport,
            Supplier<Optional<String>> session,
            Scheduler timing,
            WorkerDiscovery discovery,
            ClusterBootstrap founder,
            MapMaintenance upkeep,
            ActiveControllerCandidacy seat) {
        this.maps = maps;
        this.transport = transport;
        this.session = session;
        this.timing = timing;
        this.discovery = discovery;
        this.founder = founder;
        this.upkeep = upkeep;
        this.seat = seat;
        this.ballots = new BallotGenerator(seat.proposerNumber(), Ballot.NONE);
    }

    void start() {
        maps.onNewer(map -> register.ifPresent(current -> current.reconfigure(map.mapVoters())));
        tick();
    }

    void stop() {
        stopped = true;
        register.ifPresent(current -> current.resign("this controller stops"));
    }

    /** Whether this controller leads the map's register. */
    boolean isLeading() {
        return register.filter(current -> current.leader().isLeading()).isPresent();
    }

    private void tick() {
        if (stopped) {
            return;
        }
        timing.schedule(seat.jittered(TICK_MILLIS), this::tick);
        register = register.filter(current -> !current.leader().hasEnded());
        if (!seat.isActive(discovery, session.get())) {
            register.ifPresent(current -> current.resign("another controller is active"));
        } else if (register.isEmpty()) {
            tryToLead();
        } else if (isLeading() && maps.newest().isPresent()) {
            maintain(maps.newest().get());
        }
    }

    // ---------------------------------------------------------------- becoming the keeper

    private void tryToLead() {
        Optional<ClusterMap> known = maps.newest();
        if (known.isPresent()) {
            prepare(known.get().mapVoters(), Optional.empty());
        } else {
            founder.propose().ifPresent(first -> prepare(first.mapVoters(), Optional.of(first)));
        }
    }

    /** @param first proposed if there turns out to be no map */
    private void prepare(PartitionConfig electors, Optional<ClusterMap> first) {
        ReplicatedClusterMap attempt = lead(electors, first);
        attempt.elected()
                .compose(led -> change(attempt, known -> known.isPresent() ? Optional.empty() : first))
                .onFailure(cause -> LOG.debug("does not keep the map yet: {}", cause.getMessage()));
    }

    /** @param proposed the map by which electors are found as long as none is known */
    private ReplicatedClusterMap lead(PartitionConfig electors, Optional<ClusterMap> proposed) {
        ReplicaEnvironment host = seat.newProposerContext(
                new MapVoterClient(seat.desk(), discovery, maps, proposed), new ConsensusListener() {
                    @Override
                    public void onSynced(int partition, Ballot ballot) {
                        upkeep.mapVotersSynced(ballot.epoch());
                    }
                });
        ReplicatedClusterMap attempt = ReplicatedClusterMap.prepare(host, electors, ballots);
        register = Optional.of(attempt);
        return attempt;
    }

    private Future<Optional<ClusterMap>> change(
            ReplicatedClusterMap mapRegister, UnaryOperator<Optional<ClusterMap>> change) {
        return mapRegister.update(change).onSuccess(chosen -> chosen.ifPresent(this::announce));
    }

    private void announce(ClusterMap map) {
        if (map.version() > maps.version()) {
            Optional<ClusterMap> before = maps.newest();
            logChange(before, map);
            maps.offer(map);
            // Who lacks the version before hears of this one by heartbeats, and asks for it.
            before.map(known -> Buffer.buffer(ClusterMapCodec.encodeUpdate(ClusterMapDiff.between(known, map))))
                    .ifPresentOrElse(
                            difference -> transport.publish(EventBusAddresses.MAPS, difference),
                            () -> transport.publish(
                                    EventBusAddresses.MAPS, Buffer.buffer(ClusterMapCodec.encodeUpdate(map))));
            publishedAt = timing.nowMillis();
        }
    }

    private static void logChange(Optional<ClusterMap> before, ClusterMap map) {
        LOG.info(
                "map {} of cluster {}: {}",
                map.version(),
                map.clusterId(),
                before.map(known -> MapChangeLog.describe(known, map))
                        .orElseGet(() -> map.workers().size() + " workers, "
                                + map.partitions().size() + " partitions"));
    }

    // ---------------------------------------------------------------- keeping it

    private void maintain(ClusterMap map) {
        if (isDueToPublish(map)) {
            publish(map);
        }
        if (!changing && upkeep.next(map).isPresent()) {
            changing = true;
            change(register.orElseThrow(), known -> known.flatMap(upkeep::next))
                    .onFailure(cause -> LOG.warn("could not change the map: {}", cause.getMessage()))
                    .onComplete(done -> changing = false);
        }
    }

    private boolean isDueToPublish(ClusterMap map) {
        boolean anyWorkerIsBehind = discovery.workers().stream()
                .anyMatch(worker -> worker.heartbeat().mapVersion() < map.version());
        return anyWorkerIsBehind && timing.nowMillis() - publishedAt > REPUBLISH_MILLIS;
    }

    private void publish(ClusterMap map) {
        publishedAt = timing.nowMillis();
        transport.publish(EventBusAddresses.MAPS, Buffer.buffer(ClusterMapCodec.encodeUpdate(map)));
    }

    // ---------------------------------------------------------------- orders

    /** Never fails: what became of it is in the answer. */
    Future<CommandResult> execute(AdminCommand order) {
        Optional<ClusterMap> known = maps.newest();
        if (order instanceof AdminCommand.Recover recover
                && known.filter(this::lacksVoterQuorum).isPresent()) {
            return recover(recover, known.get());
        }
        if (!isLeading()) {
            return Future.succeededFuture(
                    AdminCommandHandler.notAccepted("This controller does not keep the map at the moment."));
        }
        if (order instanceof AdminCommand.Rebalance) {
            upkeep.markDownWorkersLost();
        }
        return execute(register.orElseThrow(), new CommandAttempt(order), upkeep::clusterHealth);
    }

    /** Whether its electors are too few to change it. */
    private boolean lacksVoterQuorum(ClusterMap map) {
        return !Quorum.of(map.mapVoters()).isReachedBy(upkeep.clusterHealth(map).up());
    }

    /** No quorum of the electors is left: those that survive are asked by the config that they are to get. */
    private Future<CommandResult> recover(AdminCommand.Recover order, ClusterMap known) {
        ClusterHealth situation = upkeep.clusterHealth(known);
        CommandAttempt dryRun = new CommandAttempt(order);
        ClusterMap proposal = dryRun.applyTo(known, situation).orElse(known);
        if (dryRun.isRefused()) {
            return Future.succeededFuture(dryRun.result(known));
        }
        List<NodeInfo> starting = discovery.workersInMapExcept(
                situation.up().union(known.removedWorkers()).union(order.lost()), known);
        if (!starting.isEmpty()) {
            announceLostWorkers(starting, order, known);
            return Future.succeededFuture(
                    AdminCommandHandler.notAccepted("Not all workers that are there can serve yet: wait until they"
                            + " can, or end those that never will."));
        }
        if (lacksVoterQuorum(proposal)) {
            return Future.succeededFuture(
                    AdminCommandHandler.notAccepted(
                            "Too few of those who keep the map are up, also without"
                                    + " those that are given up: start the others, or name them too if they are lost for good."));
        }
        LOG.warn("recovers the map by order: {} of its electors are given up", order.lost());
        register.ifPresent(current -> current.resign("the electors are recovered by order"));
        ReplicatedClusterMap attempt = lead(proposal.mapVoters(), Optional.of(proposal));
        // By the same situation, or other electors might come out of it than those who are asked.
        return attempt.elected()
                .compose(led -> execute(attempt, new CommandAttempt(order), map -> situation))
                .otherwise(cause -> CommandAttempt.unknown("the survivors could not be asked: " + cause.getMessage()));
    }

    /**
     * Before they serve they wait for the word of others, which those that are lost will never give. Who is named is
     * known to be down, or the order would have been refused.
     */
    private void announceLostWorkers(List<NodeInfo> starting, AdminCommand.Recover order, ClusterMap known) {
        List<UUID> lost = order.lost().stream()
                .mapToObj(worker -> known.worker(worker).orElseThrow().identity())
                .toList();
        RpcRequest givenUp = new RpcRequest.DeclareLost(known.clusterId(), lost);
        // Whoever does not hear it is told again when the order is given again.
        starting.forEach(peer -> seat.desk().send(peer.address(EventBusAddresses.MAIN_ENDPOINT), givenUp, TICK_MILLIS));
    }

    /** Survivors may know of an older map than the last one that was chosen, which may have reached this process. */
    private Optional<ClusterMap> newest(Optional<ClusterMap> known) {
        return maps.newest()
                .filter(seen ->
                        known.filter(map -> map.version() >= seen.version()).isEmpty())
                .or(() -> known);
    }

    private Future<CommandResult> execute(
            ReplicatedClusterMap mapRegister, CommandAttempt order, Function<ClusterMap, ClusterHealth> situation) {
        return change(mapRegister, known -> newest(known).flatMap(map -> order.applyTo(map, situation.apply(map))))
                .map(chosen -> chosen.map(order::result)
                        .orElseGet(() -> AdminCommandHandler.notAccepted("There is no map of the cluster yet.")))
                .otherwise(cause -> CommandAttempt.unknown(cause.getMessage()));
    }

    /** One order on its way into the map: it is judged by the map that it will change, and remembers the verdict. */
    static final class CommandAttempt {
        private final AdminCommand order;
        private Optional<AdminCommand.RefusedException> refusal = Optional.empty();

        CommandAttempt(AdminCommand order) {
            this.order = order;
        }

        /** The map with it; nothing when it has no effect or was refused. */
        Optional<ClusterMap> applyTo(ClusterMap map, ClusterHealth situation) {
            try {
                refusal = Optional.empty();
                return Optional.of(AdminCommandPlanner.apply(order, map, situation))
                        .filter(next -> next != map);
            } catch (AdminCommand.RefusedException refused) {
                refusal = Optional.of(refused);
                return Optional.empty();
            }
        }

        boolean isRefused() {
            return refusal.isPresent();
        }

        /** @param resultingMap the map as it is after it */
        CommandResult result(ClusterMap resultingMap) {
            return refusal.map(refused -> new CommandResult(Status.REFUSED, 0, refused.getMessage()))
                    .orElseGet(() -> new CommandResult(Status.DONE, resultingMap.version(), ""));
        }

        static CommandResult unknown(String why) {
            return new CommandResult(Status.UNKNOWN, 0, why);
        }
    }
}
