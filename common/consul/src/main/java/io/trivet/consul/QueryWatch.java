package io.trivet.consul;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import io.trivet.http.HttpApi;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.service.RereadLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Serves the equal blocking queries of one event loop with shared reads (I5 to I7). An earlier read may tell a client
 * to wait. But each answer comes from a read that has started after its request arrived.
 */
final class QueryWatch {
    /** Keeps busy keys and an overload from causing a busy loop. */
    private static final long PAUSE_MILLIS = 50;

    /** A client that asks again within this time needs no read. A young watch stays only as long as its age. */
    private static final long LINGER_MILLIS = 3_000;

    /** A result is kept only while all requests and kept results of the node need less memory than this. */
    private static final long MAX_KEPT_BYTES = 2 << 20;

    /** The metrics must not count this as a failure of the node. */
    private static final ProblemException CLIENT_LEFT =
            new ProblemException(ProblemType.CONTENT_TOO_SLOW, "The client has left.");

    private final HttpApi.Services services;
    private final Scheduler scheduler;
    private final ConsulQuery query;
    private final Caller caller;
    private final Runnable onClose;
    private final long createdAt;
    private final RereadLoop loop;
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private Optional<Long> index = Optional.empty();
    private Optional<ConsulQuery.Result> kept = Optional.empty();
    private Set<Bytes> holders = Set.of();
    private RequestMemory.Ticket keptMemory;
    private Scheduler.Cancellable linger = () -> {};
    private long startedReads;
    private Optional<WatchHub.Subscription> sessions = Optional.empty();
    private boolean coversAllSessions;

    QueryWatch(HttpApi.Services services, ConsulQuery query, Caller first, Runnable onClose) {
        this.services = services;
        this.scheduler = services.scheduler();
        this.createdAt = scheduler.nowMillis();
        this.query = query;
        this.caller = first.detached(); // The reads go on if this client leaves, or loses its permission.
        this.onClose = onClose;
        this.keptMemory = services.memory().newTicket();
        this.loop = new RereadLoop(scheduler, () -> !waiters.isEmpty(), this::read);
        watch(query.key(), change -> query.isPrefix() || change.key().equals(query.key()))
                .whenCovered(query.key())
                .onSuccess(covered -> loop.requestRead());
    }

    private final class Waiter {
        final Promise<ConsulQuery.Result> answer = Promise.promise();
        final long earlierReads = startedReads;
        final long clientIndex;
        Optional<Long> first = Optional.empty();
        boolean isTimedOut;

        Waiter(long clientIndex) {
            this.clientIndex = clientIndex;
        }

        /** Compares the client's index with the last read. While a read runs, its end does that. */
        void check() {
            if (index.isEmpty()) {
                return;
            }
            long next = query.indexFor(clientIndex, index.get());
            if (startedReads == earlierReads) {
                first = index.filter(same -> next == clientIndex);
                if (isTimedOut || next != clientIndex) {
                    loop.requestRead();
                }
                return;
            }
            first = first.or(() -> index);
            if (isTimedOut || next > clientIndex || !first.equals(index)) {
                kept.ifPresentOrElse(answer::tryComplete, loop::requestRead);
            }
        }
    }

    Future<ConsulQuery.Result> await(ApiRequest request, long clientIndex, long waitMillis) {
        Waiter waiter = new Waiter(clientIndex);
        linger.cancel();
        waiters.add(waiter);
        Scheduler.Cancellable timeout = scheduler.schedule(waitMillis, () -> {
            waiter.isTimedOut = true;
            waiter.check();
        });
        Future<ConsulQuery.Result> answer = waiter.answer.future().andThen(done -> {
            timeout.cancel();
            waiters.remove(waiter);
            if (waiters.isEmpty()) {
                linger = scheduler.schedule(
                        Math.min(LINGER_MILLIS, scheduler.nowMillis() - createdAt), () -> close(CLIENT_LEFT));
            }
        });
        request.disconnected().orElseThrow().onSuccess(gone -> waiter.answer.tryFail(CLIENT_LEFT));
        waiter.check();
        loop.readIfNeeded();
        return answer;
    }

    private WatchHub.Subscription watch(Bytes prefix, Predicate<Change> matters) {
        WatchListener listener = event -> {
            coversAllSessions |= event instanceof WatchEvent.Ready && prefix.equals(ConsulSession.PREFIX);
            if (event instanceof WatchEvent.End || event instanceof WatchEvent.Unavailable) {
                close(ConsulApi.NOT_READY);
            } else if (event instanceof WatchEvent.Changed changed
                    ? changed.changes().stream().anyMatch(matters)
                    : event instanceof WatchEvent.Ready || event.mayChange(prefix)) {
                loop.requestRead();
            }
        };
        return loop.watch(services.watches(), prefix, listener)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.UNAVAILABLE, "This node is stopping, or at MAX_WATCHERS. Use another node."));
    }

    /** During a read, any session may be a holder. */
    private boolean mayEndHolder(Change change) {
        return change.metadata().contentType().equals(ConsulSession.ENDED)
                && (index.isEmpty() || holders.contains(change.key()));
    }

    private Future<Void> read() {
        startedReads++;
        index = Optional.empty();
        dropResult();
        long millis = services.keys().settings().timeouts().requestMillis();
        return services.keys()
                .calls()
                .readForLongPoll(caller, millis, () -> new QueryReader(services, query, caller, millis).read())
                .map(this::onResult)
                .onFailure(this::onFailure)
                .eventually(() -> scheduler.delay(PAUSE_MILLIS));
    }

    private Void onResult(ConsulQuery.Result result) {
        if (loop.isClosed()) {
            return null;
        } else if (result.next().isPresent()) {
            throw ConsulFields.tooLarge("Its result exceeds MAX_BATCH_SIZE.", "Read fewer keys, or leave out 'index'.");
        } else if (sessions.isEmpty() && !result.holders().isEmpty()) {
            sessions = Optional.of(watch(ConsulSession.PREFIX, this::mayEndHolder));
        }
        result.holders().stream()
                .filter(holder -> !coversAllSessions && !holders.contains(holder))
                .forEach(holder -> sessions.orElseThrow().whenCovered(holder).onSuccess(covered -> loop.requestRead()));
        index = Optional.of(result.index());
        holders = result.holders();
        kept = Optional.of(result);
        List.copyOf(waiters).forEach(Waiter::check);
        keptMemory = services.memory().newTicket();
        keptMemory.count(result.body().map(body -> body.length).orElse(0));
        if (services.memory().bytes() > MAX_KEPT_BYTES) {
            dropResult();
        }
        long millis = Math.min(result.changesAt() - services.keys().wallClock(), Integer.MAX_VALUE);
        loop.requestReadIn(Math.max(PAUSE_MILLIS, millis));
        return null;
    }

    /** One change can wake more queries than the queues admit. They try again until their wait ends. */
    private void onFailure(Throwable cause) {
        loop.requestRead();
        for (Waiter waiter : List.copyOf(waiters)) {
            if (waiter.isTimedOut || !ProblemException.hasType(cause, ProblemType.OVERLOADED)) {
                waiter.answer.tryFail(cause);
            }
        }
    }

    private void dropResult() {
        kept = Optional.empty();
        keptMemory.release();
    }

    private void close(ProblemException reason) {
        if (!loop.isClosed()) {
            loop.close();
            onClose.run();
            dropResult();
            List.copyOf(waiters).forEach(waiter -> waiter.answer.tryFail(reason));
        }
    }
}
