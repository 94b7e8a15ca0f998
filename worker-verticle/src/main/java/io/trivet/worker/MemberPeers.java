package io.trivet.worker;

import io.trivet.bus.Desk;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.KeyState;
import io.trivet.process.Directory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The way from a lane to the members of its partitions: over the bus, and straight to its own replica. */
final class MemberPeers implements ReplicaClient {
    /** A request that may move a large value is not sent to the same worker again within this many milliseconds. */
    private static final long REPEAT_AFTER = 1_000;

    /** A large row holds memory until it is answered, or for this many milliseconds if it is lost. */
    private static final long LARGE_LIMIT = 5_000;

    /** Half of the time that a leader has to prove itself. */
    private static final long ASK_LEADER_AGAIN = 50;

    private final Directory directory;
    private final Scheduler timing;
    private final ReplicaLatency latency = new ReplicaLatency();
    private final Map<Sent, Long> unanswered = new HashMap<>();
    private final long limit;
    private Optional<Desk> desk = Optional.empty();
    private Optional<LaneReplicas> own = Optional.empty();
    private int number;

    /** Compares requests by identity: an equal request of a later poll needs an answer of its own. */
    private record Sent(int worker, ReplicaRequest request) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Sent sent && worker == sent.worker && request == sent.request;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(request) + worker;
        }
    }

    MemberPeers(Directory directory, Scheduler timing, long limit) {
        this.timing = timing;
        this.directory = directory;
        this.limit = limit;
    }

    /** The desk answers for the lane, and the lane asks by the desk: one of the two has to come first. */
    void sit(Desk at) {
        desk = Optional.of(at);
    }

    void serve(int as, LaneReplicas replica) {
        number = as;
        own = Optional.of(replica);
    }

    /** The partitions that one lane leads are all of that lane, here; elsewhere there may be more lanes, or fewer. */
    @Override
    public String laneOf(int worker, int partition) {
        return worker == number ? "" : directory.lane(worker, partition).orElse("");
    }

    @Override
    public boolean isUnreachable(int worker) {
        return worker != number && directory.lanes(worker).isEmpty();
    }

    @Override
    public Future<ReplicaResponse> send(int worker, ReplicaRequest request) {
        Question.OfMember question = new Question.OfMember(request);
        if (request instanceof ReplicaRequest.ProbeLeader) {
            return askTwice(worker, question);
        }
        boolean mayBeLarge =
                request instanceof ReplicaRequest.Read || question.heapBytes() > KeyState.Content.LARGE_BYTES;
        long repeatAfter = Math.max(adaptiveTimeoutMillis(), mayBeLarge ? REPEAT_AFTER : 0);
        return repeatAfter > ConsensusSettings.Times.DEFAULT.resendMillis()
                ? askUnlessRepeated(worker, question, repeatAfter)
                : send(worker, question);
    }

    @Override
    public long adaptiveTimeoutMillis() {
        return latency.patience(timing.nowMillis());
    }

    /** The first question may be lost on a connection that has just broken. The second takes the relay found since. */
    private Future<ReplicaResponse> askTwice(int worker, Question.OfMember question) {
        Promise<ReplicaResponse> answer = Promise.promise();
        send(worker, question).onSuccess(answer::tryComplete);
        timing.schedule(Math.max(ASK_LEADER_AGAIN, adaptiveTimeoutMillis() / 2), () -> {
            if (!answer.future().isComplete()) {
                send(worker, question).onSuccess(answer::tryComplete).onFailure(answer::tryFail);
            }
        });
        return answer.future();
    }

    /** Leaders repeat requests quickly. Under load, or with large values, that would slow a replica further. */
    private Future<ReplicaResponse> askUnlessRepeated(int worker, Question.OfMember question, long repeatAfter) {
        Sent sent = new Sent(worker, question.request());
        Long since = unanswered.get(sent);
        if (since != null && (worker == number || timing.nowMillis() - since < repeatAfter)) {
            return Future.failedFuture("the same request is still under way");
        }
        unanswered.put(sent, timing.nowMillis());
        return send(worker, question).andThen(answered -> unanswered.remove(sent));
    }

    private Future<ReplicaResponse> send(int worker, Question.OfMember question) {
        ReplicaRequest request = question.request();
        if (worker == number && own.isPresent()) {
            return own.get().handle(request);
        }
        long timeLimit = question.heapBytes() > KeyState.Content.LARGE_BYTES ? Math.min(limit, LARGE_LIMIT) : limit;
        long askedAt = timing.nowMillis();
        return directory
                .lane(worker, request.partition())
                .flatMap(address -> desk.map(from -> from.ask(address, question, timeLimit)))
                .orElseGet(() -> Future.failedFuture("w" + worker + " was not heard of lately"))
                .map(response -> {
                    if (!(request instanceof ReplicaRequest.Digest || request instanceof ReplicaRequest.ListKeys)) {
                        latency.answered(askedAt, timing.nowMillis());
                    }
                    return ((Response.OfMember) response).answer();
                });
    }
}
