package io.trivet.membership;

import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.Impairments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** Maps, heartbeats and rows for tests. */
public final class MembershipSamples {
    public static final UUID CLUSTER = new UUID(1, 2);

    private MembershipSamples() {}

    public static UUID identity(int worker) {
        return new UUID(7, worker);
    }

    public static DatabaseLineage lineage(int worker, long incarnation, long commitCount) {
        return new DatabaseLineage(identity(worker), incarnation, 100 * worker + incarnation, commitCount);
    }

    /** Workers 0, 1 and 2 hold every partition. The preferred leader of partition p is p modulo 3. */
    public static void markSlow(NodeList nodes, int worker) {
        nodes.setSlowWorkers(WorkerSet.empty(), WorkerSet.of(worker));
    }

    public static ClusterMap map(int partitions) {
        return map(CLUSTER, partitions);
    }

    public static ClusterMap map(UUID cluster, int partitions) {
        PartitionConfig all = PartitionConfig.of(0, WorkerSet.of(0, 1, 2));
        List<WorkerInfo> workers =
                IntStream.range(0, 3).mapToObj(MembershipSamples::worker).toList();
        List<ClusterMap.Assignment> assignments = IntStream.range(0, partitions)
                .mapToObj(partition -> new ClusterMap.Assignment(all, partition % 3))
                .toList();
        return ClusterMap.initial(cluster, 3, workers, assignments, all);
    }

    public static WorkerInfo worker(int number) {
        return new WorkerInfo(
                number, identity(number), "w" + number, 1, 0, WorkerInfo.State.ACTIVE, "http://w" + number, "z");
    }

    public static Heartbeat.Node node(Role role, String name, String session, OptionalInt number, int lanes) {
        return new Heartbeat.Node(role, name, session, number, lanes, "http://" + name, "z", Release.OWN);
    }

    /** The heartbeat of the controller c1, which is apart from the workers' zone. */
    public static Heartbeat controllerInOtherZone(InMemoryNode sender) {
        Heartbeat.Node node = new Heartbeat.Node(
                Role.CONTROLLER, "c1", sender.session(), OptionalInt.empty(), 0, "", "other", Release.OWN);
        return new Heartbeat(node, Optional.empty(), Optional.empty(), 0, PartitionReport.NONE, StoreReport.NONE, 0, 0);
    }

    /** The heartbeat of a worker that is in the map and serves. */
    public static Heartbeat worker(
            InMemoryNode sender, int number, int lanes, long mapVersion, Map<Integer, Ballot> leads) {
        return new Heartbeat(
                node(Role.WORKER, "w" + number, sender.session(), OptionalInt.of(number), lanes),
                mapVersion > 0 ? Optional.of(new Heartbeat.Cluster(CLUSTER, 1)) : Optional.empty(),
                Optional.of(lineage(number, 1, 0)),
                mapVersion,
                new PartitionReport(leads, Map.of(), 0, 0, Impairments.NONE, WorkerSet.empty(), WorkerSet.empty()),
                StoreReport.NONE,
                0,
                0);
    }

    /** The heartbeat of a worker that has no number yet. */
    public static Heartbeat newWorker(InMemoryNode sender, int number, Optional<UUID> cluster) {
        return new Heartbeat(
                node(Role.WORKER, "w" + number, sender.session(), OptionalInt.empty(), 1),
                cluster.map(id -> new Heartbeat.Cluster(id, 1)),
                Optional.of(lineage(number, 1, 0)),
                cluster.isPresent() ? 1 : 0,
                PartitionReport.NONE,
                StoreReport.NONE,
                0,
                0);
    }

    public static Heartbeat withStorage(Heartbeat heartbeat, Heartbeat.Status status, DiskLevel disk) {
        Impairments impairments = new Impairments(false, false, Set.of(), disk, DamageReport.NONE);
        return new Heartbeat(
                heartbeat.node(),
                heartbeat.cluster(),
                heartbeat.lineage(),
                heartbeat.mapVersion(),
                new PartitionReport(Map.of(), Map.of(), 0, 0, impairments, WorkerSet.empty(), WorkerSet.empty()),
                new StoreReport(status, "", 0, 0, 0),
                0,
                0);
    }

    public static Heartbeat controller(InMemoryNode sender, String name, long eligibleForMillis) {
        return new Heartbeat(
                node(Role.CONTROLLER, name, sender.session(), OptionalInt.empty(), 0),
                Optional.empty(),
                Optional.empty(),
                0,
                PartitionReport.NONE,
                StoreReport.NONE,
                eligibleForMillis,
                0);
    }

    public static RowStamp stamp(long step) {
        return new RowStamp(Ballot.of(1, 1, 1), step);
    }

    public static Row row(long step, String value) {
        KeyState.Content content = new KeyState.Content.Value(Bytes.utf8(value), "text/plain");
        return new Row(
                stamp(step),
                new KeyState(
                        content,
                        stamp(step),
                        1,
                        KeyState.NEVER,
                        1_700_000_000_000L,
                        KeyClock.NONE,
                        RecentOperations.NONE));
    }
}
