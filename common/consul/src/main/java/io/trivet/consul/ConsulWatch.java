package io.trivet.consul;

import io.trivet.core.data.Bytes;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.http.HttpApi;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.QueryWatch;
import io.trivet.http.service.RereadLoop;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Watches the keys of equal blocking queries, and the sessions that hold them (rule equal-queries-share-reads). */
final class ConsulWatch extends QueryWatch<Long> {
    private final HttpApi.Services services;
    private final ConsulQuery query;
    private Set<Bytes> holders = Set.of();
    private Optional<WatchHub.Subscription> sessions = Optional.empty();
    private boolean coversAllSessions;

    ConsulWatch(HttpApi.Services services, ConsulQuery query, Caller first, Runnable unregister) {
        super(services.forWatches(), first, unregister);
        this.services = services;
        this.query = query;
        watchPrefix(query.key(), change -> query.isPrefix() || change.key().equals(query.key()))
                .whenCovered(query.key())
                .onSuccess(covered -> loop.requestRead());
    }

    /** Holds if the index is higher than the client's, or changes during the wait (rule answer-on-any-change). */
    Condition<Long> after(long clientIndex) {
        return new Condition<>() {
            private Optional<Long> first = Optional.empty();

            @Override
            public boolean isChange(Long index, boolean isFresh) {
                long next = query.indexFor(clientIndex, index);
                if (!isFresh) {
                    first = Optional.of(index).filter(same -> next == clientIndex);
                    return next != clientIndex;
                }
                first = Optional.of(first.orElse(index));
                return next > clientIndex || !first.get().equals(index);
            }
        };
    }

    private WatchHub.Subscription watchPrefix(Bytes prefix, Predicate<Change> matters) {
        // The waiting queries would retry an overload until their time is up.
        return watch(new WatchFilter(prefix, false, false), matters)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.UNAVAILABLE,
                        RereadLoop.cannotWatch(services.watches()).getMessage()));
    }

    @Override
    protected void onEvent(WatchFilter filter, WatchEvent event) {
        if (event instanceof WatchEvent.End || event instanceof WatchEvent.Unavailable) {
            close(ConsulApi.NOT_READY);
        } else if (event instanceof WatchEvent.Ready && filter.prefix().equals(ConsulSession.PREFIX)) {
            coversAllSessions = true;
        }
    }

    /** During a read, any session may be a holder. */
    private boolean mayEndHolder(Change change) {
        return change.metadata().contentType().equals(ConsulSession.ENDED)
                && (!hasResult() || holders.contains(change.key()));
    }

    @Override
    protected Future<Result<Long>> read(Caller reader, long timeoutMillis) {
        return new QueryReader(services, query, reader, timeoutMillis).read().map(result -> {
            if (result.next().isPresent()) {
                throw ConsulFields.tooLarge(
                        "Its result exceeds MAX_BATCH_SIZE.", "Read fewer keys, or leave out 'index'.");
            } else if (!loop.isClosed()) {
                watchHolders(result.holders());
            }
            return new Result<>(result.index(), result.body(), result.changesAt());
        });
    }

    private void watchHolders(Set<Bytes> current) {
        if (sessions.isEmpty() && !current.isEmpty()) {
            sessions = Optional.of(watchPrefix(ConsulSession.PREFIX, this::mayEndHolder));
        }
        current.stream()
                .filter(holder -> !coversAllSessions && !holders.contains(holder))
                .forEach(holder -> sessions.orElseThrow().whenCovered(holder).onSuccess(covered -> loop.requestRead()));
        holders = current;
    }
}
