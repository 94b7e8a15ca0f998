package io.trivet.http;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Node;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.backend.NodeStatus.Stats;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A fake cluster of controller c1 and workers w1 to w4, numbered from 0. Partition p is on workers p, p + 1 and p + 2,
 * modulo 4.
 */
final class FakeAdminCluster implements ClusterInfo, AdminClient {
    static final int PARTITIONS = 8;
    static final ClusterMap MAP = firstMap();

    volatile Optional<ClusterMap> map = Optional.of(MAP);
    volatile NodeStatus self = worker(0);
    volatile RebalanceProgress progress = RebalanceProgress.DONE;
    volatile Set<Integer> down = Set.of(3);
    volatile Set<Integer> withoutDatabase = Set.of();
    /** Adds a second worker named w4, which has number 4 and is also down. */
    volatile boolean duplicateName;

    volatile Future<Long> response = Future.succeededFuture(2L);
    volatile Future<Void> leaveResult = Future.succeededFuture();
    volatile boolean leaving;
    final List<AdminCommand> commands = new CopyOnWriteArrayList<>();

    private static ClusterMap firstMap() {
        List<WorkerInfo> workers = IntStream.range(0, 4)
                .mapToObj(i -> new WorkerInfo(
                        i,
                        new UUID(7, i),
                        "w" + (i + 1),
                        1,
                        0,
                        WorkerInfo.State.ACTIVE,
                        "127.0.0.1:" + (5702 + i),
                        "z"))
                .toList();
        List<ClusterMap.Assignment> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(p -> new ClusterMap.Assignment(
                        PartitionConfig.of(0, WorkerSet.of(p % 4, (p + 1) % 4, (p + 2) % 4)), p % 4))
                .toList();
        PartitionConfig mapVoters = PartitionConfig.of(0, WorkerSet.of(0, 1, 2));
        return ClusterMap.initial(new UUID(1, 2), 3, workers, partitions, mapVoters);
    }

    static NodeStatus worker(int number) {
        return worker(number, number == 3, false);
    }

    private static NodeStatus worker(int number, boolean isDown, boolean lacksDatabase) {
        Node node = new Node(
                "w" + (number + 1), OptionalInt.of(number), "http://127.0.0.1:" + (8001 + number), "z", Release.OWN);
        NodeHealth health = isDown ? NodeHealth.DOWN : NodeHealth.UP;
        Stats stats =
                new Stats(isDown || lacksDatabase ? "PostgreSQL is away" : "ok", 900, 10 + number, 512, 1, 2, 2, 0);
        return new NodeStatus(node, Role.WORKER, health, isDown ? 9_000 : 40, stats);
    }

    private static NodeStatus duplicateName() {
        Node node = new Node("w4", OptionalInt.of(4), "http://127.0.0.1:8005", "z", Release.OWN);
        return new NodeStatus(node, Role.WORKER, NodeHealth.DOWN, 9_000, Stats.UNKNOWN);
    }

    static NodeStatus controller() {
        Node node = new Node("c1", OptionalInt.empty(), "http://127.0.0.1:8000", "z", Release.OWN);
        return new NodeStatus(node, Role.CONTROLLER, NodeHealth.UP, 0, Stats.UNKNOWN);
    }

    @Override
    public Optional<ClusterMap> map() {
        return map;
    }

    @Override
    public NodeStatus self() {
        return self;
    }

    @Override
    public List<NodeStatus> nodes() {
        return Stream.concat(
                        duplicateName ? Stream.of(controller(), duplicateName()) : Stream.of(controller()),
                        IntStream.range(0, 4)
                                .mapToObj(number ->
                                        worker(number, down.contains(number), withoutDatabase.contains(number))))
                .toList();
    }

    @Override
    public Optional<String> activeController() {
        return Optional.of("c1");
    }

    @Override
    public PartitionHealth partitionHealth(ClusterMap current) {
        return new PartitionHealth(current, WorkerSet.copyOf(down), WorkerSet.empty());
    }

    @Override
    public RebalanceProgress progress(PartitionHealth partitions) {
        return progress;
    }

    @Override
    public Future<Void> leave() {
        leaving = !leaveResult.failed();
        return leaveResult;
    }

    @Override
    public boolean isLeaving() {
        return leaving;
    }

    @Override
    public Future<Long> execute(AdminCommand command, long timeoutMillis) {
        commands.add(command);
        return response;
    }

    @Override
    public OptionalInt leader(int partition) {
        return partition % 4 == 3 ? OptionalInt.empty() : OptionalInt.of(partition % 4);
    }
}
