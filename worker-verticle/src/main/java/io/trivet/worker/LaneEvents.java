package io.trivet.worker;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.watch.ChangeFeed;
import io.trivet.worker.store.StoreException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes down what happens in a lane: in the log what people want to read, in figures what machines do. */
final class LaneEvents implements ConsensusListener {
    private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

    private final Consumer<StoreException> fatalErrorHandler;
    private final Counters counters;
    private final ChangeFeed changeFeed;
    private final Map<Integer, Integer> syncedEpochs = new TreeMap<>();
    private String lastProblem = "";

    LaneEvents(Counters counters, ChangeFeed changeFeed, Consumer<StoreException> fatalErrorHandler) {
        this.counters = counters;
        this.changeFeed = changeFeed;
        this.fatalErrorHandler = fatalErrorHandler;
    }

    /** Those who watch are told by it. */
    ChangeFeed changeFeed() {
        return changeFeed;
    }

    Map<Integer, Integer> synced() {
        return Map.copyOf(syncedEpochs);
    }

    // ---------------------------------------------------------------- the database

    /** Its database can be used from now on. */
    void onConnected(int lane) {
        LOG.info("lane {} has its PostgreSQL", lane);
        lastProblem = "";
    }

    /** Said once, not at every attempt. */
    void onDisconnected(int lane, String why) {
        if (!why.equals(lastProblem)) {
            LOG.warn("lane {} has lost its PostgreSQL and serves nothing until it is back: {}", lane, why);
            lastProblem = why;
        }
    }

    /** A commit has had no answer for too long. */
    void onStalled(int lane, String why) {
        LOG.warn("lane {} leads nothing for the moment: {}", lane, why);
    }

    /** That is over. */
    void onStallEnded(int lane) {
        LOG.info("lane {} may lead again: its PostgreSQL answers", lane);
    }

    /** This process must not go on: its database is another's now, or damaged. */
    void onFatalError(StoreException why) {
        fatalErrorHandler.accept(why);
    }

    // ---------------------------------------------------------------- leaderships

    @Override
    public void onElected(int partition, Ballot ballot, PartitionConfig config) {
        counters.leadershipsStarted().increment();
        LOG.debug("leads partition {} by ballot {}", partition, ballot);
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String why) {
        counters.leadershipsEnded().increment();
        syncedEpochs.remove(partition);
        changeFeed.onLeadershipEnded(partition);
        LOG.debug("leads partition {} no more: {}", partition, why);
    }

    @Override
    public void onSynced(int partition, Ballot ballot) {
        syncedEpochs.put(partition, ballot.epoch());
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        counters.rowsCommitted().increment();
        changeFeed.onChosen(partition, key, row);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
        changeFeed.onBallotRenewed(partition, to, kept);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        changeFeed.onVerified(partition);
    }

    @Override
    public void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
        counters.rowsPurged().increment();
    }

    @Override
    public void onConflictingRows(int partition) {
        counters.rowConflicts().increment();
        LOG.error(
                "partition {} has two rows with one stamp: it answers nothing here but prepares. "
                        + "Replace this worker, and tell the authors.",
                partition);
    }

    @Override
    public void onInternalError(int partition, Throwable bug) {
        LOG.error("partition {}: a mistake in this program. Tell the authors.", partition, bug);
    }

    @Override
    public void onRoundsExhausted(int partition) {
        LOG.warn("partition {} has used all rounds of its epoch: it needs a new one", partition);
    }

    /** What became of a lane's leaderships. Written on its event loop, read from anywhere. */
    record Counters(
            LongAdder leadershipsStarted,
            LongAdder leadershipsEnded,
            LongAdder rowsCommitted,
            LongAdder rowsPurged,
            LongAdder rowConflicts) {
        Counters() {
            this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
        }
    }
}
