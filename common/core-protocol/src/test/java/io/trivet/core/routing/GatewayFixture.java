package io.trivet.core.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.RoundTrips;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/** A gateway with workers 0, 1 and 2, whose responses the test controls. Worker 0 is the preferred leader. */
final class GatewayFixture implements WorkerClient, WorkerHealth {
    static final WriteReply CREATED =
            new WriteReply(WriteReply.Kind.CREATED, new RowStamp(Ballot.of(1, 1, 0), 1), 1, 0, 0);
    static final WriteReply DECLINED = new WriteReply(WriteReply.Kind.PRECONDITION_FAILED, RowStamp.NONE, 0, 0, 0);
    static final long ATTEMPT_TIMEOUT = GatewaySettings.Attempts.DEFAULTS.maxMillis();
    static final long FAILOVER_TIMEOUT = ATTEMPT_TIMEOUT + GatewaySettings.Attempts.DEFAULTS.failoverExtraMillis();
    static final long TIMEOUT = GatewaySettings.DEFAULTS.defaultTimeoutMillis();
    static final GatewayRequest PUT = GatewayRequest.of(
            Bytes.utf8("k"), new Operation.Action.Put(Bytes.utf8("v"), "text/plain", Operation.Action.NO_TTL));
    static final GatewayRequest GET = GatewayRequest.of(Bytes.utf8("k"), new Operation.Action.Get());
    static final ClusterMap MAP = map(0, PartitionConfig.of(1, WorkerSet.of(0, 1, 2)));

    final GatewayTestScheduler scheduler = new GatewayTestScheduler();
    final List<Send> sends = new ArrayList<>();
    final List<Promise<ClusterMap>> mapFetches = new ArrayList<>();
    RoundTrips roundTrips = RoundTrips.NONE;
    final Gateway gateway;
    private final LimitRegistry limits = LimitRegistry.unread();

    GatewayFixture() {
        this(GatewaySettings.DEFAULTS);
        gateway.updateMap(MAP);
    }

    GatewayFixture(GatewaySettings settings) {
        gateway = new Gateway(7, settings, scheduler, new Random(1)::nextLong, this);
    }

    static ClusterMap map(int preferredLeader, PartitionConfig config) {
        List<WorkerInfo> workers = IntStream.range(0, 4)
                .mapToObj(i -> new WorkerInfo(i, new UUID(1, i), "w" + i, 1, 1, WorkerInfo.State.ACTIVE, "", "z" + i))
                .toList();
        return ClusterMap.initial(
                new UUID(0, 0), 3, workers, List.of(new ClusterMap.Assignment(config, preferredLeader)), config);
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest send) {
        sends.add(new Send(worker, send, scheduler.nowMillis(), Promise.promise()));
        return last().answer.future();
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        mapFetches.add(Promise.promise());
        return mapFetches.get(mapFetches.size() - 1).future();
    }

    @Override
    public WorkerHealth health() {
        return this;
    }

    @Override
    public RoundTrips roundTrips() {
        return roundTrips;
    }

    @Override
    public LimitRegistry limits() {
        return limits;
    }

    long inFlight() {
        return limits.named(LimitName.GATEWAY_OPERATIONS).mapToLong(Limit::used).sum();
    }

    Send last() {
        return sends.get(sends.size() - 1);
    }

    Send send(int index) {
        return sends.get(index);
    }

    void advance(long millis) {
        scheduler.advance(millis);
    }

    void announceLeader(int worker, int round) {
        gateway.onHeartbeat(worker, Map.of(0, Ballot.of(1, round, worker)));
    }

    /** Runs a successful write and returns the worker that it was sent to. */
    int workerAskedFirst() {
        int before = sends.size();
        gateway.submit(PUT);
        Send first = send(before);
        first.done(CREATED);
        return first.worker;
    }

    void assertSends(int expected) {
        assertEquals(expected, sends.size());
    }

    static void assertEndsWith(WriteReply reply, Future<GatewayResult> result) {
        assertTrue(result.isComplete());
        assertEquals(
                reply,
                assertInstanceOf(GatewayResult.Done.class, result.result()).reply());
    }

    static void assertNotApplied(GatewayResult.Reason reason, Future<GatewayResult> result) {
        assertTrue(result.isComplete());
        assertEquals(
                reason,
                assertInstanceOf(GatewayResult.NotApplied.class, result.result())
                        .reason());
    }

    static void assertUnknown(Future<GatewayResult> result) {
        assertTrue(result.isComplete());
        assertInstanceOf(GatewayResult.Unknown.class, result.result());
    }

    static void assertPending(Future<GatewayResult> result) {
        assertFalse(result.isComplete());
    }

    /** An attempt that a worker has received, with methods to respond to it. */
    record Send(int worker, OperationRequest message, long at, Promise<OperationResponse> answer) {
        void done(WriteReply reply) {
            answer(new OperationOutcome.Done(reply));
        }

        void reject(OperationOutcome.Reason reason) {
            answer(Rejected.because(reason));
        }

        void notLeader(int hint) {
            answer(Rejected.notLeader(hint));
        }

        void tooOld(OperationId newest) {
            answer(Rejected.tooOld(newest));
        }

        void answer(OperationOutcome outcome) {
            answer.complete(new OperationResponse(outcome, 0));
        }

        void fail(RuntimeException cause) {
            answer.fail(cause);
        }

        OperationId id() {
            return message.operation().id();
        }

        void assertIs(int expectedWorker, boolean mayBeDuplicate, boolean failover) {
            assertEquals(
                    "worker " + expectedWorker + " mayBeDuplicate " + mayBeDuplicate + " failover " + failover,
                    "worker " + worker + " mayBeDuplicate " + message.mayBeDuplicate() + " failover "
                            + message.failover());
        }
    }
}
