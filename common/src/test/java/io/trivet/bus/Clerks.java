package io.trivet.bus;

import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.VectorClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Those who sit at desks in tests, and what they are asked. */
final class Clerks {
    private Clerks() {}

    /** Answers at once, in such a way that the answer tells which question it is to. */
    static Future<Response> answers(Sender from, Question question) {
        return Future.succeededFuture(answer(question));
    }

    static Response answer(Question question) {
        if (question instanceof Question.Stored stored) {
            return new Response.Found(Optional.of(row(stored.key().length(), stored.key())));
        }
        if (question instanceof Question.OfMember member && member.request() instanceof ReplicaRequest.Accept accept) {
            return new Response.OfMember(new ReplicaResponse.Accepted(
                    accept.entries().stream().map(entry -> true).toList()));
        }
        if (question instanceof Question.OfMember) {
            return new Response.OfMember(new ReplicaResponse.Confirmed(List.of()));
        }
        if (question instanceof Question.Operate) {
            return new Response.Operated(new OperationResponse(Rejected.notLeader(2), 5));
        }
        return new Response.Ok();
    }

    static Future<Response> isSilent(Sender from, Question question) {
        return Promise.<Response>promise().future();
    }

    static Future<Response> fails(Sender from, Question question) {
        return Future.failedFuture("the store is away");
    }

    static Question stored(String key) {
        return new Question.Stored(0, Bytes.utf8(key));
    }

    static Response found(String key) {
        return answer(stored(key));
    }

    static Question confirm() {
        return new Question.OfMember(
                new ReplicaRequest.Confirm(List.of(new ReplicaRequest.PartitionBallot(0, Ballot.of(1, 1, 1)))));
    }

    static Question accept(int bytes) {
        Row row = row(1, Bytes.of(new byte[bytes]));
        return new Question.OfMember(
                new ReplicaRequest.Accept(0, Ballot.of(1, 1, 1), List.of(new Row.Entry(Bytes.utf8("key"), row))));
    }

    static Question.Operate put(long deadline) {
        OperationId id = OperationId.of(1_700_000_000_000L, 1, 1);
        Operation.Action action = new Operation.Action.Put(Bytes.utf8("value"), "text/plain", Operation.Action.NO_TTL);
        Operation operation = new Operation(id, Bytes.utf8("key"), action, Precondition.NONE, 1, 2, OperationId.NONE);
        return new Question.Operate(new OperationRequest(0, operation, false, false, deadline, 1));
    }

    static Row row(long step, Bytes value) {
        Stamp stamp = new Stamp(Ballot.of(1, 1, 1), step);
        VectorClock clock = VectorClock.NONE.tick(VectorClock.LOCAL);
        KeyState.Content content = new KeyState.Content.Value(value, "text/plain");
        return new Row(
                stamp,
                new KeyState(content, stamp, 1, KeyState.NEVER, 1_700_000_000_000L, clock, RecentOperations.NONE));
    }

    /** Keeps all that it is asked and told, and answers when the test says so. */
    static final class Patient implements Answering {
        final List<Question> questions = new ArrayList<>();
        final List<Sender> senders = new ArrayList<>();
        final List<Sender> heard = new ArrayList<>();
        final List<Promise<Response>> answers = new ArrayList<>();

        @Override
        public Future<Response> on(Sender from, Question question) {
            questions.add(question);
            senders.add(from);
            answers.add(Promise.promise());
            return answers.get(answers.size() - 1).future();
        }

        @Override
        public void heard(Sender from) {
            heard.add(from);
        }
    }
}
