package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the scrub's schedule and its steps on request. Worker 1 leads all partitions. */
final class ScrubTest {
    private static final int PARTITIONS = 4;
    private static final int ROWS = 50;
    private static final long PAGE_MILLIS = 160;
    private static final long HOUR = 3_600_000;
    private static final Bytes LAST = Bytes.utf8("k049");
    private static final ConsensusSettings TWO_ROWS_PER_PAGE = new ConsensusSettings(
            ConsensusSettings.Times.DEFAULT,
            new ConsensusSettings.Limits(50, ConsensusSettings.Cache.DEFAULT, 100, 100, 2));

    private final ManualScheduler scheduler = new ManualScheduler();
    private final Map<Integer, InMemoryRows> disks = new TreeMap<>();
    private final Map<Integer, LaneReplicas> replicas = new TreeMap<>();
    private final List<RowDamage> reports = new ArrayList<>();
    private ClusterMap map = ConsensusFixtures.map(1, PARTITIONS);
    private int down;
    private boolean reportsDamage;
    private int pages;
    private long acceptMillis;
    private long pageMillis = PAGE_MILLIS;

    private final class Network implements ReplicaClient, WorkerHealth {
        @Override
        public WorkerHealth health() {
            return this;
        }

        @Override
        public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
            if (worker == down) {
                return Future.failedFuture("down");
            } else if (request instanceof ReplicaRequest.Accept && acceptMillis > 0) {
                return scheduler
                        .delay(acceptMillis)
                        .compose(sent -> replicas.get(worker).handle(request));
            } else if (request instanceof ReplicaRequest.CheckRange) {
                pages += worker == 1 ? 1 : 0;
                return scheduler
                        .delay(pageMillis)
                        .compose(read -> replicas.get(worker).handle(request));
            }
            return replicas.get(worker).handle(request);
        }

        @Override
        public boolean hasDamage(int worker) {
            return worker == 3 && reportsDamage;
        }
    }

    ScrubTest() {
        Row.Entry[] rows = IntStream.range(0, ROWS)
                .mapToObj(i -> TestRows.entry("k%03d".formatted(i), 0, 1, "v"))
                .toArray(Row.Entry[]::new);
        for (int worker = 1; worker <= 3; worker++) {
            InMemoryRows disk = new InMemoryRows(0);
            IntStream.range(0, PARTITIONS).forEach(partition -> disk.apply(TestRows.write(partition, rows)));
            disks.put(worker, disk);
        }
        restart();
    }

    private void restart() {
        ConsensusListener listener = new SelfCheckFailures.Listener() {
            @Override
            public void onDamage(RowDamage damage) {
                reports.add(damage);
            }
        };
        replicas.values().forEach(lane -> lane.close("a restart"));
        disks.forEach((worker, disk) -> {
            ReplicaEnvironment env =
                    ConsensusFixtures.environment(worker, new Network(), scheduler, TWO_ROWS_PER_PAGE, listener);
            replicas.put(
                    worker,
                    LaneReplicas.open(env, new InMemoryStorage(disk), partition -> true)
                            .result());
            replicas.get(worker).applyMap(map);
        });
        IntStream.range(0, PARTITIONS).forEach(replicas.get(1)::tryToLead);
        scheduler.advance(20_000);
    }

    private void reconfigure(PartitionConfig config) {
        map = map.nextVersion().partition(0, config, 1).build();
        restart();
    }

    private Leader leader() {
        return replicas.get(1).activeLeader(0).orElseThrow();
    }

    private ScrubProgress scrubNow(boolean resolvesDoubts) {
        ScrubProgress total = ScrubProgress.startingAt(Bytes.EMPTY);
        while (total.next().isPresent()) {
            Future<ScrubProgress> step = leader().scrubNow(total.next().get(), resolvesDoubts);
            while (!step.isComplete()) {
                scheduler.advance(100);
            }
            assertTrue(step.succeeded(), step::toString);
            total = total.plus(step.result());
        }
        return total;
    }

    /** At the slow pace, no partition could be finished between two restarts. */
    @Test
    void coversAllPartitionsInHalfADayDespiteHourlyRestarts() {
        IntStream.range(0, PARTITIONS)
                .forEach(partition -> disks.get(1 + partition % 3).alter(partition, LAST, false));
        for (int hour = 0; hour < 12; hour++) {
            restart();
            for (int part = 0; part < 10; part++) {
                pages = 0;
                scheduler.advance(HOUR / 10);
                assertTrue((pages - 1) * PAGE_MILLIS <= HOUR / 10 / 100, "more than 1 % of the time: " + pages);
            }
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertFalse(disks.get(1 + partition % 3).isUnreadable(partition, LAST), "partition " + partition);
        }
    }

    @Test
    void reportedDamageMakesAllPartitionsOfThatWorkerDue() {
        scheduler.advance(HOUR / 2);
        IntStream.range(0, PARTITIONS).forEach(partition -> disks.get(3).damage(partition, LAST, Optional.empty()));
        reportsDamage = true;
        scheduler.advance(HOUR);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assertTrue(disks.get(3).row(partition, LAST).isPresent(), "partition " + partition);
        }
    }

    @Test
    void lastingDamageIsScrubbedLessAndLessOften() {
        reportsDamage = true;
        scheduler.advance(6 * HOUR);
        pages = 0;
        scheduler.advance(4 * HOUR);
        assertTrue(pages * PAGE_MILLIS < 4 * HOUR * 3 / 1_000, "more than 0.3 % of the time: " + pages);
    }

    @Test
    void pausesEvenAfterAPageThatTakesNoTime() {
        pageMillis = 0;
        scheduler.advance(HOUR / 10);
        pages = 0;
        scheduler.advance(100_000);
        assertTrue(pages <= 101, "more than one page a second: " + pages);
    }

    @Test
    void aBusyLeaderReportsItsPartitionAsUnchecked() {
        acceptMillis = 1_000;
        reconfigure(map.config(0).recoverFrom(WorkerSet.of(1)));
        map = map.nextVersion()
                .partition(0, map.config(0).beginChange(WorkerSet.of(1, 2, 3)), 1)
                .build();
        replicas.values().forEach(lane -> lane.applyMap(map));
        scheduler.advance(1_000);
        assertEquals(new ScrubProgress(0, 0, WorkerSet.of(1), WorkerSet.empty(), Optional.empty()), scrubNow(false));
    }

    @Test
    void aVoterThatIsDownKeepsNoOtherFromBeingChecked() {
        down = 2;
        disks.get(3).damage(0, LAST, Optional.empty());
        assertEquals(new ScrubProgress(ROWS, 0, WorkerSet.of(2), WorkerSet.empty(), Optional.empty()), scrubNow(false));
        assertTrue(disks.get(3).row(0, LAST).isPresent());
    }

    @Test
    void goesOnAfterAnUnrepairableRow() {
        Bytes key = Bytes.utf8("k021");
        disks.get(2).alter(0, key, true);
        assertEquals(new ScrubProgress(ROWS, 0, WorkerSet.empty(), WorkerSet.of(2), Optional.empty()), scrubNow(false));
        assertTrue(reports.contains(new RowDamage(0, key, 2, RowDamage.Kind.UNREPAIRABLE)), reports::toString);
    }

    @Test
    void resolvesADoubtOfTheOnlyVoterOnRequestAlthoughItBlocksASync() {
        reconfigure(map.config(0).recoverFrom(WorkerSet.of(1)));
        disks.get(1).alter(0, LAST, false);
        assertEquals(1, scrubNow(false).keysInDoubt());
        reconfigure(map.config(0).beginChange(WorkerSet.of(1, 2, 3)));
        assertEquals(1, scrubNow(false).keysInDoubt());
        assertEquals(0, scrubNow(true).keysInDoubt());
        assertTrue(disks.get(1).row(0, LAST).orElseThrow().isTombstone());
        assertFalse(leader().leadership().resolvesDoubts());
    }

    @Test
    void aStepFailsWhenItsLeadershipEnds() {
        Future<ScrubProgress> step = leader().scrubNow(Bytes.EMPTY, false);
        assertTrue(leader().scrubNow(Bytes.EMPTY, true).failed(), "only one step at a time");
        assertFalse(leader().leadership().resolvesDoubts());
        replicas.get(1).resign("a test");
        assertTrue(step.failed());
    }
}
