package io.trivet.http.endpoint;

import static io.trivet.http.server.ProblemException.malformedParameter;
import static io.trivet.http.server.Route.WAIT;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchHub;
import io.trivet.http.backend.WatchService;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route.Endpoint;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.RereadLoop;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Adds long polling to the read of a key or a lock. With {@code ?wait=30s}, the response is held back until the key
 * changes or the time is up.
 *
 * @param read performs a normal read
 */
public record LongPollEndpoint(
        Endpoint read,
        Function<ApiRequest, Bytes> keyOf,
        KeyValueService service,
        WatchService watchService,
        Scheduler scheduler)
        implements Endpoint {

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        return request.query().get(WAIT).isPresent() ? await(request) : read.serve(request);
    }

    private Future<ApiResponse> await(ApiRequest request) {
        long millis = RequestFieldParser.waitMillis(request.query().get(WAIT).orElseThrow());
        if (request.query().get("consistency").filter("local"::equals).isPresent()) {
            throw malformedParameter("'wait' cannot be combined with consistency=local.");
        }
        Bytes key = keyOf.apply(request);
        request.caller().requireRead(key);
        requireReady(watchService);
        boolean absenceIsChange = request.listHeader(HttpHeaders.IF_NONE_MATCH).isPresent();
        Caller caller = request.caller();
        caller.turn().leave();
        // Thousands of reads may wait together, so each may wait as long as the poll.
        long queueMillis = Math.max(millis, service.timeoutMillis(request));
        LongPoll poll = new LongPoll(
                scheduler,
                () -> service.calls().readForLongPoll(caller, queueMillis, () -> read.serve(request.afterQueue(0))),
                key,
                service::wallClock,
                absenceIsChange);
        WatchHub.Subscription subscription = poll.loop
                .watch(watchService, caller, key, poll::onEvent)
                .orElseThrow(() -> RereadLoop.cannotWatch(watchService));
        Future<ApiResponse> response = poll.respondWithin(millis);
        request.disconnected().ifPresent(gone -> gone.onComplete(closed -> poll.timeOut()));
        // The key may change between the first read and the moment the subscription takes effect.
        subscription.whenCovered(key).onSuccess(covered -> poll.loop.requestRead());
        return response;
    }

    static void requireReady(WatchService watches) {
        watches.readiness().refusal().ifPresent(detail -> {
            throw new ProblemException(ProblemType.UNAVAILABLE, detail);
        });
    }

    /**
     * One waiting request. It reads the key again whenever the key may have changed. It also reads at the expiry time,
     * which makes the leader delete the key. For one key, that is cheaper than a query in every partition.
     */
    static final class LongPoll {
        private static final int NOT_MODIFIED = 304;
        /** Avoids a busy loop if the leader has not deleted the key yet. */
        private static final long MIN_EXPIRY_DELAY_MILLIS = 200;

        private final Scheduler scheduler;
        private final RereadLoop loop;
        private final Bytes key;
        private final LongSupplier wallClock;
        private final boolean absenceIsChange;
        private final Promise<ApiResponse> response = Promise.promise();
        private Optional<AsyncResult<ApiResponse>> last = Optional.empty();
        private boolean timedOut;

        /**
         * @param absenceIsChange true if the client has seen a value, false if it waits for the key to be created
         */
        LongPoll(
                Scheduler scheduler,
                Supplier<Future<ApiResponse>> read,
                Bytes key,
                LongSupplier wallClock,
                boolean absenceIsChange) {
            this.scheduler = scheduler;
            this.loop = new RereadLoop(
                    scheduler,
                    () -> !response.future().isComplete(),
                    () -> read.get().onComplete(this::onRead));
            this.key = key;
            this.wallClock = wallClock;
            this.absenceIsChange = absenceIsChange;
        }

        Future<ApiResponse> respondWithin(long millis) {
            Scheduler.Cancellable timeout = scheduler.schedule(millis, this::timeOut);
            response.future().onComplete(answered -> {
                timeout.cancel();
                loop.close();
            });
            loop.readIfNeeded();
            return response.future();
        }

        void onEvent(WatchEvent event) {

            if (event instanceof WatchEvent.End) {
                timeOut();
            } else if (event instanceof WatchEvent.Unavailable unavailable) {
                // The last result would claim that the key is unchanged, which this node cannot know.
                response.tryFail(new ProblemException(ProblemType.UNAVAILABLE, unavailable.detail()));
            } else if (event.mayChange(key)) {
                loop.requestRead();
            }
        }

        private void onRead(AsyncResult<ApiResponse> result) {
            last = Optional.of(result);
            if (timedOut || isChange(result)) {
                respond(result);
            } else if (result.succeeded()) {
                rereadAtExpiry(result.result());
            }
        }

        private void rereadAtExpiry(ApiResponse found) {
            found.header(ApiHeaders.EXPIRES_AT)
                    .map(instant -> Instant.parse(instant).toEpochMilli() - wallClock.getAsLong())
                    .ifPresent(millis -> loop.requestReadIn(Math.max(MIN_EXPIRY_DELAY_MILLIS, millis)));
        }

        private boolean isChange(AsyncResult<ApiResponse> result) {
            if (result.succeeded()) {
                return result.result().status() != NOT_MODIFIED;
            }
            return !ProblemException.hasType(result.cause(), ProblemType.NO_SUCH_KEY) || absenceIsChange;
        }

        /** Responds with the last result. Without one, the first read responds. */
        void timeOut() {
            timedOut = true;
            last.ifPresent(this::respond);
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
