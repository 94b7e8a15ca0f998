package io.trivet.controller.role;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.leader.ReplicatedClusterMap;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Ballot;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.planning.ClusterHealth;
import io.trivet.core.planning.UpgradePlanner;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.ClusterMapDiff;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.NodeInfo;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes and publishes the cluster map while this controller is active. Changes come from the bootstrap, from {@link
 * MapMaintenance} and from admin commands.
 *
 * <p>The map voters choose every new map by consensus, with this controller as their leader. Two controllers that both
 * consider themselves active can therefore only delay each other.
 */
final class ClusterMapManager {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMapManager.class);
    private static final long TICK_MILLIS = 250;
    private static final long REPUBLISH_MILLIS = 2_000;

    private final ClusterMapTracker maps;
    private final ClusterTransport transport;
    private final String session;
    private final Scheduler scheduler;
    private final WorkerDiscovery discovery;
    private final ClusterBootstrap bootstrap;
    private final MapMaintenance maintenance;
    private final ControllerCandidacy candidacy;
    private final BallotGenerator ballots;
    private final CommandOrder order = new CommandOrder();

    private Optional<ReplicatedClusterMap> replicatedMap = Optional.empty();
    private Consumer<String> exitAsMisfit = reason -> {};
    private Consumer<String> violationHandler = facts -> {};
    private long publishedAt;
    private boolean changing;
    private boolean stopped;

    ClusterMapManager(
            ClusterMapTracker maps,
            ClusterTransport transport,
            String session,
            Scheduler scheduler,
            WorkerDiscovery discovery,
            ClusterBootstrap bootstrap,
            MapMaintenance maintenance,
            ControllerCandidacy candidacy) {
        this.maps = maps;
        this.transport = transport;
        this.session = session;
        this.scheduler = scheduler;
        this.discovery = discovery;
        this.bootstrap = bootstrap;
        this.maintenance = maintenance;
        this.candidacy = candidacy;
        this.ballots = new BallotGenerator(candidacy.proposerNumber(), Ballot.NONE);
    }

    /** @param exit gets the reason if this release does not fit the chosen map */
    void start(Consumer<String> exit, Consumer<String> onViolation) {
        violationHandler = onViolation;
        exitAsMisfit = exit;
        maps.onNewer(map -> replicatedMap.ifPresent(current -> current.reconfigure(map.mapVoters())));
        tick();
    }

    void stop() {
        stopped = true;
        replicatedMap.ifPresent(current -> current.resign("this controller is stopping"));
    }

    /** Whether the map voters have accepted this controller as their leader. */
    boolean isLeading() {
        return leadership().filter(Leadership::isLeading).isPresent();
    }

    Optional<Leadership> leadership() {
        return replicatedMap.map(ReplicatedClusterMap::leadership);
    }

    private void tick() {
        if (stopped) {
            return;
        }
        scheduler.schedule(candidacy.jittered(TICK_MILLIS), this::tick);
        replicatedMap = replicatedMap.filter(current -> !current.leadership().hasEnded());
        if (!candidacy.isActive(discovery, session)) {
            replicatedMap.ifPresent(current -> current.resign("another controller is active"));
        } else if (replicatedMap.isEmpty()) {
            tryToLead();
        } else if (isLeading() && maps.newest().isPresent()) {
            maintain(maps.newest().get());
        }
    }

    private void tryToLead() {
        Optional<ClusterMap> known = maps.newest();
        if (known.isPresent()) {
            prepare(known.get().mapVoters(), Optional.empty());
        } else {
            bootstrap.propose().ifPresent(first -> prepare(first.mapVoters(), Optional.of(first)));
        }
    }

    /**
     * @param first the map to propose if the voters turn out to have none
     */
    private void prepare(PartitionConfig mapVoters, Optional<ClusterMap> first) {
        ReplicatedClusterMap attempt = lead(mapVoters, first);
        attempt.elected()
                .compose(elected -> change(attempt, known -> known.isPresent() ? Optional.empty() : first))
                .onFailure(cause -> LOG.debug("Not yet the leader of the cluster map: {}", cause.getMessage()));
    }

    /**
     * @param proposed identifies the voters as long as no chosen map is known
     */
    private ReplicatedClusterMap lead(PartitionConfig mapVoters, Optional<ClusterMap> proposed) {
        ReplicaEnvironment environment = candidacy.newEnvironment(
                new MapVoterClient(candidacy.endpoint(), discovery, maps, proposed), new ConsensusListener() {
                    @Override
                    public void onSynced(int partition, Ballot ballot) {
                        maintenance.mapVotersSynced(ballot.epoch());
                    }

                    @Override
                    public void onViolation(String facts) {
                        violationHandler.accept(facts);
                    }
                });
        ReplicatedClusterMap attempt = ReplicatedClusterMap.prepare(environment, mapVoters, ballots, maps.release());
        replicatedMap = Optional.of(attempt);
        return attempt;
    }

    private Future<Optional<ClusterMap>> change(
            ReplicatedClusterMap replicatedMap, UnaryOperator<Optional<ClusterMap>> change) {
        return replicatedMap
                .update(change)
                .onSuccess(chosen -> chosen.ifPresent(this::announce))
                .onFailure(cause -> {
                    if (cause instanceof ClusterMapCodec.LaterVersionException) {
                        exitAsMisfit.accept(cause.getMessage());
                    }
                });
    }

    private void announce(ClusterMap map) {
        if (map.version() > maps.version()) {
            Optional<ClusterMap> before = maps.newest();
            logChange(before, map);
            maps.offer(map);
            // A node that lacks the previous version cannot apply the diff. It fetches the map after the next
            // heartbeat.
            publish(before.map(known -> ClusterMapCodec.encodeUpdate(ClusterMapDiff.between(known, map)))
                    .orElseGet(() -> ClusterMapCodec.encodeUpdate(map)));
        }
    }

    private static void logChange(Optional<ClusterMap> before, ClusterMap map) {
        LOG.info(
                "Map version {} of cluster {}: {}",
                map.version(),
                map.clusterId(),
                before.map(known -> MapChangeLog.describe(known, map))
                        .orElseGet(() -> map.workers().size() + " workers, "
                                + map.partitions().size() + " partitions"));
    }

    private void maintain(ClusterMap map) {
        if (isDueToPublish(map)) {
            publish(ClusterMapCodec.encodeUpdate(map));
        }
        if (!changing && maintenance.next(map).isPresent()) {
            changing = true;
            change(replicatedMap.orElseThrow(), known -> known.flatMap(this::nextMaintained))
                    .onFailure(cause ->
                            LOG.warn("An update of the cluster map failed and will be retried: {}", cause.getMessage()))
                    .onComplete(done -> changing = false);
        }
    }

    private Optional<ClusterMap> nextMaintained(ClusterMap map) {
        return maintenance.next(map).map(next -> order.noteMaintenance(map, next));
    }

    private boolean isDueToPublish(ClusterMap map) {
        boolean anyWorkerIsBehind = discovery.workers().stream()
                .anyMatch(worker -> worker.heartbeat().mapVersion() < map.version());
        return anyWorkerIsBehind && scheduler.nowMillis() - publishedAt > REPUBLISH_MILLIS;
    }

    private void publish(byte[] update) {
        publishedAt = scheduler.nowMillis();
        transport.publish(EventBusAddresses.MAPS, Buffer.buffer(update));
    }

    /** The future never fails. The result describes any failure. */
    Future<CommandResult> execute(AdminCommand command) {
        Optional<ClusterMap> known = maps.newest();
        if (command instanceof AdminCommand.Recover recover
                && known.filter(this::lacksVoterQuorum).isPresent()) {
            return recover(recover, known.get());
        }
        if (!isLeading()) {
            return Future.succeededFuture(
                    CommandResult.notStarted("This controller is not active or cannot reach the map voters."));
        }
        if (command instanceof AdminCommand.Rebalance) {
            maintenance.markDownWorkersLost();
        }
        return execute(replicatedMap.orElseThrow(), new CommandAttempt(command), maintenance::clusterHealth);
    }

    private boolean lacksVoterQuorum(ClusterMap map) {
        return !Quorum.of(map.mapVoters())
                .isReachedBy(maintenance.clusterHealth(map).up());
    }

    /**
     * Recovers the map after its voters have lost their quorum. The new voters that the command selects choose the next
     * map on their own.
     */
    private Future<CommandResult> recover(AdminCommand.Recover command, ClusterMap known) {
        ClusterHealth health = maintenance.clusterHealth(known);
        CommandAttempt dryRun = new CommandAttempt(command);
        ClusterMap proposal = dryRun.applyTo(known, health).orElse(known);
        if (dryRun.isRefused()) {
            return Future.succeededFuture(dryRun.result(known));
        }
        List<NodeInfo> starting = discovery.workersInMapExcept(
                health.up().union(known.removedWorkers()).union(command.lost()), known);
        if (!starting.isEmpty()) {
            announceLostWorkers(starting, command, known);
            return Future.succeededFuture(CommandResult.notStarted(
                    "Cannot recover while some running workers do not serve. Wait for them, or stop those that"
                            + " cannot finish starting."));
        }
        if (lacksVoterQuorum(proposal)) {
            return Future.succeededFuture(CommandResult.notStarted(
                    "Cannot recover: too few of the remaining map voters are up. Either start the others, or"
                            + " declare them lost too if their data is gone for good."));
        }
        LOG.warn(
                "Recovering the cluster map without a quorum: an operator has declared workers {} lost",
                command.lost());
        replicatedMap.ifPresent(current -> current.resign("a recovery replaces the map voters"));
        ReplicatedClusterMap attempt = lead(proposal.mapVoters(), Optional.of(proposal));
        // Reuse the same health data. Newer data could select other voters than those that are being asked.
        return attempt.elected()
                .compose(elected -> execute(attempt, new CommandAttempt(command), map -> health))
                .otherwise(cause -> CommandAttempt.unknown(
                        "the remaining map voters did not elect this controller: " + cause.getMessage()));
    }

    /**
     * Unblocks starting workers, whose lineage check would wait for the lost workers forever. The lost workers are
     * known to be down. Otherwise the command would have been refused.
     */
    private void announceLostWorkers(List<NodeInfo> starting, AdminCommand.Recover command, ClusterMap known) {
        List<UUID> lost = command.lost().stream()
                .mapToObj(worker -> known.worker(worker).orElseThrow().identity())
                .toList();
        RpcRequest<?> declareLost = new RpcRequest.DeclareLost(known.clusterId(), lost);
        // A dropped message is sent again when the command is retried.
        starting.forEach(node ->
                candidacy.endpoint().send(node.address(EventBusAddresses.MAIN_ENDPOINT), declareLost, TICK_MILLIS));
    }

    /**
     * After a recovery, the surviving voters may hold an older map than this controller has seen. Uses the newer map.
     */
    private Optional<ClusterMap> newest(Optional<ClusterMap> known) {
        long knownVersion = known.map(ClusterMap::version).orElse(0L);
        return maps.version() > knownVersion ? maps.newest() : known;
    }

    private Future<CommandResult> execute(
            ReplicatedClusterMap replicatedMap, CommandAttempt command, Function<ClusterMap, ClusterHealth> health) {
        return change(replicatedMap, known -> newest(known).flatMap(map -> command.applyTo(map, health.apply(map))))
                .map(chosen -> chosen.map(command::result)
                        .orElseGet(() -> CommandResult.notStarted(
                                UnavailableException.noClusterMap().getMessage())))
                .otherwise(cause -> CommandAttempt.unknown(cause.getMessage()));
    }

    /** Applies an admin command to the map that it will replace, and remembers whether the command was refused. */
    private final class CommandAttempt {
        private final AdminCommand command;
        private Optional<CommandResult> refusal = Optional.empty();

        CommandAttempt(AdminCommand command) {
            this.command = command;
        }

        /** Returns the changed map, or nothing if the command is refused or has no effect. */
        Optional<ClusterMap> applyTo(ClusterMap map, ClusterHealth health) {
            try {
                refusal = Optional.empty();
                ClusterMap next = command instanceof AdminCommand.FinalizeUpgrade
                        ? new UpgradePlanner(map, discovery.releases()).finalizeUpgrade()
                        : order.apply(command, map, health);
                return next == map ? Optional.empty() : Optional.of(next);
            } catch (AdminCommand.RefusedException refused) {
                refusal = Optional.of(new CommandResult(Status.REFUSED, 0, refused.getMessage()));
            } catch (AdminCommand.OutdatedException outdated) {
                refusal = Optional.of(new CommandResult(Status.OUTDATED, outdated.mapVersion(), outdated.getMessage()));
            }
            return Optional.empty();
        }

        boolean isRefused() {
            return refusal.isPresent();
        }

        CommandResult result(ClusterMap resultingMap) {
            return refusal.orElseGet(() -> new CommandResult(Status.DONE, resultingMap.version(), ""));
        }

        static CommandResult unknown(String reason) {
            return new CommandResult(Status.UNKNOWN, 0, reason);
        }
    }
}
