package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.WatchFeed;
import io.trivet.membership.MembershipSamples;
import io.trivet.worker.store.connection.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class LaneEventsTest {
    private static final Ballot BALLOT = Ballot.of(4, 1, 1);

    private final Logger log = (Logger) LoggerFactory.getLogger(Lane.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final List<StoreException> stopped = new ArrayList<>();
    private final LaneEvents.Counters counters = new LaneEvents.Counters();
    private final WatchFeed watchFeed = new WatchFeed(
            new ForbiddenScheduler(),
            LimitRegistry.unread(),
            new WatchFeed.Limits(1_000, 256 << 10, 4 << 10, WatchFeed.Limits.RESPONSE_BYTES));
    private final LaneEvents events = new LaneEvents(counters, watchFeed, damage -> {}, facts -> {}, stopped::add);

    @BeforeEach
    void captureLog() {
        log.setLevel(Level.INFO);
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void releaseLog() {
        log.detachAppender(lines);
        log.setLevel(null);
    }

    @Test
    void logsARepeatedProblemOnce() {
        events.onDisconnected(1, "connection refused");
        events.onDisconnected(1, "connection refused");
        assertEquals(1, lines.list.size());
        events.onDisconnected(1, "out of disk");
        assertEquals(2, lines.list.size());
        events.onConnected(1);
        events.onDisconnected(1, "out of disk");
        assertEquals(4, lines.list.size());
    }

    @Test
    void logsTheStartAndEndOfAStall() {
        events.onStalled(1, "no answer");
        events.onStallEnded(1);
        assertEquals(
                List.of(Level.WARN, Level.INFO),
                lines.list.stream().map(ILoggingEvent::getLevel).toList());
    }

    @Test
    void aHandoverIsNotAFailover() {
        ClusterMap map = MembershipSamples.map(4);
        events.onNewMap(map);
        int successor = map.assignment(3).preferredLeader() + 1;
        events.onHandover(3);
        events.onElected(3, Ballot.of(4, 1, successor), map.config(3));
        assertEquals(0, counters.failovers().sum());

        events.onLeadershipEnded(3, BALLOT, "over");
        events.onElected(3, Ballot.of(4, 2, successor), map.config(3));
        assertEquals(1, counters.failovers().sum());
    }

    @Test
    void countsFailoversButNotRenewalsOrPreferredLeaders() {
        ClusterMap map = MembershipSamples.map(4);
        events.onNewMap(map);
        int preferred = map.assignment(3).preferredLeader();
        events.onElected(3, Ballot.of(4, 1, preferred), map.config(3));
        events.onLeadershipEnded(3, BALLOT, "over");
        assertEquals(0, counters.failovers().sum());

        events.onElected(3, Ballot.of(4, 2, preferred + 1), map.config(3));
        events.onElected(3, Ballot.of(4, 3, preferred + 1), map.config(3));
        assertEquals(1, counters.failovers().sum());

        events.onLeadershipEnded(3, BALLOT, "over");
        events.onElected(3, Ballot.of(4, 4, preferred + 1), map.config(3));
        assertEquals(2, counters.failovers().sum());
        assertEquals(List.of(), lines.list);
    }

    /** The controller drops an old replica after this report, so an early report loses data. */
    @Test
    void reportsASyncOnlyForTheEpochInWhichItHasEnded() {
        PartitionConfig change = PartitionConfig.of(3, WorkerSet.of(1, 2, 3)).beginChange(WorkerSet.of(1, 2, 4));
        events.onElected(3, BALLOT, change);
        events.onVerified(3, BALLOT);
        assertEquals(Map.of(), events.syncedEpochs());

        events.onSynced(3, BALLOT);
        Ballot next = Ballot.of(5, 1, 1);
        events.onBallotRenewed(3, BALLOT, next, true);
        events.onElected(3, next, change.withNextEpoch());
        assertEquals(Map.of(3, 4), events.syncedEpochs());
    }

    @Test
    void forgetsTheSyncedEpochWhenLeadershipEnds() {
        events.onSynced(3, BALLOT);
        events.onSynced(5, BALLOT);
        events.onLeadershipEnded(3, BALLOT, "over");
        assertEquals(Map.of(5, 4), events.syncedEpochs());
    }

    @Test
    void forwardsFatalErrors() {
        StoreException reason = new StoreException(StoreException.Kind.NOT_OURS, "taken over");
        events.onFatalError(reason);
        assertEquals(List.of(reason), stopped);
    }

    /** Fails the test on any use. */
    private static final class ForbiddenScheduler implements Scheduler {
        @Override
        public long nowMillis() {
            throw new AssertionError("the scheduler must not be used");
        }

        @Override
        public long wallClockMillis() {
            throw new AssertionError("the scheduler must not be used");
        }

        @Override
        public Cancellable schedule(long millis, Runnable task) {
            throw new AssertionError("the scheduler must not be used");
        }

        @Override
        public void runAtEndOfTurn(Runnable task) {
            throw new AssertionError("the scheduler must not be used");
        }
    }

    @Test
    void chosenRowsCauseNoWatchWorkWithoutWatchers() {
        events.onElected(3, BALLOT, PartitionConfig.of(4, WorkerSet.of(1, 2, 3)));
        events.onVerified(3, BALLOT);
        events.onChosen(
                3, BALLOT, Bytes.utf8("k"), new Row(new RowStamp(BALLOT, 1), KeyState.absent(0, OperationId.NONE)));
        events.onLeadershipEnded(3, BALLOT, "a test");
        assertEquals(0, watchFeed.watchedPartitions());
    }
}
