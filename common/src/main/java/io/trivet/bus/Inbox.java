package io.trivet.bus;

import io.trivet.bus.DeskCounters.Count;
import io.trivet.bus.Parcel.Answered;
import io.trivet.bus.Parcel.Asked;
import io.trivet.bus.wire.PerformCodec;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.memory.MemoryBudget.Priority;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;

/** Takes up the questions that come to a desk, and sends their answers back. */
final class Inbox {
    private final Desk desk;
    private final Answering answering;
    private final DeskCounters counters;
    private int underWay;

    Inbox(Desk desk, Answering answering) {
        this.desk = desk;
        this.answering = answering;
        this.counters = desk.counters();
    }

    /** @param late milliseconds that it lay somewhere, which are taken off the time left */
    void question(Sender from, Asked asked, long late) {
        long bytes = asked.question().heapBytes();
        counters.add(Count.QUESTIONS);
        long left = asked.left() - late;
        if (asked.question().expires() && left <= 0) {
            counters.add(Count.LATE);
        } else if (underWay >= desk.settings().answering() || !tryReserve(asked.question(), bytes)) {
            counters.add(Count.OVERLOADED);
            turnAway(from, asked);
        } else {
            underWay++;
            ask(from, due(asked.question(), left)).onComplete(answer -> {
                underWay--;
                desk.memory().release(bytes);
                answered(from, asked, answer);
            });
        }
    }

    /** A leader's tiny questions pass a full budget. Otherwise a busy replica would look dead. */
    private boolean tryReserve(Question question, long bytes) {
        boolean ofLeader = question instanceof Question.OfMember;
        if (ofLeader && bytes <= SendQueue.TINY) {
            desk.memory().reserve(bytes);
            return true;
        }
        Priority ofLarge = ofLeader ? Priority.TRANSFER : Priority.OPERATION;
        return desk.memory().tryReserve(bytes, bytes > SendQueue.TINY ? ofLarge : Priority.SMALL);
    }

    private Question due(Question question, long left) {
        return question instanceof Question.Operate operate
                ? new Question.Operate(
                        PerformCodec.due(operate.perform(), desk.timing().nowMillis() + left))
                : question;
    }

    private Future<Response> ask(Sender from, Question question) {
        try {
            return answering.on(from, question);
        } catch (RuntimeException bug) {
            desk.broken(bug);
            return Future.failedFuture(bug);
        }
    }

    private void answered(Sender from, Asked asked, AsyncResult<Response> answer) {
        if (answer.succeeded()) {
            boolean sent = desk.answer(from, new Answered(asked.correlation(), answer.result()));
            // Only a read may be refused afterwards: a write has taken effect.
            if (!sent && asked.question().isRead()) {
                turnAway(from, asked);
            }
            return;
        }
        counters.add(Count.FAILED);
        if (asked.question().expires()) {
            fail(from, asked, String.valueOf(answer.cause().getMessage()));
        }
    }

    /** A gateway is told that nothing was done. A leader asks again by itself, and is told only to free its rows. */
    private void turnAway(Sender from, Asked asked) {
        if (asked.question() instanceof Question.Operate) {
            OperationResponse notTaken = new OperationResponse(Rejected.because(Reason.OVERLOADED), 0);
            desk.answer(from, new Answered(asked.correlation(), new Response.Operated(notTaken)));
        } else if (asked.question().expires() || asked.question().retainedBytes() > 0) {
            fail(from, asked, "overloaded");
        }
    }

    private void fail(Sender from, Asked asked, String why) {
        desk.answer(from, new Answered(asked.correlation(), new Response.Failed(why)));
    }
}
