package io.trivet.membership;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.cluster.SessionId;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.vertx.core.buffer.Buffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who is there, from heartbeats alone: Hazelcast takes seconds to notice what two missing heartbeats tell. Kept on one
 * event loop, read from all.
 */
public final class NodeList {
    private static final Logger LOG = LoggerFactory.getLogger(NodeList.class);

    /** More processes than this are not a cluster of ours. */
    private static final int MAX_NODES = 1_000;

    /** For so long somebody who is no worker of the map is still listed when silent, in milliseconds. */
    private static final long FORGET_AFTER_MILLIS = 600_000;

    private final LongSupplier clock;
    private final long silentAfterMillis;
    private final Listener listener;
    private final Map<String, NodeInfo> byProcess = new TreeMap<>();
    private volatile Snapshot snapshot = new Snapshot(List.of());

    /**
     * @param clock milliseconds that never go back; any thread reads it
     * @param silentAfterMillis whoever was not heard for so many milliseconds is not worth asking
     */
    public NodeList(LongSupplier clock, long silentAfterMillis, Listener listener) {
        this.clock = clock;
        this.silentAfterMillis = silentAfterMillis;
        this.listener = listener;
    }

    // ---------------------------------------------------------------- read from anywhere

    public Snapshot snapshot() {
        return snapshot;
    }

    /** Everybody but those who have fallen silent. */
    public List<NodeInfo> liveNodes() {
        return snapshot.nodes().stream().filter(node -> !isSilent(node)).toList();
    }

    /** The worker, if it was heard lately. */
    public Optional<NodeInfo> liveWorker(int worker) {
        return snapshot.worker(worker).filter(node -> !isSilent(node));
    }

    /** Whether a worker could lead, as far as is known: it is reachable, and so is its database. */
    public boolean canLead(int worker) {
        return liveWorker(worker)
                .filter(node -> node.heartbeat().store().status() == Heartbeat.Status.HEALTHY)
                .isPresent();
    }

    /** Whether it said that it leaves, the last time that it was heard. */
    public boolean isLeaving(int worker) {
        return snapshot.worker(worker)
                .filter(node -> node.heartbeat().store().status() == Heartbeat.Status.LEAVING)
                .isPresent();
    }

    /** So is a worker that was never heard. */
    public boolean isWorkerSilent(int worker) {
        return liveWorker(worker).isEmpty();
    }

    public boolean isSilent(NodeInfo node) {
        return heartbeatAgeMillis(node) > silentAfterMillis;
    }

    /** Milliseconds since it was last heard. */
    public long heartbeatAgeMillis(NodeInfo node) {
        return clock.getAsLong() - node.lastSeenMillis();
    }

    // ---------------------------------------------------------------- kept on one event loop

    /** What came by {@link io.trivet.transport.message.EventBusAddresses#HEARTBEATS}. What is none, or of a format to come, is dropped. */
    public void receive(Buffer body) {
        try {
            onHeartbeat(HeartbeatCodec.decode(body));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("Dropped what is no heartbeat: {}", malformed.getMessage());
        }
    }

    public void onHeartbeat(Heartbeat heartbeat) {
        SessionId session = SessionId.parse(heartbeat.node().session());
        dropOthers(session, this::isExpired);
        Optional<NodeInfo> known = Optional.ofNullable(byProcess.get(session.process()));
        Optional<SessionId> last = known.map(node -> SessionId.parse(node.session()));
        long now = clock.getAsLong();
        if (last.isEmpty()) {
            add(session, new NodeInfo(heartbeat, now, now));
        } else if (session.equals(last.get())) {
            byProcess.put(session.process(), known.get().withHeartbeat(heartbeat, now));
        } else if (session.compareTo(last.get()) > 0) {
            add(session, new NodeInfo(heartbeat, now, now));
            listener.onNodeLeft(known.get());
        }
        // What remains came late, from a session that is over.
        snapshot = new Snapshot(byProcess.values());
    }

    /** It need not be waited for any more: as if it had been silent. */
    public void markExited(String session) {
        snapshot.bySession(session).filter(node -> !isSilent(node)).ifPresent(node -> {
            NodeInfo silent = node.withLastSeen(clock.getAsLong() - silentAfterMillis - 1);
            byProcess.put(SessionId.parse(session).process(), silent);
            snapshot = new Snapshot(byProcess.values());
            listener.onNodeLeft(silent);
        });
    }

    private void add(SessionId session, NodeInfo node) {
        dropOthers(session, former -> isSupersededBy(former, node));
        if (byProcess.size() < MAX_NODES || byProcess.containsKey(session.process())) {
            byProcess.put(session.process(), node);
            listener.onNodeJoined(node);
        }
    }

    /** Of other processes than that of this session. */
    private void dropOthers(SessionId session, Predicate<NodeInfo> filter) {
        // Not the entries: a TreeMap gives one that is removed the content of its successor.
        List<NodeInfo> dropped = byProcess.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(session.process()))
                .map(Map.Entry::getValue)
                .filter(filter)
                .toList();
        for (NodeInfo node : dropped) {
            byProcess.remove(SessionId.parse(node.session()).process());
            listener.onNodeLeft(node);
        }
    }

    /** Workers of the map never are: others ask how they left. */
    private boolean isExpired(NodeInfo node) {
        return heartbeatAgeMillis(node) > FORGET_AFTER_MILLIS
                && node.heartbeat().node().number().isEmpty();
    }

    /** An earlier start of the same database, or a silent bearer of the same name. */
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

    /** Is told who comes and goes, on the event loop that the roster is kept on. */
    public interface Listener {
        /** A session that was not known. */
        void onNodeJoined(NodeInfo node);

        /** This session is over: nothing that is sent there is answered any more. */
        void onNodeLeft(NodeInfo node);
    }

    /** Who was heard of, at one moment. */
    public static final class Snapshot {
        private static final Comparator<NodeInfo> ORDER = Comparator.comparing(NodeInfo::role)
                .thenComparing(NodeInfo::name)
                .thenComparing(NodeInfo::session);

        /** Two processes that say they are one worker: the one whose database was started later is the real one. */
        private static final Comparator<NodeInfo> BY_START = Comparator.comparing((NodeInfo node) -> node.heartbeat()
                        .lineage()
                        .map(DatabaseLineage::incarnation)
                        .orElse(0L))
                .thenComparing(NodeInfo::firstSeenMillis);

        private final List<NodeInfo> nodes;
        private final Map<Integer, NodeInfo> byNumber = new HashMap<>();

        Snapshot(Collection<NodeInfo> nodes) {
            this.nodes = nodes.stream().sorted(ORDER).toList();
            this.nodes.forEach(node -> node.heartbeat()
                    .node()
                    .number()
                    .ifPresent(number -> byNumber.merge(number, node, (a, b) -> BY_START.compare(a, b) >= 0 ? a : b)));
        }

        /** Everybody, this process included: controllers and workers, each by name. */
        public List<NodeInfo> nodes() {
            return nodes;
        }

        /** Whether or not it was heard lately. */
        public Optional<NodeInfo> worker(int number) {
            return Optional.ofNullable(byNumber.get(number));
        }

        public Optional<NodeInfo> bySession(String session) {
            return nodes.stream().filter(node -> node.session().equals(session)).findFirst();
        }

        /** Names are labels: of several that bear it, the one that was heard last. */
        public Optional<NodeInfo> byName(String name) {
            return nodes.stream()
                    .filter(node -> node.name().equals(name))
                    .max(Comparator.comparing(NodeInfo::lastSeenMillis));
        }
    }
}
