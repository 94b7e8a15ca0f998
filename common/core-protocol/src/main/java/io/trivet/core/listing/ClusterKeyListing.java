package io.trivet.core.listing;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.limit.LimitName;
import io.trivet.core.listing.SnapshotMark.Answer;
import io.trivet.core.listing.SnapshotMark.Step;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.UnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Lists keys across all partitions, or in the one partition of a group. It sends one request to each lane that leads
 * any of them. For partitions without a response, it finds the actual leader and retries until the page is complete.
 */
public final class ClusterKeyListing implements KeyListing {
    private static final long RETRY_DELAY_MILLIS = 25;
    private static final long MAX_ROUTES_AGE_MILLIS = 20;
    private static final int WAIT_PER_PAUSE = 16;

    /** Only a lost message needs a repeat, because the search notices a failed leader. */
    private static final long FIRST_REPEAT_MILLIS = 1_500;

    private static final long MARK_DELAY_MILLIS = 2;
    private static final long MAX_MARK_DELAY_MILLIS = 100;

    /** A fault makes holds long or useless. After this time, a snapshot no longer waits for the whole rest. */
    private static final long OVERDUE_MILLIS = 600;

    private final ListingTransport transport;
    private final Scheduler scheduler;
    private final LeaderSearch search;
    private final LongSupplier random;
    private Optional<Routes> recentRoutes = Optional.empty();

    public ClusterKeyListing(
            ListingTransport transport, Scheduler scheduler, LeaderSearch search, LongSupplier random) {
        this.random = random;
        this.transport = transport;
        this.scheduler = scheduler;
        this.search = search;
    }

    @Override
    public Future<Page> page(Query query) {
        if (search.map().isEmpty()) {
            return Future.failedFuture(UnavailableException.noClusterMap());
        }
        long deadline = scheduler.nowMillis() + query.timeoutMillis();
        Future<Page> page = query.snapshot()
                ? new SnapshotAttempt(query, deadline, false).start()
                : page(query, deadline, LaneQuery.NO_SNAPSHOT);
        return query.small() ? page.otherwise(Page.TOO_LARGE) : page;
    }

    private Future<Page> page(Query query, long deadline, long snapshotId) {
        // Each lane is asked only for its likely share of the page. That falls short if the keys are spread unevenly.
        // A folder may have keys in all lanes.
        boolean inShares = query.span().delimiter().isEmpty();
        return new PageRequest(query, routesFor(query), deadline, snapshotId, inShares)
                .start()
                .compose(merged -> inShares && merged.endsEarly()
                        ? new PageRequest(query, routesFor(query), deadline, snapshotId, false).start()
                        : Future.succeededFuture(merged))
                .map(PageMerger::page);
    }

    private Routes routesFor(Query query) {
        OptionalInt group = search.map()
                .orElseThrow()
                .partitionOfPrefix(query.span().prefix().array());
        return group.isPresent() ? routesTo(List.of(group.getAsInt())) : allRoutes();
    }

    /** Simultaneous lists share their routes, so that a list does not pay for each partition. */
    private Routes allRoutes() {
        if (recentRoutes.isEmpty() || scheduler.nowMillis() - recentRoutes.get().foundAt >= MAX_ROUTES_AGE_MILLIS) {
            int count = search.map().orElseThrow().partitions().size();
            recentRoutes =
                    Optional.of(routesTo(IntStream.range(0, count).boxed().toList()));
        }
        return recentRoutes.get();
    }

    private Routes routesTo(List<Integer> partitions) {
        Map<Lane, List<Integer>> byLane = new LinkedHashMap<>();
        for (int partition : partitions) {
            int leader = search.leader(partition);
            byLane.computeIfAbsent(new Lane(leader, transport.laneOf(leader, partition)), lane -> new ArrayList<>())
                    .add(partition);
        }
        boolean anyUnavailable = partitions.stream().anyMatch(search::isUnavailable);
        return new Routes(byLane, partitions.size(), anyUnavailable, scheduler.nowMillis());
    }

    private record Lane(int worker, String name) {}

    private record Routes(Map<Lane, List<Integer>> lanes, int partitions, boolean anyUnavailable, long foundAt) {}

    /** Marks all lanes until none has changed between two rounds, and then lists the keys as of these marks. */
    private final class SnapshotAttempt {
        private final Query query;
        private final long deadline;
        private final long id = random.getAsLong() | 1;
        private final Routes routes;
        private final PageMerger measured;
        private boolean knownToFit;

        SnapshotAttempt(Query query, long deadline, boolean knownToFit) {
            this.knownToFit = knownToFit;
            this.query = query;
            this.deadline = deadline;
            this.routes = routesFor(query);
            this.measured = new PageMerger(query);
        }

        Future<Page> start() {
            return query.small() ? runSmall() : Future.future(this::run);
        }

        /** The request for the page is also the second round of marks, and their end. One lane needs no first round. */
        private Future<Page> runSmall() {
            if (routes.lanes.size() == 1) {
                return smallPage(LaneQuery.OWN_MARK);
            }
            return markAll(Step.MARK).compose(marked -> smallPage(id)).onFailure(cause -> markAll(Step.END));
        }

        private Future<Page> smallPage(long markId) {
            return new PageRequest(query, routes, deadline, markId, false)
                    .start()
                    .map(PageMerger::page);
        }

        private void run(Promise<Page> done) {
            PageMerger all = new PageMerger(query);
            markAll(Step.MARK)
                    .compose(first -> FutureSequence.repeat(
                            Step.MARK, step -> markAll(step).compose(answers -> nextStep(step, answers))))
                    .compose(unchanged -> FutureSequence.repeat(query.span(), rest -> addPage(rest, all, true)))
                    .andThen(result -> markAll(Step.END))
                    .onComplete(listed -> done.complete(all.page()), cause -> retry(done, cause));
        }

        /** Each attempt costs a search for leaders, so the pauses grow with the time that has passed. */
        private void retry(Promise<Page> done, Throwable cause) {
            long pauseMillis = RETRY_DELAY_MILLIS + waitedMillis() / WAIT_PER_PAUSE;
            if (measured.page().more()) {
                done.complete(Page.TOO_LARGE);
            } else if (scheduler.nowMillis() + pauseMillis < deadline && !routesFor(query).anyUnavailable) {
                scheduler.schedule(pauseMillis, () -> new SnapshotAttempt(query, deadline, knownToFit).run(done));
            } else {
                String reason = LimitName.causeOf(cause)
                        .map(LimitName::reached)
                        .orElse("a leader is not ready, or the keys are too busy");
                done.fail(new UnavailableException("No snapshot: " + reason + "."));
            }
        }

        /** A hold helps only if all lanes take part. So it ends at once if one lane rests. */
        private Future<Optional<Step>> nextStep(Step last, List<Answer> answers) {
            if (answers.stream().allMatch(Answer::unchanged)) {
                return Future.succeededFuture(Optional.empty());
            } else if (!knownToFit) {
                return requireFit().map(Optional.of(Step.MARK));
            }
            long restMillis = answers.stream().mapToLong(Answer::restMillis).reduce(0, Math::max);
            long delayMillis = last == Step.HOLD ? MARK_DELAY_MILLIS : Math.min(restMillis, MAX_MARK_DELAY_MILLIS);
            if (scheduler.nowMillis() + delayMillis >= deadline) {
                return Future.failedFuture("the keys keep changing");
            }
            // While a lane rests, two rounds in quick succession may still fit between two writes.
            Future<Void> delayed = scheduler.delay(delayMillis);
            boolean overdue = waitedMillis() >= Math.min(OVERDUE_MILLIS, query.timeoutMillis() / 2);
            return restMillis == 0 || overdue && last == Step.MARK
                    ? delayed.map(Optional.of(Step.HOLD))
                    : delayed.compose(elapsed -> markAll(Step.MARK)).map(Optional.of(Step.MARK));
        }

        private long waitedMillis() {
            return query.timeoutMillis() - (deadline - scheduler.nowMillis());
        }

        /** A snapshot that is too large must not hold any writes. An estimate without values tells its size. */
        private Future<Void> requireFit() {
            return FutureSequence.repeat(query.span(), rest -> addPage(rest, measured, false))
                    .expecting(listed -> !measured.page().more())
                    .andThen(result -> knownToFit = result.succeeded());
        }

        private Future<List<Answer>> markAll(Step step) {
            long millisLeft = step == Step.END ? FIRST_REPEAT_MILLIS : Math.max(1, deadline - scheduler.nowMillis());
            List<Future<Answer>> answers = new ArrayList<>();
            routes.lanes.forEach((lane, partitions) -> {
                SnapshotMark mark =
                        new SnapshotMark(new LaneQuery(partitions, query.span(), 0, query.values(), id), step);
                Future<Answer> sent = transport.mark(lane.worker, mark, Math.min(FIRST_REPEAT_MILLIS, millisLeft));
                answers.add(
                        search.whileLeading(lane.worker, partitions, sent).onFailure(cause -> search.find(partitions)));
            });
            return Future.all(answers).map(done -> done.list());
        }

        private Future<Optional<KeySpan>> addPage(KeySpan rest, PageMerger all, boolean marked) {
            int limit = Math.min(query.limit(), SNAPSHOT_PAGE_KEYS);
            Query next = new Query(rest, limit, marked && query.values(), query.bytes(), marked, query.timeoutMillis());
            return page(next, deadline, marked ? id : LaneQuery.ESTIMATE).map(page -> {
                all.add(new LanePage(page.items(), false, List.of()));
                List<ListedKey> items = page.items();
                return page.more() && !all.page().more()
                        ? Optional.of(
                                rest.afterEntry(items.get(items.size() - 1).key()))
                        : Optional.empty();
            });
        }
    }

    /** The state of one page across its retries. */
    private final class PageRequest {
        private final Query query;
        private final long deadline;
        private final Routes firstRoutes;
        private final PageMerger merger;
        private final long snapshotId;
        private final boolean inShares;

        private final Promise<PageMerger> done = Promise.promise();
        private int missing;
        private String lastFailure = "";

        PageRequest(Query query, Routes routes, long deadline, long snapshotId, boolean inShares) {
            this.firstRoutes = routes;
            this.missing = routes.partitions;
            this.snapshotId = snapshotId;
            this.inShares = inShares;
            this.query = query;
            this.deadline = deadline;
            this.merger = new PageMerger(query);
        }

        Future<PageMerger> start() {
            Scheduler.Cancellable timer = scheduler.schedule(
                    millisLeft(),
                    () -> fail("Cannot list keys: no leader is ready for " + missing + " of the partitions."
                            + lastFailure));
            fetch(firstRoutes);
            return done.future().onComplete(result -> timer.cancel());
        }

        private void fetch(Routes routes) {
            if (routes.anyUnavailable) {
                fail("Cannot list keys: most replicas of a partition are down.");
            }
            if (!done.future().isComplete()) {
                routes.lanes.forEach((lane, some) -> fetch(lane.worker, some));
            }
        }

        private void fetch(int worker, List<Integer> partitions) {
            int limit = inShares
                    ? KeyHash.likelyShare(query.limit(), partitions.size(), firstRoutes.partitions)
                    : query.limit();
            LaneQuery asked = new LaneQuery(partitions, query.span(), limit, query.values(), snapshotId, query.small());
            Promise<LanePage> response = Promise.promise();
            send(worker, asked, Math.min(FIRST_REPEAT_MILLIS, 1 + query.timeoutMillis() / 2), response);
            search.whileLeading(worker, partitions, response.future())
                    .onFailure(response::tryFail)
                    .onFailure(cause -> {
                        lastFailure = " The last failure was: " + cause.getMessage() + ".";
                        retry(partitions);
                    })
                    .onSuccess(page -> {
                        lastFailure = "";
                        merger.add(page);
                        List<Integer> unserved = partitions.stream()
                                .filter(page.unservedPartitions()::contains)
                                .toList();
                        missing -= partitions.size() - unserved.size();
                        if (missing == 0) {
                            done.tryComplete(merger);
                        } else if (!unserved.isEmpty()) {
                            retry(unserved);
                        }
                    });
        }

        /** Repeats the request at doubling intervals. The first response counts, because the leader may be slow. */
        private void send(int worker, LaneQuery asked, long repeatMillis, Promise<LanePage> response) {
            transport
                    .list(worker, asked, millisLeft())
                    .onSuccess(response::tryComplete)
                    .onFailure(response::tryFail);
            if (repeatMillis < millisLeft()) {
                Scheduler.Cancellable repeat =
                        scheduler.schedule(repeatMillis, () -> send(worker, asked, 2 * repeatMillis, response));
                response.future().onComplete(any -> repeat.cancel());
            }
        }

        private void retry(List<Integer> partitions) {
            if (query.snapshot() || query.small()) {
                fail("A lane may have lost its mark, or a small query would have to wait for a leader." + lastFailure);
            } else if (!done.future().isComplete()) {
                Future.join(search.find(partitions), scheduler.delay(RETRY_DELAY_MILLIS))
                        .onComplete(found -> fetch(routesTo(partitions)));
            }
        }

        private long millisLeft() {
            return Math.max(1, deadline - scheduler.nowMillis());
        }

        private void fail(String reason) {
            done.tryFail(new UnavailableException(reason));
        }
    }
}
