package io.trivet.rest.watch;

import io.trivet.core.data.Bytes;
import io.trivet.rest.data.Fields;
import io.trivet.rest.http.ProblemType;
import io.trivet.rest.http.Refusal;
import io.trivet.rest.http.Response;
import io.trivet.watch.hub.Told;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * One who waits until a key is another: reads it now, and again when it may have changed, until that is news. A value
 * that expires is read then, too: nobody tells of it before somebody has looked.
 */
final class KeyWait {
    private static final int NOT_MODIFIED = 304;
    /** The leader's clock decides when it has expired, and may be behind. */
    private static final long LEAST_MILLIS = 200;
    /** Vert.x counts its timers from 0. */
    private static final long NO_TIMER = -1;

    private final Vertx vertx;
    private final Function<BooleanSupplier, Future<Response>> read;
    private final Bytes key;
    private final boolean absenceIsNews;
    private final Promise<Response> answer = Promise.promise();
    private Optional<AsyncResult<Response>> last = Optional.empty();
    private boolean reading;
    private boolean hadTurn;
    private boolean again;
    private boolean late;
    private long expiry = NO_TIMER;

    /**
     * @param read asks when it has its turn whether the time is over by then
     * @param absenceIsNews to a client that has seen a value, and not to one that waits for the first
     */
    KeyWait(Vertx vertx, Function<BooleanSupplier, Future<Response>> read, Bytes key, boolean absenceIsNews) {
        this.vertx = vertx;
        this.read = read;
        this.key = key;
        this.absenceIsNews = absenceIsNews;
    }

    /** @param millis after which it is answered in any case */
    Future<Response> answerWithin(long millis) {
        long timer = vertx.setTimer(millis, over -> timeIsOver());
        return answer.future().onComplete(answered -> {
            vertx.cancelTimer(timer);
            vertx.cancelTimer(expiry);
        });
    }

    void told(Told told) {
        boolean other = told instanceof Told.Changed changed
                && changed.changes().stream().noneMatch(change -> change.key().equals(key));
        boolean nothing = told instanceof Told.Mark || told instanceof Told.Alive || told instanceof Told.Ready;
        if (told instanceof Told.End) {
            timeIsOver();
        } else if (!other && !nothing) {
            look();
        }
    }

    void look() {
        if (reading) {
            again = true;
        } else if (!answer.future().isComplete()) {
            reading = true;
            again = false;
            read.apply(this::isLateInItsTurn).onComplete(this::seen);
        }
    }

    private boolean isLateInItsTurn() {
        hadTurn = true;
        return late;
    }

    private void seen(AsyncResult<Response> result) {
        reading = false;
        last = Optional.of(result);
        if (late || isNews(result)) {
            tell(result);
        } else if (again) {
            look();
        } else if (result.succeeded()) {
            lookWhenExpired(result.result());
        }
    }

    private void lookWhenExpired(Response found) {
        vertx.cancelTimer(expiry);
        found.header(Fields.EXPIRES_AT)
                .map(instant -> Instant.parse(instant).toEpochMilli() - System.currentTimeMillis())
                .ifPresent(millis -> expiry = vertx.setTimer(Math.max(LEAST_MILLIS, millis), over -> look()));
    }

    private boolean isNews(AsyncResult<Response> result) {
        if (result.succeeded()) {
            return result.result().status() != NOT_MODIFIED;
        }
        boolean absent = result.cause() instanceof Refusal refusal && refusal.type() == ProblemType.NO_SUCH_KEY;
        return !absent || absenceIsNews;
    }

    /** There was no news: the last that was read is the answer. Nobody waits longer for a turn to read it. */
    void timeIsOver() {
        late = true;
        last.ifPresent(this::tell);
        if (!hadTurn) {
            answer.tryFail(tooLate().cause());
        }
    }

    /** What a read comes to that did not have its turn before the time was over. */
    static Future<Response> tooLate() {
        return Future.failedFuture(new Refusal(
                ProblemType.OVERLOADED,
                "Too many wait for keys here, so this one was not read in time. Ask again, or ask another node."));
    }

    private void tell(AsyncResult<Response> result) {
        if (result.succeeded()) {
            answer.tryComplete(result.result());
        } else {
            answer.tryFail(result.cause());
        }
    }
}
