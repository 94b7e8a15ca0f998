package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All who watch at one gateway. They share what the leaders tell; who wants the same is told by the same object. While
 * nobody watches, and for a while after the last one, nothing is asked.
 */
public final class WatchHub {
    private static final long CHECKPOINT_INTERVAL_MILLIS = 1_000;
    private static final long LINGER_MILLIS = 30_000;

    private final ChangeSource source;
    private final Scheduler scheduler;
    private final Settings settings;
    private final ChangePoller poller;
    private final WatchCatchUp catchUp;
    private final Map<WatchFilter, Set<WatchSession>> sessions = new LinkedHashMap<>();
    private final List<CoverageWait> coverageWaits = new ArrayList<>();
    private volatile int count;
    private boolean running;
    private boolean closed;
    private boolean advanced;
    private boolean hasGap;
    private long recoveredInVersion;
    private long nextCheckpointAt;
    private long nextKeepAliveAt;
    private long idleSince;

    /**
     * @param maxWatchers how many may watch at a time
     * @param keepAliveMillis milliseconds between two signs of life
     */
    public record Settings(int maxWatchers, long keepAliveMillis) {}

    public WatchHub(ChangeSource source, Scheduler scheduler, Settings settings) {
        this.source = source;
        this.scheduler = scheduler;
        this.settings = settings;
        this.poller = new ChangePoller(source, this::onChanges);
        this.catchUp = new WatchCatchUp(source, poller, scheduler);
    }

    /** Somebody who waits until a partition is told of. */
    private record CoverageWait(WatchSession session, int partition, Promise<Void> covered) {}

    /**
     * Begins to watch; nothing is told before this returns. Nothing when there are too many already, or there is no map
     * yet.
     */
    public Optional<Subscription> watch(WatchFilter filter, Optional<WatchCursor> since, WatchListener listener) {
        Optional<ClusterMap> map = source.map();
        if (closed || map.isEmpty() || count >= settings.maxWatchers()) {
            return Optional.empty();
        }
        Optional<WatchCursor> usable = since.filter(positions -> belongsTo(map.get(), positions));
        WatchSession session = new WatchSession(filter, listener, usable, since.isPresent() && usable.isEmpty());
        sessions.computeIfAbsent(filter, first -> new LinkedHashSet<>()).add(session);
        count++;
        updateIncludeValues();
        start(map.get());
        return Optional.of(new SessionSubscription(session, map.get()));
    }

    private static boolean belongsTo(ClusterMap map, WatchCursor positions) {
        return positions.isComplete()
                && positions.clusterTag() == clusterTag(map)
                && positions.partitions() == map.partitions().size();
    }

    /** After an operator gave something up it is another: ids from before may stand for what is no more. */
    private static int clusterTag(ClusterMap map) {
        return map.clusterId().hashCode() ^ Long.hashCode(map.recoveredInVersion());
    }

    private void updateIncludeValues() {
        poller.setIncludeValues(sessions.keySet().stream().anyMatch(WatchFilter::includeValues));
    }

    /** A place at the hub. */
    private final class SessionSubscription implements WatchHub.Subscription {
        private final WatchSession session;
        private final ClusterMap map;

        SessionSubscription(WatchSession session, ClusterMap map) {
            this.session = session;
            this.map = map;
        }

        @Override
        public Future<Void> whenCovered(Bytes key) {
            Promise<Void> covered = Promise.promise();
            if (!session.isClosed()) {
                coverageWaits.add(new CoverageWait(session, map.partitionOf(key.array()), covered));
                completeCoverageWaits();
            }
            return covered.future();
        }

        @Override
        public void cancel() {
            unsubscribe(session);
        }
    }

    private void unsubscribe(WatchSession session) {
        if (session.isClosed()) {
            return;
        }
        session.close();
        Set<WatchSession> group = sessions.get(session.filter());
        group.remove(session);
        if (group.isEmpty()) {
            sessions.remove(session.filter());
            updateIncludeValues();
        }
        count--;
        idleSince = scheduler.nowMillis();
        coverageWaits.removeIf(wait -> wait.session == session);
    }

    // ---------------------------------------------------------------- what goes on while somebody watches

    private void start(ClusterMap map) {
        if (!running) {
            running = true;
            recoveredInVersion = map.recoveredInVersion();
            nextCheckpointAt = scheduler.nowMillis() + CHECKPOINT_INTERVAL_MILLIS;
            nextKeepAliveAt = scheduler.nowMillis() + settings.keepAliveMillis();
            // In a turn of its own: nobody is told anything before he knows that he watches.
            scheduler.schedule(1, this::tick);
        }
    }

    private void tick() {
        if (closed || count == 0 && scheduler.nowMillis() - idleSince > LINGER_MILLIS) {
            running = false;
            poller.stop();
            return;
        }
        scheduler.schedule(ChangePoller.REFRESH_INTERVAL_MILLIS, this::tick);
        checkForRecovery();
        poller.refresh();
        catchUp.onTick(allSessions());
        completeCoverageWaits();
        announceReady();
        if (scheduler.nowMillis() >= nextCheckpointAt) {
            nextCheckpointAt = scheduler.nowMillis() + CHECKPOINT_INTERVAL_MILLIS;
            sendCheckpoint();
        }
        if (scheduler.nowMillis() >= nextKeepAliveAt) {
            nextKeepAliveAt = scheduler.nowMillis() + settings.keepAliveMillis();
            sendToAll(new WatchEvent.KeepAlive());
        }
    }

    /** What an operator gave up has been told, and is no more; no leader knows of it, so none can say so. */
    private void checkForRecovery() {
        long current = source.map().map(ClusterMap::recoveredInVersion).orElse(recoveredInVersion);
        if (current != recoveredInVersion) {
            recoveredInVersion = current;
            advanced = true;
            hasGap = true;
            allSessions().forEach(WatchSession::requireReset);
        }
    }

    private void sendToAll(WatchEvent event) {
        allSessions().forEach(session -> session.send(event));
    }

    private List<WatchSession> allSessions() {
        return sessions.values().stream().flatMap(Set::stream).toList();
    }

    private void onChanges(PartitionChanges changes) {
        advanced = true;
        hasGap |= changes.hasGap();
        for (Map.Entry<WatchFilter, Set<WatchSession>> group : List.copyOf(sessions.entrySet())) {
            WatchEvent.Changed event = new WatchEvent.Changed(group.getKey().apply(changes.changes()));
            List.copyOf(group.getValue()).forEach(session -> session.onLiveChanges(changes, event));
        }
        completeCoverageWaits();
    }

    private void completeCoverageWaits() {
        List<CoverageWait> covered = coverageWaits.stream()
                .filter(wait -> poller.position(wait.partition).isPresent() && !wait.session.isBehind(wait.partition))
                .toList();
        coverageWaits.removeAll(covered);
        covered.forEach(wait -> wait.covered.tryComplete());
    }

    private boolean hasAllPositions() {
        return source.map().map(map -> map.partitions().size()).orElse(-1)
                == poller.positions().size();
    }

    private void announceReady() {
        if (!hasAllPositions()) {
            return;
        }
        List<WatchSession> due =
                allSessions().stream().filter(WatchSession::canBeReady).toList();
        if (!due.isEmpty()) {
            String id = currentEventId();
            due.forEach(session -> session.markReady(id));
        }
        allSessions().stream().filter(session -> !session.isReady()).forEach(WatchSession::onTickWhileNotReady);
    }

    /** The same id for all: it stands for what those who are ready have been told. */
    private void sendCheckpoint() {
        if (hasGap && !hasAllPositions()) {
            // Nobody is ready yet, and all are told then. But who waits for a key may have waited for what is missing.
            hasGap = false;
            sendToAll(new WatchEvent.Gap());
        }
        if (!hasAllPositions() || !advanced) {
            return;
        }
        String id = currentEventId();
        WatchEvent event = hasGap ? new WatchEvent.Reset(id) : new WatchEvent.Checkpoint(id);
        advanced = false;
        hasGap = false;
        if (event instanceof WatchEvent.Reset || !id.isEmpty()) {
            allSessions().stream().filter(WatchSession::isReady).forEach(session -> session.send(event));
        }
    }

    private String currentEventId() {
        ClusterMap map = source.map().orElseThrow();
        Map<Integer, WatchPosition> positions = poller.positions();
        return WatchCursorCodec.encode(
                new WatchCursor(clusterTag(map), map.partitions().size(), positions));
    }

    // ---------------------------------------------------------------- from outside

    /** Tells everybody that it is over. */
    public void close() {
        closed = true;
        sendToAll(new WatchEvent.End());
    }

    /** How many watch now. From any thread. */
    public int watchers() {
        return count;
    }

    /** Somebody who watches, until it is ended. */
    public interface Subscription {
        /** Completes when every change of this key from then on is told. */
        Future<Void> whenCovered(Bytes key);

        /** Nothing is told any more. */
        void cancel();
    }
}
