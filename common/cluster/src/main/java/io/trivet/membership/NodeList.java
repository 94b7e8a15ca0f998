package io.trivet.membership;

import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.RoundTrips;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.Heartbeat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Tracks the nodes of the cluster from their heartbeats, which reveal a failure seconds before Hazelcast does. One
 * event loop updates the list, and any thread may read it.
 */
public final class NodeList implements WorkerHealth {
    /** Bounds the memory of the list. Further nodes are ignored. */
    private static final int MAX_NODES = 1_000;

    /** How long a silent node stays in the list if it is not a worker of the cluster map. */
    private static final long FORGET_AFTER_MILLIS = 600_000;

    private static final long EXPIRY_CHECK_MILLIS = 1_000;

    private final LongSupplier clock;
    private final long silentAfterMillis;
    private final Consumer<NodeInfo> onNodeLeft;
    private final Map<String, NodeInfo> bySession = new TreeMap<>();
    private volatile Snapshot snapshot = new Snapshot(List.of());
    private volatile RoundTrips roundTrips = RoundTrips.NONE;
    private volatile WorkerSet foundSlow = WorkerSet.empty();
    private volatile WorkerSet slow = WorkerSet.empty();
    private volatile WorkerSet foundBehind = WorkerSet.empty();
    private long nextExpiryCheck = Long.MIN_VALUE;

    /**
     * @param clock a monotonic, thread-safe clock in milliseconds
     * @param silentAfterMillis a node without a heartbeat for this long is silent; all other nodes are live
     * @param onNodeLeft gets each node whose session has ended, so that requests to it will not be answered
     */
    public NodeList(LongSupplier clock, long silentAfterMillis, Consumer<NodeInfo> onNodeLeft) {
        this.clock = clock;
        this.silentAfterMillis = silentAfterMillis;
        this.onNodeLeft = onNodeLeft;
    }

    // ---------------------------------------------------------------- queries, on any thread

    public Snapshot snapshot() {
        return snapshot;
    }

    @Override
    public RoundTrips roundTrips() {
        return roundTrips;
    }

    public List<NodeInfo> liveNodes() {
        return snapshot.nodes().stream().filter(node -> !isSilent(node)).toList();
    }

    public Optional<NodeInfo> liveWorker(int worker) {
        return snapshot.worker(worker).filter(node -> !isSilent(node));
    }

    /** Every write asks this, so the usual case does not read the clock. */
    @Override
    public DiskLevel disk(int worker) {
        DiskLevel reported =
                snapshot.worker(worker).map(node -> node.impairments().disk()).orElse(DiskLevel.OK);
        return reported == DiskLevel.OK || liveWorker(worker).isPresent() ? reported : DiskLevel.OK;
    }

    public WorkerSet exhaustedWorkers(ClusterMap map) {
        IntStream workers = map.workers().stream().mapToInt(WorkerInfo::number);
        return WorkerSet.of(
                workers.filter(worker -> disk(worker) == DiskLevel.EXHAUSTED).toArray());
    }

    @Override
    public boolean hasDatabase(int worker) {
        return liveWorker(worker)
                .filter(node -> node.heartbeat().store().status().isUsable())
                .isPresent();
    }

    @Override
    public boolean hasDamage(int worker) {
        return liveWorker(worker)
                .filter(node -> !node.impairments().damagedPartitions().isEmpty())
                .isPresent();
    }

    /** Whether the worker is live and reports a healthy database. */
    public boolean canLead(int worker) {
        return liveWorker(worker)
                .filter(node -> node.heartbeat().store().status() == Heartbeat.Status.HEALTHY)
                .isPresent();
    }

    /** Whether another live worker reports a healthy database and a right clock. */
    public boolean hasSoundWorkerBesides(String name) {
        return liveNodes().stream()
                .filter(node -> !node.name().equals(name) && !node.impairments().wrongClock())
                .anyMatch(node -> node.heartbeat().node().number().stream().anyMatch(this::canLead));
    }

    /** Whether the worker's last heartbeat announced its shutdown. */
    public boolean isLeaving(int worker) {
        return snapshot.worker(worker)
                .filter(node -> node.heartbeat().store().status() == Heartbeat.Status.LEAVING)
                .isPresent();
    }

    /** A worker is awaited until it starts again or is removed, and any other node until it expires. */
    boolean mayReturn(String session, Optional<ClusterMap> map) {
        IntPredicate isMember = number -> map.flatMap(known -> known.worker(number))
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .isPresent();
        return snapshot.bySession(session)
                .filter(node -> node.heartbeat().node().number().stream().allMatch(isMember))
                .isPresent();
    }

    /** Whether most other workers find this worker much slower than the rest. */
    @Override
    public boolean isSlow(int worker) {
        return slow.contains(worker);
    }

    /** One leader's report is enough. An exhausted disk gets no repairs, so nobody should wait for it. */
    @Override
    public boolean isCatchingUp(int worker) {
        boolean isBehind = foundBehind.contains(worker)
                || liveNodes().stream()
                        .anyMatch(node ->
                                node.heartbeat().partitions().foundBehind().contains(worker));
        return isBehind && hasDatabase(worker) && disk(worker) != DiskLevel.EXHAUSTED;
    }

    /** Returns the workers that this node finds slow, for its heartbeat. */
    public WorkerSet foundSlow() {
        return foundSlow;
    }

    public boolean isSilent(NodeInfo node) {
        return heartbeatAgeMillis(node) > silentAfterMillis;
    }

    public long heartbeatAgeMillis(NodeInfo node) {
        return clock.getAsLong() - node.lastSeenMillis();
    }

    // ---------------------------------------------------------------- updates, on one event loop

    void setSlowWorkers(WorkerSet byThisNode, WorkerSet byMajority) {
        foundSlow = byThisNode;
        slow = byMajority;
    }

    public void setFoundBehind(WorkerSet byThisNode) {
        foundBehind = byThisNode;
    }

    void setRoundTrips(RoundTrips measured) {
        roundTrips = measured;
    }

    /** Every node hears every other node, so an ordinary heartbeat must not make this node sort all of them. */
    public void onHeartbeat(Heartbeat heartbeat) {
        String session = heartbeat.node().session();
        Optional<NodeInfo> known = Optional.ofNullable(bySession.get(session));
        long now = clock.getAsLong();
        if (now < nextExpiryCheck
                && known.isPresent()
                && keepsItsPlace(known.get().heartbeat(), heartbeat)) {
            NodeInfo updated = known.get().withHeartbeat(heartbeat, now);
            bySession.put(session, updated);
            snapshot = snapshot.with(updated);
        } else {
            nextExpiryCheck = now + EXPIRY_CHECK_MILLIS;
            dropOthers(session, node -> isExpired(node) || hasRestarted(node));
            if (known.isEmpty()) {
                add(session, new NodeInfo(heartbeat, now, now));
            } else {
                bySession.put(session, known.get().withHeartbeat(heartbeat, now));
            }
            snapshot = new Snapshot(bySession.values());
        }
    }

    /** Whether both agree in everything by which a {@link Snapshot} sorts and finds nodes. */
    private static boolean keepsItsPlace(Heartbeat before, Heartbeat after) {
        return before.node().equals(after.node()) && incarnation(before) == incarnation(after);
    }

    private static long incarnation(Heartbeat heartbeat) {
        return heartbeat.lineage().map(DatabaseLineage::incarnation).orElse(0L);
    }

    /** Marks a node as silent at once. Its next heartbeat, if any, makes it live again. */
    public void markExited(String session) {
        snapshot.bySession(session).filter(node -> !isSilent(node)).ifPresent(node -> {
            NodeInfo silent = node.withLastSeen(clock.getAsLong() - silentAfterMillis - 1);
            bySession.put(session, silent);
            snapshot = new Snapshot(bySession.values());
            onNodeLeft.accept(silent);
        });
    }

    private void add(String session, NodeInfo node) {
        dropOthers(session, former -> isSupersededBy(former, node));
        if (bySession.size() < MAX_NODES) {
            bySession.put(session, node);
        }
    }

    /** Removes the matching nodes, except for the given session. */
    private void dropOthers(String session, Predicate<NodeInfo> filter) {
        // Collect values, not entries: a TreeMap may reuse a removed entry for its successor.
        List<NodeInfo> dropped = bySession.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(session))
                .map(Map.Entry::getValue)
                .filter(filter)
                .toList();
        for (NodeInfo node : dropped) {
            bySession.remove(node.session());
            onNodeLeft.accept(node);
        }
    }

    /** Workers of the cluster map never expire, because {@link #isLeaving} needs their last heartbeat. */
    private boolean isExpired(NodeInfo node) {
        return heartbeatAgeMillis(node) > FORGET_AFTER_MILLIS
                && node.heartbeat().node().number().isEmpty();
    }

    /** After a freeze, this node can read the last heartbeats of a process later than those of its successor. */
    private boolean hasRestarted(NodeInfo node) {
        return isSilent(node) && liveNodes().stream().anyMatch(live -> isEarlierStart(node, live));
    }

    /** A newcomer replaces an earlier start of the same database, and a silent node with the same name. */
    private boolean isSupersededBy(NodeInfo node, NodeInfo newcomer) {
        boolean sameName = node.name().equals(newcomer.name()) && node.role() == newcomer.role();
        return isEarlierStart(node, newcomer) || sameName && isSilent(node);
    }

    private static boolean isEarlierStart(NodeInfo node, NodeInfo newcomer) {
        Optional<DatabaseLineage> before = node.heartbeat().lineage();
        Optional<DatabaseLineage> after = newcomer.heartbeat().lineage();
        return before.isPresent()
                && after.isPresent()
                && before.get().identity().equals(after.get().identity())
                && before.get().incarnation() < after.get().incarnation();
    }

    /** An immutable view of all known nodes, including silent ones. */
    public static final class Snapshot {
        private static final Comparator<NodeInfo> ORDER = Comparator.comparing(NodeInfo::role)
                .thenComparing(NodeInfo::name)
                .thenComparing(NodeInfo::session);

        /** If two nodes claim the same worker number, the one with the later database start wins. */
        private static final Comparator<NodeInfo> BY_START = Comparator.comparing(
                        (NodeInfo node) -> incarnation(node.heartbeat()))
                .thenComparing(NodeInfo::firstSeenMillis);

        private final List<NodeInfo> nodes;
        private final Map<Integer, Integer> indexByNumber;
        private final Map<String, Integer> indexBySession;

        Snapshot(Collection<NodeInfo> unsorted) {
            this(unsorted.stream().sorted(ORDER).toList(), new HashMap<>(), new HashMap<>());
            for (int i = 0; i < nodes.size(); i++) {
                int index = i;
                indexBySession.put(nodes.get(i).session(), index);
                nodes.get(i)
                        .heartbeat()
                        .node()
                        .number()
                        .ifPresent(number -> indexByNumber.merge(number, index, this::laterStart));
            }
        }

        private Snapshot(
                List<NodeInfo> nodes, Map<Integer, Integer> indexByNumber, Map<String, Integer> indexBySession) {
            this.nodes = nodes;
            this.indexByNumber = indexByNumber;
            this.indexBySession = indexBySession;
        }

        private int laterStart(int first, int second) {
            return BY_START.compare(nodes.get(first), nodes.get(second)) >= 0 ? first : second;
        }

        /** Replaces a node that keeps its place. */
        private Snapshot with(NodeInfo updated) {
            List<NodeInfo> copy = new ArrayList<>(nodes);
            copy.set(indexBySession.get(updated.session()), updated);
            return new Snapshot(Collections.unmodifiableList(copy), indexByNumber, indexBySession);
        }

        /** All nodes including this one, sorted by role and name. */
        public List<NodeInfo> nodes() {
            return nodes;
        }

        public Optional<NodeInfo> worker(int number) {
            return Optional.ofNullable(indexByNumber.get(number)).map(nodes::get);
        }

        public Optional<NodeInfo> bySession(String session) {
            return Optional.ofNullable(indexBySession.get(session)).map(nodes::get);
        }

        /** Names are not unique. If several nodes share the name, returns the one with the latest heartbeat. */
        public Optional<NodeInfo> byName(String name) {
            return nodes.stream()
                    .filter(node -> node.name().equals(name))
                    .max(Comparator.comparing(NodeInfo::lastSeenMillis));
        }
    }
}
