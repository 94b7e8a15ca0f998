package io.trivet.worker;

import io.trivet.bus.Desk;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.process.Directory;
import io.trivet.register.Replica;
import io.trivet.register.host.Peers;
import io.trivet.register.host.Settings;
import io.trivet.register.host.Timing;
import io.trivet.register.message.Answer;
import io.trivet.register.message.Request;
import io.trivet.register.row.Content;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The way from a lane to the members of its partitions: over the bus, and straight to its own replica. */
final class MemberPeers implements Peers {
    /** A request that may move a large value is not sent to the same worker again within this many milliseconds. */
    private static final long REPEAT_AFTER = 1_000;

    /** A large row holds memory until it is answered, or for this many milliseconds if it is lost. */
    private static final long LARGE_LIMIT = 5_000;

    /** Half of the time that a leader has to prove itself. */
    private static final long ASK_LEADER_AGAIN = 50;

    private final Directory directory;
    private final Timing timing;
    private final ReplicaLatency latency = new ReplicaLatency();
    private final Map<Sent, Long> unanswered = new HashMap<>();
    private final long limit;
    private Optional<Desk> desk = Optional.empty();
    private Optional<Replica> own = Optional.empty();
    private int number;

    /** Compares requests by identity: an equal request of a later poll needs an answer of its own. */
    private record Sent(int worker, Request request) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Sent sent && worker == sent.worker && request == sent.request;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(request) + worker;
        }
    }

    MemberPeers(Directory directory, Timing timing, long limit) {
        this.timing = timing;
        this.directory = directory;
        this.limit = limit;
    }

    /** The desk answers for the lane, and the lane asks by the desk: one of the two has to come first. */
    void sit(Desk at) {
        desk = Optional.of(at);
    }

    void serve(int as, Replica replica) {
        number = as;
        own = Optional.of(replica);
    }

    /** The partitions that one lane leads are all of that lane, here; elsewhere there may be more lanes, or fewer. */
    @Override
    public String lane(int worker, int partition) {
        return worker == number ? "" : directory.lane(worker, partition).orElse("");
    }

    @Override
    public boolean isAway(int worker) {
        return worker != number && directory.lanes(worker).isEmpty();
    }

    @Override
    public Future<Answer> ask(int worker, Request request) {
        Question.OfMember question = new Question.OfMember(request);
        if (request instanceof Request.Leading) {
            return askTwice(worker, question);
        }
        boolean mayBeLarge = request instanceof Request.Read || question.heapBytes() > Content.LARGE;
        long repeatAfter = Math.max(patience(), mayBeLarge ? REPEAT_AFTER : 0);
        return repeatAfter > Settings.Times.DEFAULT.resend()
                ? askUnlessRepeated(worker, question, repeatAfter)
                : send(worker, question);
    }

    @Override
    public long patience() {
        return latency.patience(timing.now());
    }

    /** The first question may be lost on a connection that has just broken. The second takes the relay found since. */
    private Future<Answer> askTwice(int worker, Question.OfMember question) {
        Promise<Answer> answer = Promise.promise();
        send(worker, question).onSuccess(answer::tryComplete);
        timing.after(Math.max(ASK_LEADER_AGAIN, patience() / 2), () -> {
            if (!answer.future().isComplete()) {
                send(worker, question).onSuccess(answer::tryComplete).onFailure(answer::tryFail);
            }
        });
        return answer.future();
    }

    /** Leaders repeat requests quickly. Under load, or with large values, that would slow a replica further. */
    private Future<Answer> askUnlessRepeated(int worker, Question.OfMember question, long repeatAfter) {
        Sent sent = new Sent(worker, question.request());
        Long since = unanswered.get(sent);
        if (since != null && (worker == number || timing.now() - since < repeatAfter)) {
            return Future.failedFuture("the same request is still under way");
        }
        unanswered.put(sent, timing.now());
        return send(worker, question).andThen(answered -> unanswered.remove(sent));
    }

    private Future<Answer> send(int worker, Question.OfMember question) {
        Request request = question.request();
        if (worker == number && own.isPresent()) {
            return own.get().answer(request);
        }
        long timeLimit = question.heapBytes() > Content.LARGE ? Math.min(limit, LARGE_LIMIT) : limit;
        long askedAt = timing.now();
        return directory
                .lane(worker, request.partition())
                .flatMap(address -> desk.map(from -> from.ask(address, question, timeLimit)))
                .orElseGet(() -> Future.failedFuture("w" + worker + " was not heard of lately"))
                .map(response -> {
                    if (!(request instanceof Request.Digest || request instanceof Request.Fetch)) {
                        latency.answered(askedAt, timing.now());
                    }
                    return ((Response.OfMember) response).answer();
                });
    }
}
