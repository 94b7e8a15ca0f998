package io.trivet.controller.role;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.planning.Planner;
import io.trivet.membership.ClusterMembership;
import io.trivet.node.ClusterNode;
import io.trivet.node.ControllerRole;
import io.trivet.scheduler.NodeLoop;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Puts together the parts that bootstrap the cluster and maintain its map. */
public final class Controller implements ControllerRole {
    private final ClusterNode node;
    private final ControllerCandidacy candidacy;
    private final ClusterMapManager mapManager;
    private final ClusterBootstrap bootstrap;

    public Controller(ClusterBootstrap.Settings firstMap, Planner.Settings plan, ClusterNode node) {
        this.node = node;
        ClusterMembership membership = node.membership();
        NodeLoop scheduler = membership.loop();
        RandomGenerator random = scheduler.random();
        WorkerDiscovery discovery = new WorkerDiscovery(membership.nodeList());
        this.candidacy = new ControllerCandidacy(node.endpoint(), scheduler, random);
        this.bootstrap = new ClusterBootstrap(
                firstMap, discovery, scheduler::nowMillis, () -> new UUID(random.nextLong(), random.nextLong()));
        this.mapManager = new ClusterMapManager(
                membership.maps(),
                membership.network(),
                membership.network().session(),
                scheduler,
                discovery,
                bootstrap,
                new MapMaintenance(discovery, node.availability(), plan, scheduler::nowMillis),
                candidacy);
    }

    /** Whether the map voters have accepted this controller as their leader. */
    public boolean isLeading() {
        return mapManager.isLeading();
    }

    /** Names the workers for which the bootstrap still waits. */
    public Optional<String> missingVoters() {
        return node.membership().maps().newest().isPresent() ? Optional.empty() : bootstrap.missingVoters();
    }

    @Override
    public void start() {
        mapManager.start(node.membership()::exitAsMisfit, node::onViolation);
    }

    @Override
    public Future<CommandResult> execute(AdminCommand command) {
        return mapManager.execute(command);
    }

    @Override
    public long eligibleForMillis() {
        return candidacy.eligibleForMillis();
    }

    @Override
    public void withdraw() {
        mapManager.stop();
        candidacy.withdraw();
    }
}
