package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures.DelayedStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapBuilder;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests a worker that becomes leader of many large partitions at once. */
final class NewLeaderVerificationTest {
    private static final int PARTITIONS = 60;

    private final ManualScheduler scheduler = new ManualScheduler();
    private final Map<Integer, LaneReplicas> replicas = new TreeMap<>();
    private final Set<Integer> verified = new TreeSet<>();
    /** The number of digests that the replicas have computed. */
    private int digests;

    private int frozen;
    private long roundTripMillis;

    /** Computes digests slowly and one at a time, like a database with a single connection. */
    private final class LargePartitions extends DelayedStorage {

        private final long digestMillis;
        private long busyUntil;

        private LargePartitions(long digestMillis) {
            super(new InMemoryStorage(new InMemoryRows(0)));

            this.digestMillis = digestMillis;
        }

        @Override
        public Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit) {
            digests++;
            busyUntil = Math.max(busyUntil, scheduler.nowMillis()) + digestMillis;
            Promise<ReplicaResponse.RangeDigest> done = Promise.promise();
            scheduler.schedule(
                    busyUntil - scheduler.nowMillis(),
                    () -> super.digest(partition, from, limit).onComplete(done));
            return done.future();
        }
    }

    private void open(int worker, long digestMillis) {
        ConsensusListener listener = new SelfCheckFailures.Listener() {
            @Override
            public void onVerified(int partition, Ballot ballot) {
                verified.add(partition);
            }
        };
        ReplicaEnvironment env =
                ConsensusFixtures.environment(worker, this::send, scheduler, ConsensusSettings.DEFAULT, listener);
        replicas.put(
                worker,
                LaneReplicas.open(env, new LargePartitions(digestMillis), partition -> true)
                        .result());
    }

    private Future<ReplicaResponse> send(int to, ReplicaRequest<?> request) {
        if (to == frozen) {
            return Promise.<ReplicaResponse>promise().future();
        }
        Future<Void> arrived = roundTripMillis == 0 ? Future.succeededFuture() : scheduler.delay(roundTripMillis);
        return arrived.compose(now -> replicas.get(to).handle(request));
    }

    private void lead(long digestMillis) {
        List.of(1, 2, 3).forEach(worker -> open(worker, digestMillis));
        ClusterMap map = ConsensusFixtures.map(1, PARTITIONS);
        replicas.values().forEach(replica -> replica.applyMap(map));
    }

    @Test
    void verifiesAllPartitionsEvenIfTheTotalExceedsTheTimeout() {
        lead(300);
        scheduler.advance(PARTITIONS * (300 + 1_000));
        assertEquals(PARTITIONS, verified.size());
    }

    @Test
    void manyPartitionsShareTheirRoundTrips() {
        roundTripMillis = 80;
        lead(1);
        scheduler.advance(12 * roundTripMillis);
        assertEquals(PARTITIONS, verified.size());
    }

    @Test
    void aReplicaThatFreezesDuringTheVerificationsDelaysThemOnlyBriefly() {
        lead(2);
        scheduler.advance(ConsensusSettings.DEFAULT.times().quickResponseMillis() + 20);
        assertTrue(verified.size() > 0 && verified.size() < PARTITIONS, verified::toString);

        frozen = 2;
        scheduler.advance(1_500);

        assertEquals(PARTITIONS, verified.size());
    }

    /** A single voter is not a joint quorum, so the leader must not wait before it asks the joining replicas. */
    @Test
    void aSingleVoterAsksJoiningReplicasImmediately() {
        lead(1);
        scheduler.advance(10_000);
        change(config -> config.recoverFrom(WorkerSet.of(1)));
        scheduler.advance(10_000);
        verified.clear();
        change(config -> config.beginChange(WorkerSet.of(1, 2, 3)));
        scheduler.advance(PARTITIONS * 100);
        assertEquals(PARTITIONS, verified.size());
    }

    private void change(UnaryOperator<PartitionConfig> change) {
        ClusterMap known = replicas.get(1).map().orElseThrow();
        ClusterMapBuilder next = known.nextVersion();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            next.partition(partition, change.apply(known.config(partition)), 1);
        }
        ClusterMap map = next.build();
        replicas.values().forEach(replica -> replica.applyMap(map));
    }

    @Test
    void aSettledPartitionIsVerifiedWithoutReadingItsRows() {
        lead(20);
        scheduler.advance(300_000);
        verified.clear();
        int before = digests;
        IntStream.range(0, PARTITIONS).forEach(replicas.get(2)::tryToLead);
        scheduler.advance(10);
        assertEquals(PARTITIONS, verified.size());
        assertEquals(before, digests);
    }
}
