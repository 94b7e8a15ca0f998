package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages all watchers of one gateway and passes the shared live stream on to them. Polling starts with the first
 * watcher and stops a while after the last one has left.
 */
public final class WatchHub {
    static final long PREFIX_RENEWAL_MILLIS = 4_000;
    private static final long CHECKPOINT_INTERVAL_MILLIS = 1_000;
    /**
     * A watcher without changes gets a new event id after this many changes in one partition. An older id misses
     * nothing, but costs a scan once the leader's buffer has dropped the changes that follow it.
     */
    private static final int MAX_CHANGES_AFTER_ID = 16;

    private static final long LINGER_MILLIS = 30_000;

    private final WatchFeedClient source;
    private final Scheduler scheduler;
    private final long keepAliveMillis;
    private final ChangePoller poller;
    private final WatchCatchUp catchUp;
    private final Map<WatchFilter, Set<WatchSession>> sessions = new LinkedHashMap<>();
    private final Set<CoverageWait> coverageWaits = new LinkedHashSet<>();
    /** The number of changes in each partition since all watchers got an event id. */
    private final Map<Integer, Long> changesAfterId = new HashMap<>();

    private volatile int watcherCount;
    private boolean running;
    private boolean closed;
    private boolean allNeedId;
    private boolean hasGap;
    private long recoveredInVersion;
    private long nextCheckpointAt;
    private long nextKeepAliveAt;
    private long nextPrefixRenewalAt;
    private boolean hasNewPrefix;
    private long idleSince;

    public WatchHub(WatchFeedClient source, Scheduler scheduler, long keepAliveMillis) {
        this.source = source;
        this.scheduler = scheduler;
        this.keepAliveMillis = keepAliveMillis;
        this.poller = new ChangePoller(source, scheduler, this::onChanges, this::completeCoverageWaits);
        this.catchUp = new WatchCatchUp(source, poller, scheduler);
    }

    /** A pending call of {@link Subscription#whenCovered}. */
    private record CoverageWait(WatchSession session, int partition, Promise<Void> covered) {}

    /**
     * Adds a watcher, which receives no event before this method returns. Returns empty if the hub is closed, or has
     * no cluster map yet.
     */
    public Optional<Subscription> watch(WatchFilter filter, Optional<WatchCursor> since, WatchListener listener) {
        Optional<ClusterMap> map = source.map();
        if (!acceptsWatchers()) {
            return Optional.empty();
        }
        WatchScope scope = WatchScope.of(filter, map.get());
        Optional<WatchCursor> usable =
                since.filter(cursor -> cursor.belongsTo(map.get()) && scope.isCompleteIn(cursor.positions()));
        WatchSession session = new WatchSession(filter, scope, listener, usable, since.isPresent() && usable.isEmpty());
        sessions.computeIfAbsent(filter, first -> new LinkedHashSet<>()).add(session);
        watcherCount++;
        hasNewPrefix |= filter.isStream() && !poller.prefixes().matches(filter.prefix());
        updateIncludeValues();
        if (poller.addScope(scope) && running) {
            scheduler.runAtEndOfTurn(poller::refresh);
        }
        start(map.get());
        poller.addKeys(filter.prefix());
        return Optional.of(new SessionSubscription(session, map.get()));
    }

    public boolean acceptsWatchers() {
        return !closed && source.map().isPresent();
    }

    private void updateIncludeValues() {
        poller.setIncludeValues(sessions.keySet().stream().anyMatch(WatchFilter::includeValues));
    }

    private final class SessionSubscription implements Subscription {
        private final WatchSession session;
        private final ClusterMap map;
        private final Promise<Void> ended = Promise.promise();

        SessionSubscription(WatchSession session, ClusterMap map) {
            this.session = session;
            this.map = map;
        }

        @Override
        public Future<Void> whenCovered(Bytes key) {
            Promise<Void> covered = Promise.promise();
            if (!session.isClosed()) {
                CoverageWait wait = new CoverageWait(session, map.partitionOf(key.array()), covered);
                coverageWaits.add(wait);
                completeIfCovered(wait);
            }
            return covered.future();
        }

        @Override
        public Future<Void> ended() {
            return ended.future();
        }

        @Override
        public void cancel() {
            unsubscribe(session);
            ended.tryComplete();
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
        watcherCount--;
        idleSince = scheduler.nowMillis();
        coverageWaits.removeIf(wait -> wait.session == session);
    }

    private void start(ClusterMap map) {
        if (!running) {
            running = true;
            nextPrefixRenewalAt = scheduler.nowMillis();
            recoveredInVersion = map.recoveredInVersion();
            nextCheckpointAt = scheduler.nowMillis() + CHECKPOINT_INTERVAL_MILLIS;
            nextKeepAliveAt = scheduler.nowMillis() + keepAliveMillis;
            // Defer the first tick, so that the caller has its subscription before any event arrives.
            scheduler.schedule(1, this::tick);
        }
    }

    private void tick() {
        if (closed || watcherCount == 0 && scheduler.nowMillis() - idleSince > LINGER_MILLIS) {
            running = false;
            poller.stop();
            return;
        }
        scheduler.schedule(ChangePoller.REFRESH_INTERVAL_MILLIS, this::tick);
        checkForRecovery();
        updatePrefixes();
        poller.refresh();
        catchUp.onTick(coveredSessions());
        completeCoverageWaits();
        announceReady();
        if (scheduler.nowMillis() >= nextCheckpointAt) {
            nextCheckpointAt = scheduler.nowMillis() + CHECKPOINT_INTERVAL_MILLIS;
            sendCheckpoint();
        }
        if (scheduler.nowMillis() >= nextKeepAliveAt) {
            nextKeepAliveAt = scheduler.nowMillis() + keepAliveMillis;
            sendToAll(new WatchEvent.KeepAlive());
        }
    }

    /**
     * A recovery can lose changes that were already delivered. No leader knows of them, so the hub resets all watchers.
     */
    private void checkForRecovery() {
        long current = source.map().map(ClusterMap::recoveredInVersion).orElse(recoveredInVersion);
        if (current != recoveredInVersion) {
            recoveredInVersion = current;
            hasGap = true;
            allNeedId = true;
            allSessions().forEach(WatchSession::requireReset);
        }
    }

    /** Unused prefixes and partitions stay until the next renewal, because a new prefix costs the leaders a query. */
    private void updatePrefixes() {
        if (scheduler.nowMillis() >= nextPrefixRenewalAt) {
            nextPrefixRenewalAt = scheduler.nowMillis() + PREFIX_RENEWAL_MILLIS;
            poller.sendPrefixes(watchedPrefixes());
            poller.setKeys(sessions.keySet().stream().map(WatchFilter::prefix));
            if (watcherCount > 0) {
                poller.setScopes(allSessions().stream().map(WatchSession::scope));
            }
        } else if (hasNewPrefix) {
            poller.sendPrefixes(poller.prefixes().plus(watchedPrefixes()));
        }
        hasNewPrefix = false;
    }

    private PrefixSet watchedPrefixes() {
        return new PrefixSet(sessions.keySet().stream()
                .filter(WatchFilter::isStream)
                .map(WatchFilter::prefix)
                .toList());
    }

    private void sendToAll(WatchEvent event) {
        allSessions().forEach(session -> session.send(event));
    }

    private List<WatchSession> allSessions() {
        return sessions.values().stream().flatMap(Set::stream).toList();
    }

    private List<WatchSession> coveredSessions() {
        return allSessions().stream()
                .filter(session -> poller.covers(session.filter()))
                .toList();
    }

    private void onChanges(PartitionChanges changes) {
        hasGap |= changes.hasGap();
        if (changes.from().equals(WatchPosition.NONE)) {
            completeCoverageWaits();
            return;
        }
        long added = changes.to().sequence() - changes.from().sequence();
        long count = changesAfterId.merge(changes.partition(), added, Long::sum);
        // An event id with an older ballot costs the leader a scan.
        boolean hasNewBallot = changes.to().ballot().isAbove(changes.from().ballot());
        allNeedId |= changes.hasGap() || count >= MAX_CHANGES_AFTER_ID || hasNewBallot;
        if (changes.hasGap() || !changes.changes().isEmpty()) {
            List.copyOf(sessions.entrySet()).forEach(group -> deliver(changes, group.getKey(), group.getValue()));
        }
    }

    private void deliver(PartitionChanges changes, WatchFilter filter, Set<WatchSession> group) {
        WatchEvent.Changed event = new WatchEvent.Changed(filter.apply(changes.changes()), changes);
        if ((changes.hasGap() || !event.changes().isEmpty()) && poller.covers(filter)) {
            List.copyOf(group).forEach(session -> session.onLiveChanges(changes, event));
        }
    }

    private void completeCoverageWaits() {
        List.copyOf(coverageWaits).forEach(this::completeIfCovered);
    }

    private void completeIfCovered(CoverageWait wait) {
        boolean isLive = poller.position(wait.partition).isPresent() && !wait.session.isBehind(wait.partition);
        if (isLive && poller.covers(wait.session.filter()) && coverageWaits.remove(wait)) {
            wait.covered.complete();
        }
    }

    private boolean hasPositions(WatchSession session) {
        return session.scope().isCompleteIn(poller.positions());
    }

    private void announceReady() {
        List<WatchSession> covered =
                coveredSessions().stream().filter(this::hasPositions).toList();
        byScope(covered.stream().filter(WatchSession::canBeReady)).forEach((scope, due) -> {
            String id = currentEventId(scope);
            due.forEach(session -> session.markReady(id));
        });
        covered.stream().filter(session -> !session.isLive()).forEach(WatchSession::onTickWhileNotLive);
    }

    /** Sends the live position to the watchers that need it: as a checkpoint, or as a reset after a gap. */
    private void sendCheckpoint() {
        if (hasGap) {
            // Streams get their reset when they become ready. A client that waits for one key must know now, because
            // the gap may contain its change.
            WatchEvent gap = new WatchEvent.Gap();
            allSessions().stream().filter(session -> !hasPositions(session)).forEach(session -> session.send(gap));
        }
        Map<WatchScope, List<WatchSession>> allDue =
                byScope(allSessions().stream().filter(session -> session.isLive() && (allNeedId || session.needsId())));
        if (allNeedId) {
            changesAfterId.clear();
        }
        allNeedId = false;
        hasGap = false;
        allDue.forEach((scope, due) -> {
            String id = currentEventId(scope);
            WatchEvent.Reset reset = new WatchEvent.Reset(id);
            WatchEvent.Checkpoint checkpoint = new WatchEvent.Checkpoint(id);
            due.forEach(session -> session.sendResetOrCheckpoint(reset, checkpoint));
        });
    }

    /** The watchers of one scope share their event id. */
    private static Map<WatchScope, List<WatchSession>> byScope(Stream<WatchSession> sessions) {
        return sessions.collect(Collectors.groupingBy(WatchSession::scope, LinkedHashMap::new, Collectors.toList()));
    }

    private String currentEventId(WatchScope scope) {
        ClusterMap map = source.map().orElseThrow();
        Map<Integer, WatchPosition> positions = scope.select(poller.positions());
        return new WatchCursor(WatchCursor.tagOf(map), map.partitions().size(), positions).encode();
    }

    /** Tells all watchers to use another node. */
    public void endAll(String detail) {
        sendToAll(new WatchEvent.Unavailable(detail));
    }

    /** Ends all watches and accepts no new ones. */
    public void close() {
        closed = true;
        sendToAll(new WatchEvent.End());
    }

    /** Returns the number of watchers. Safe to call from any thread. */
    public int watchers() {
        return watcherCount;
    }

    /** A watcher's handle on the hub. */
    public interface Subscription {
        /** Completes once every later change of the key is certain to be delivered. */
        Future<Void> whenCovered(Bytes key);

        /** Completes at the first call of {@link #cancel}. */
        Future<Void> ended();

        void cancel();
    }
}
