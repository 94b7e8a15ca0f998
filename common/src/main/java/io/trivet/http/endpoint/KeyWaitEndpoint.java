package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.http.backend.WatchService;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.Durations;
import io.trivet.http.service.RequestFields;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * {@code GET /v1/kv/{key}?wait=30s}: the same answer as without, held back while it would say nothing new. It is a read
 * like any other, made again when the key has changed.
 */
public final class KeyWaitEndpoint implements Route.Endpoint {
    public static final String WAIT = "wait";

    private final Route.Endpoint read;
    private final WatchService watching;
    private final Vertx vertx;
    private final KeyWaitReadQueue reads;

    /** @param read answers at once */
    public KeyWaitEndpoint(Route.Endpoint read, WatchService watching, Vertx vertx) {
        this.read = read;
        this.watching = watching;
        this.vertx = vertx;
        this.reads = new KeyWaitReadQueue(vertx);
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        return call.query().get(WAIT).isPresent() ? await(call) : read.serve(call);
    }

    private Future<ApiResponse> await(ApiRequest call) {
        long millis = Durations.waitMillis(call.query().get(WAIT).orElseThrow());
        if (call.query().get("consistency").filter("local"::equals).isPresent()) {
            throw new ProblemException(
                    ProblemType.MALFORMED_PARAMETER,
                    "'wait' does not go with consistency=local: changes are told by the leader.");
        }
        Bytes key = RequestFields.keyFromPath(call.pathVariable());
        boolean absenceIsChange = call.listHeader(HttpHeaders.IF_NONE_MATCH).isPresent();
        LongPoll poll = new LongPoll(
                vertx,
                timedOut -> reads.read(() -> timedOut.getAsBoolean() ? LongPoll.notReadInTime() : read.serve(call)),
                key,
                absenceIsChange);
        WatchHub.Subscription subscription = watching.watchers()
                .watch(new WatchFilter(key, false), Optional.empty(), poll::onEvent)
                .orElseThrow(WatchEndpoint::cannotWatch);
        Future<ApiResponse> response = poll.respondWithin(millis).onComplete(answered -> subscription.cancel());
        call.disconnected().ifPresent(gone -> gone.onComplete(closed -> poll.timeOut()));
        poll.readKey();
        // What changed between that look and the first that is told.
        subscription.whenCovered(key).onSuccess(covered -> poll.readKey());
        return response;
    }

    /**
     * One who waits until a key is another: reads it now, and again when it may have changed, until that is news. A value
     * that expires is read then, too: nobody tells of it before somebody has looked.
     */
    static final class LongPoll {
        private static final int NOT_MODIFIED = 304;
        /** The leader's clock decides when it has expired, and may be behind. */
        private static final long MIN_EXPIRY_DELAY_MILLIS = 200;
        /** Vert.x counts its timers from 0. */
        private static final long NO_TIMER = -1;

        private final Vertx vertx;
        private final Function<BooleanSupplier, Future<ApiResponse>> read;
        private final Bytes key;
        private final boolean absenceIsChange;
        private final Promise<ApiResponse> response = Promise.promise();
        private Optional<AsyncResult<ApiResponse>> last = Optional.empty();
        private boolean reading;
        private boolean readStarted;
        private boolean readAgain;
        private boolean timedOut;
        private long expiryTimer = NO_TIMER;

        /**
         * @param read asks when it has its turn whether the time is over by then
         * @param absenceIsChange to a client that has seen a value, and not to one that waits for the first
         */
        LongPoll(Vertx vertx, Function<BooleanSupplier, Future<ApiResponse>> read, Bytes key, boolean absenceIsChange) {
            this.vertx = vertx;
            this.read = read;
            this.key = key;
            this.absenceIsChange = absenceIsChange;
        }

        /** @param millis after which it is answered in any case */
        Future<ApiResponse> respondWithin(long millis) {
            long timer = vertx.setTimer(millis, over -> timeOut());
            return response.future().onComplete(answered -> {
                vertx.cancelTimer(timer);
                vertx.cancelTimer(expiryTimer);
            });
        }

        void onEvent(WatchEvent told) {
            boolean otherKey = told instanceof WatchEvent.Changed changed
                    && changed.changes().stream()
                            .noneMatch(change -> change.key().equals(key));
            boolean noChange = told instanceof WatchEvent.Checkpoint
                    || told instanceof WatchEvent.KeepAlive
                    || told instanceof WatchEvent.Ready;
            if (told instanceof WatchEvent.End) {
                timeOut();
            } else if (!otherKey && !noChange) {
                readKey();
            }
        }

        void readKey() {
            if (reading) {
                readAgain = true;
            } else if (!response.future().isComplete()) {
                reading = true;
                readAgain = false;
                read.apply(this::markStartedAndCheckTimeout).onComplete(this::onRead);
            }
        }

        private boolean markStartedAndCheckTimeout() {
            readStarted = true;
            return timedOut;
        }

        private void onRead(AsyncResult<ApiResponse> result) {
            reading = false;
            last = Optional.of(result);
            if (timedOut || isChange(result)) {
                respond(result);
            } else if (readAgain) {
                readKey();
            } else if (result.succeeded()) {
                rereadAtExpiry(result.result());
            }
        }

        private void rereadAtExpiry(ApiResponse found) {
            vertx.cancelTimer(expiryTimer);
            found.header(ApiHeaders.EXPIRES_AT)
                    .map(instant -> Instant.parse(instant).toEpochMilli() - System.currentTimeMillis())
                    .ifPresent(millis ->
                            expiryTimer = vertx.setTimer(Math.max(MIN_EXPIRY_DELAY_MILLIS, millis), over -> readKey()));
        }

        private boolean isChange(AsyncResult<ApiResponse> result) {
            if (result.succeeded()) {
                return result.result().status() != NOT_MODIFIED;
            }
            boolean absent =
                    result.cause() instanceof ProblemException refusal && refusal.type() == ProblemType.NO_SUCH_KEY;
            return !absent || absenceIsChange;
        }

        /** There was no news: the last that was read is the answer. Nobody waits longer for a turn to read it. */
        void timeOut() {
            timedOut = true;
            last.ifPresent(this::respond);
            if (!readStarted) {
                response.tryFail(notReadInTime().cause());
            }
        }

        /** What a read comes to that did not have its turn before the time was over. */
        static Future<ApiResponse> notReadInTime() {
            return Future.failedFuture(new ProblemException(
                    ProblemType.OVERLOADED,
                    "Too many wait for keys here, so this one was not read in time. Ask again, or ask another node."));
        }

        private void respond(AsyncResult<ApiResponse> result) {
            if (result.succeeded()) {
                response.tryComplete(result.result());
            } else {
                response.tryFail(result.cause());
            }
        }
    }
}
