package io.trivet.simulation.node;

import io.trivet.controller.ControllerSettings;
import io.trivet.controller.role.Controller;
import io.trivet.controller.role.SeparateController;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.topology.DiskLevel;
import io.trivet.fixture.SimScheduler;
import io.trivet.http.backend.AdminClient;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.membership.VirtualLoop;
import io.trivet.node.ClusterNode;
import io.trivet.node.RpcAdminClient;
import io.trivet.node.RpcLeaderClient;
import io.trivet.scheduler.NodeLoop;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.worker.WorkerSettings;
import io.trivet.worker.role.Worker;
import io.trivet.worker.role.WorkerExit;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One run of a real node. It has all parts of production, except for HTTP, Hazelcast and SQL. */
final class SimNodeProcess {
    private static final long COMMAND_TIMEOUT_MILLIS = 5_000;

    private final SimScheduler time;
    private final SimBus.Port port;
    private final ClusterNode node;
    private final Supplier<Future<Void>> leave;
    private final Consumer<DiskLevel> onDiskLevel;
    private final Gateway gateway;
    private final RpcLeaderClient leaders;
    private final SimWatchHub watches;
    private final Optional<SimWorkerMachine> storage;
    private final Optional<Controller> controller;

    SimNodeProcess(NodeCluster cluster, SimNode machine, SeededRandom random) {
        this.time = new SimScheduler(cluster.time(), random.below(1_000_000), machine.clock());
        this.port = cluster.bus().new Port(machine.index(), machine.toString(), time);
        NodeLoop main = new VirtualLoop(time, random.generator());
        ProcessExit exit = (code, reason) -> machine.onExit(this, code, reason);
        ClusterMembership membership = new ClusterMembership(machine.toString(), machine.release(), main, port, exit);
        ControllerSettings settings = ControllerSettings.read(machine.configuration());
        this.storage = machine.database().map(database -> new SimWorkerMachine(cluster, machine, time, membership));
        if (storage.isPresent()) {
            Worker.Settings role = cluster.settings()
                    .ofWorker(WorkerSettings.read(machine.configuration()).role());
            Worker worker = new Worker(role, membership, storage.get(), new WorkerExit(exit));
            this.node = worker.node();
            this.leave = worker::leave;
            this.onDiskLevel = worker::onDiskLevel;
            main.execute(() -> storage.get().start(worker));
        } else {
            SeparateController role = new SeparateController(
                    cluster.settings().ofNode(settings.server().ofNode(ClusterNode.NO_LANES)), membership);
            this.node = role.node();
            this.leave = role::leave;
            this.onDiskLevel = level -> {};
            main.execute(role::start);
        }
        boolean controls = storage.isEmpty() || cluster.profile().shape().controllers() == 0;
        this.controller =
                controls ? Optional.of(new Controller(settings.bootstrap(), settings.plan(), node)) : Optional.empty();
        controller.ifPresent(node::host);
        if (!cluster.profile().hasRealControllers()) {
            controller.ifPresent(Controller::withdraw);
        }
        this.gateway = node.openGateway(main, node.endpoint());
        this.leaders =
                new RpcLeaderClient(node.endpoint(), node.view(), membership.directory(), new LeaderSearch(gateway));
        this.watches = new SimWatchHub(leaders, main, cluster.invariants());
        membership.maps().onNewer(map -> cluster.onMap(machine, map));
        membership.maps().onNewer(map -> {
            if (map.clusterVersion() > membership.maps().release().highest()) {
                cluster.invariants()
                        .report("rule cluster-version-never-falls: " + machine
                                + " uses a map that its release does not support");
            }
        });
    }

    void kill() {
        time.kill();
        port.close();
        breakConnections();
    }

    void fillDisk(DiskLevel level, int millis) {
        time.deliver(() -> onDiskLevel.accept(level));
        time.schedule(millis, () -> onDiskLevel.accept(DiskLevel.OK));
    }

    void breakConnections() {
        storage.ifPresent(SimWorkerMachine::breakConnections);
    }

    void failNextCommit() {
        storage.ifPresent(SimWorkerMachine::failNextCommit);
    }

    /** Makes this worker start an election, even if the partition has a leader. */
    void lead(int partition) {
        time.deliver(() -> callLane(partition, new RpcRequest.TakeLeadership(partition)));
    }

    /** Does nothing unless this worker leads the partition. */
    void handOver(int partition, SimNode successor) {
        successor
                .number()
                .ifPresent(number ->
                        time.deliver(() -> callLane(partition, new RpcRequest.TransferLeadership(partition, number))
                                .onSuccess(resigned -> successor.process().lead(partition))));
    }

    private Future<?> callLane(int partition, RpcRequest<?> request) {
        if (storage.isEmpty()) {
            return Future.failedFuture("a controller has no lanes");
        }
        String lane = EventBusAddresses.laneEndpoint(EventBusAddresses.laneOf(partition, node.lanes()));
        return node.endpoint().send(EventBusAddresses.local(lane), request, COMMAND_TIMEOUT_MILLIS);
    }

    /** Runs the task unless the node refuses to leave. */
    void leave(Runnable then) {
        time.deliver(() -> leave.get().onSuccess(left -> then.run()));
    }

    /** Stops the lanes as a signal does, without asking whether a quorum needs them. */
    void stopLanes(Runnable then) {
        time.deliver(() ->
                storage.ifPresentOrElse(machine -> machine.stopLanes().onComplete(done -> then.run()), then));
    }

    /** The command may fail or be refused, as an operator's command may. */
    void send(AdminCommand command) {
        send(command, COMMAND_TIMEOUT_MILLIS);
    }

    void send(AdminCommand command, long timeoutMillis) {
        AdminClient admin =
                new RpcAdminClient(node.endpoint(), node.membership().nodeList(), time, leave, () -> false);
        time.deliver(() -> admin.execute(command, timeoutMillis));
    }

    RpcLeaderClient leaders() {
        return leaders;
    }

    SimWatchHub watches() {
        return watches;
    }

    boolean isReady() {
        return time.isAlive() && node.membership().notReadyReason().isEmpty();
    }

    boolean hasMap() {
        return node.membership().maps().newest().isPresent();
    }

    boolean leadsTheMap() {
        return controller.filter(Controller::isLeading).isPresent();
    }

    SimScheduler time() {
        return time;
    }

    ClusterNode node() {
        return node;
    }

    Gateway gateway() {
        return gateway;
    }
}
