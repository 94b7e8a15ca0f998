package io.trivet.worker.role;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.watch.WatchFeed;
import io.trivet.worker.store.connection.StoreException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts the events of a lane, and forwards chosen rows to its {@link WatchFeed}. */
final class LaneEvents implements ConsensusListener {
    private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

    private final Consumer<StoreException> fatalErrorHandler;
    private final Consumer<RowDamage> damageHandler;
    private final Consumer<String> violationHandler;
    private final Counters counters;
    private final WatchFeed watchFeed;
    private final Map<Integer, Integer> syncedEpochs = new TreeMap<>();
    private final Set<Integer> led = new HashSet<>();
    private Optional<ClusterMap> map = Optional.empty();
    private String lastProblem = "";

    LaneEvents(
            Counters counters,
            WatchFeed watchFeed,
            Consumer<RowDamage> damageHandler,
            Consumer<String> violationHandler,
            Consumer<StoreException> fatalErrorHandler) {
        this.counters = counters;
        this.watchFeed = watchFeed;
        this.damageHandler = damageHandler;
        this.violationHandler = violationHandler;
        this.fatalErrorHandler = fatalErrorHandler;
    }

    WatchFeed watchFeed() {
        return watchFeed;
    }

    Map<Integer, Integer> syncedEpochs() {
        return Map.copyOf(syncedEpochs);
    }

    void onNewMap(ClusterMap newest) {
        map = Optional.of(newest);
    }

    void onConnected(int lane) {
        LOG.info("Storage thread {} is connected to PostgreSQL", lane);
        lastProblem = "";
    }

    /** Logs each problem once, however many reconnects fail with it. */
    void onDisconnected(int lane, String reason) {
        if (!reason.equals(lastProblem)) {
            LOG.warn(
                    "Storage thread {} cannot use PostgreSQL and serves nothing until it reconnects: {}", lane, reason);
            lastProblem = reason;
        }
    }

    void onStalled(int lane, String reason) {
        LOG.warn("Storage thread {} gives up its leaderships: {}. If this repeats, raise STALL_LIMIT.", lane, reason);
    }

    void onStallEnded(int lane) {
        LOG.info("Storage thread {} can lead again: PostgreSQL is answering", lane);
    }

    /** Reports that the worker must exit, because its database is damaged or belongs to another process. */
    void onFatalError(StoreException failure) {
        fatalErrorHandler.accept(failure);
    }

    /** The previous leader has stepped down for this worker, so the coming election is not a failover. */
    void onHandover(int partition) {
        led.add(partition);
    }

    @Override
    public void onElected(int partition, Ballot ballot, PartitionConfig config) {
        // A leader is elected again whenever it renews its ballot, as it does before a purge.
        if (led.add(partition) && prefersAnotherLeader(partition, ballot.worker())) {
            counters.failovers().increment();
        }
        LOG.debug("Leading partition {} with ballot {}", partition, ballot);
    }

    private boolean prefersAnotherLeader(int partition, int leader) {
        return partition != ClusterMap.MAP_PARTITION
                && map.filter(known -> known.assignment(partition).preferredLeader() != leader)
                        .isPresent();
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String reason) {
        led.remove(partition);
        syncedEpochs.remove(partition);
        watchFeed.onLeadershipEnded(partition);
        LOG.debug("Stopped leading partition {}: {}", partition, reason);
    }

    @Override
    public void onSynced(int partition, Ballot ballot) {
        syncedEpochs.put(partition, ballot.epoch());
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        counters.rowsCommitted().increment();
        watchFeed.onChosen(partition, key, row);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
        watchFeed.onBallotRenewed(partition, to, kept);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        watchFeed.onVerified(partition);
        LOG.debug("Verified partition {}", partition);
    }

    @Override
    public void onIntentOverdue(int partition) {
        counters.overdueIntents().increment();
    }

    @Override
    public void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
        counters.rowsPurged().increment();
    }

    @Override
    public void onListed(boolean isCached) {
        (isCached ? counters.cachedLists() : counters.uncachedLists()).increment();
    }

    @Override
    public void onViolation(String facts) {
        violationHandler.accept(facts);
    }

    @Override
    public void onDamage(RowDamage damage) {
        damageHandler.accept(damage);
    }

    @Override
    public void onKeyInDoubt(int partition, Bytes key) {
        DamageReporter.logDoubt(partition, key);
    }

    @Override
    public void onInternalError(int partition, Throwable bug) {
        LOG.error("Internal error in partition {}. Please report this as a bug.", partition, bug);
    }

    @Override
    public void onRoundsExhausted(int partition) {
        LOG.warn("Partition {} has run out of ballots. It cannot elect a leader until it gets a new epoch.", partition);
    }

    /** Written on the lane's event loop, read from any thread. */
    record Counters(
            LongAdder failovers,
            LongAdder rowsCommitted,
            LongAdder rowsPurged,
            LongAdder overdueIntents,
            LongAdder cachedLists,
            LongAdder uncachedLists) {
        Counters() {
            this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
        }
    }
}
