package io.trivet.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.cluster.Assignment;
import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.PartitionConfig;
import io.trivet.cluster.Worker;
import io.trivet.cluster.WorkerSet;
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
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/** A gateway before workers 0, 1 and 2, which answer what the test says when it says so. Worker 0 is the primary. */
final class Stage implements Workers {
    static final WriteReply CREATED = new WriteReply(WriteReply.Kind.CREATED, new Stamp(Ballot.of(1, 1, 0), 1), 1, 0);
    static final WriteReply REFUSED = new WriteReply(WriteReply.Kind.PRECONDITION_FAILED, Stamp.NONE, 0, 0);
    static final long LONGEST_ATTEMPT = GatewaySettings.Attempts.DEFAULTS.longest();
    static final long TAKEOVER_ATTEMPT = LONGEST_ATTEMPT + GatewaySettings.Attempts.DEFAULTS.takeover();
    static final long TIMEOUT = GatewaySettings.DEFAULTS.defaultTimeout();
    static final Submission PUT = Submission.of(
            Bytes.utf8("k"), new Operation.Action.Put(Bytes.utf8("v"), "text/plain", Operation.Action.NO_TTL));
    static final Submission GET = Submission.of(Bytes.utf8("k"), new Operation.Action.Get());
    static final ClusterMap MAP = map(0, PartitionConfig.of(1, WorkerSet.of(0, 1, 2)));

    final VirtualTiming timing = new VirtualTiming();
    final List<Send> sends = new ArrayList<>();
    final List<Promise<ClusterMap>> mapQuestions = new ArrayList<>();
    final Gateway gateway;

    Stage() {
        this(GatewaySettings.DEFAULTS, new GatewayRules());
        gateway.see(MAP);
    }

    Stage(GatewaySettings settings, GatewayRules rules) {
        gateway = new Gateway(7, settings, rules, timing, new Random(1)::nextLong, this);
    }

    static ClusterMap map(int primary, PartitionConfig config) {
        List<Worker> workers = IntStream.range(0, 4)
                .mapToObj(i -> new Worker(i, new UUID(1, i), "w" + i, 1, 1, Worker.State.ACTIVE, "", ""))
                .toList();
        return ClusterMap.first(new UUID(0, 0), 3, workers, List.of(new Assignment(config, primary)), config);
    }

    @Override
    public Future<OperationResponse> perform(int worker, OperationRequest send) {
        sends.add(new Send(worker, send, timing.nowMillis(), Promise.promise()));
        return last().answer.future();
    }

    @Override
    public Future<ClusterMap> newestMap() {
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
        gateway.heard(worker, Map.of(0, Ballot.of(1, round, worker)));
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

    static void assertEndsWith(WriteReply reply, Future<Result> end) {
        assertTrue(end.isComplete());
        assertEquals(reply, assertInstanceOf(Result.Done.class, end.result()).reply());
    }

    static void assertNothingHappened(Result.Reason reason, Future<Result> end) {
        assertTrue(end.isComplete());
        assertEquals(
                reason,
                assertInstanceOf(Result.DidNotHappen.class, end.result()).reason());
    }

    static void assertUnknown(Future<Result> end) {
        assertTrue(end.isComplete());
        assertInstanceOf(Result.Unknown.class, end.result());
    }

    static void assertPending(Future<Result> end) {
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
