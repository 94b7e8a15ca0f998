package io.trivet.core.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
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

/** A gateway before workers 0, 1 and 2, which answer what the test says when it says so. Worker 0 is the primary. */
final class GatewayFixture implements WorkerClient {
    static final WriteReply CREATED = new WriteReply(WriteReply.Kind.CREATED, new Stamp(Ballot.of(1, 1, 0), 1), 1, 0);
    static final WriteReply REFUSED = new WriteReply(WriteReply.Kind.PRECONDITION_FAILED, Stamp.NONE, 0, 0);
    static final long LONGEST_ATTEMPT = GatewaySettings.Attempts.DEFAULTS.maxMillis();
    static final long TAKEOVER_ATTEMPT = LONGEST_ATTEMPT + GatewaySettings.Attempts.DEFAULTS.failoverExtraMillis();
    static final long TIMEOUT = GatewaySettings.DEFAULTS.defaultTimeoutMillis();
    static final ClientOperation PUT = ClientOperation.of(
            Bytes.utf8("k"), new Operation.Action.Put(Bytes.utf8("v"), "text/plain", Operation.Action.NO_TTL));
    static final ClientOperation GET = ClientOperation.of(Bytes.utf8("k"), new Operation.Action.Get());
    static final ClusterMap MAP = map(0, PartitionConfig.of(1, WorkerSet.of(0, 1, 2)));

    final GatewayTestScheduler timing = new GatewayTestScheduler();
    final List<Send> sends = new ArrayList<>();
    final List<Promise<ClusterMap>> mapQuestions = new ArrayList<>();
    final Gateway gateway;

    GatewayFixture() {
        this(GatewaySettings.DEFAULTS);
        gateway.updateMap(MAP);
    }

    GatewayFixture(GatewaySettings settings) {
        gateway = new Gateway(7, settings, timing, new Random(1)::nextLong, this);
    }

    static ClusterMap map(int primary, PartitionConfig config) {
        List<WorkerInfo> workers = IntStream.range(0, 4)
                .mapToObj(i -> new WorkerInfo(i, new UUID(1, i), "w" + i, 1, 1, WorkerInfo.State.ACTIVE, "", ""))
                .toList();
        return ClusterMap.initial(
                new UUID(0, 0), 3, workers, List.of(new ClusterMap.Assignment(config, primary)), config);
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest send) {
        sends.add(new Send(worker, send, timing.nowMillis(), Promise.promise()));
        return last().answer.future();
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        mapQuestions.add(Promise.promise());
        return mapQuestions.get(mapQuestions.size() - 1).future();
    }

    Send last() {
        return sends.get(sends.size() - 1);
    }

    Send send(int index) {
        return sends.get(index);
    }

    void pass(long millis) {
        timing.pass(millis);
    }

    void heardThatLeads(int worker, int round) {
        gateway.onHeartbeat(worker, Map.of(0, Ballot.of(1, round, worker)));
    }

    /** An operation that ends well, and says where it was sent to. */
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

    static void assertEndsWith(WriteReply reply, Future<OperationResult> end) {
        assertTrue(end.isComplete());
        assertEquals(
                reply,
                assertInstanceOf(OperationResult.Done.class, end.result()).reply());
    }

    static void assertNothingHappened(OperationResult.Reason reason, Future<OperationResult> end) {
        assertTrue(end.isComplete());
        assertEquals(
                reason,
                assertInstanceOf(OperationResult.NotApplied.class, end.result()).reason());
    }

    static void assertUnknown(Future<OperationResult> end) {
        assertTrue(end.isComplete());
        assertInstanceOf(OperationResult.Unknown.class, end.result());
    }

    static void assertPending(Future<OperationResult> end) {
        assertFalse(end.isComplete());
    }

    /** A send that a worker has got, and how it answers. */
    record Send(int worker, OperationRequest message, long at, Promise<OperationResponse> answer) {
        void done(WriteReply reply) {
            answer(new OperationOutcome.Done(reply));
        }

        void notTaken(OperationOutcome.Reason reason) {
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

        void fail(RuntimeException why) {
            answer.fail(why);
        }

        OperationId id() {
            return message.operation().id();
        }

        void assertIs(int expectedWorker, boolean marked, boolean takeover) {
            assertEquals(
                    "worker " + expectedWorker + " marked " + marked + " takeover " + takeover,
                    "worker " + worker + " marked " + message.mayBeDuplicate() + " takeover " + message.failover());
        }
    }
}
