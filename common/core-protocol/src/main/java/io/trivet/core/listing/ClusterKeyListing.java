package io.trivet.core.listing;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.data.ListedKey;
import io.trivet.core.limit.LimitName;
import io.trivet.core.listing.SnapshotMark.Answer;
import io.trivet.core.listing.SnapshotMark.Step;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.UnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Lists keys across all partitions, or in the one partition of a group. Each step of a list is a {@link CrossCheck}.
 * For partitions that fail it, the listing finds the actual leader and retries until the page is complete.
 */
public final class ClusterKeyListing implements KeyListing {
    private static final long RETRY_DELAY_MILLIS = 25;
    private static final long MAX_ROUTES_AGE_MILLIS = 20;
    private static final int WAIT_PER_PAUSE = 16;

    private static final long MARK_DELAY_MILLIS = 2;
    private static final long MAX_MARK_DELAY_MILLIS = 100;

    /** A fault makes holds long or useless. After this time, a snapshot no longer waits for the whole rest. */
    private static final long OVERDUE_MILLIS = 600;

    private final ListingTransport transport;
    private final Scheduler scheduler;
    private final LeaderSearch search;
    private final LongSupplier random;
    private final WitnessChoice witnesses;
    private Optional<Routes> recentRoutes = Optional.empty();

    public ClusterKeyListing(
            ListingTransport transport, Scheduler scheduler, LeaderSearch search, LongSupplier random) {
        this.random = random;
        this.transport = new PatientTransport(transport, scheduler, search);
        this.witnesses = new WitnessChoice(this.transport, scheduler);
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
                : scan(query, deadline, LaneQuery.NO_SNAPSHOT, () -> routesFor(query));
        return query.small() ? page.otherwise(Page.TOO_LARGE) : page;
    }

    private Future<Page> scan(Query query, long deadline, long snapshotId, Supplier<Routes> routing) {
        PageScan.Steps steps = (part, inShares) -> {
            Routes routes = routing.get();
            int sharedBy = inShares ? routes.lanes.partitions().size() : 1;
            return new StepRequest(new ListStep(part, sharedBy, snapshotId, deadline)).start(routes);
        };
        return new PageScan(query, snapshotId != LaneQuery.NO_SNAPSHOT, scheduler, steps).run();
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
        ListRoutes lanes = ListRoutes.to(partitions, search.map().orElseThrow(), search::leader, witnesses);
        return new Routes(lanes, partitions.stream().anyMatch(search::isUnavailable), scheduler.nowMillis());
    }

    private record Routes(ListRoutes lanes, boolean anyUnavailable, long foundAt) {}

    /** Marks all lanes until none has changed between two rounds, and then lists the keys as of these marks. */
    private final class SnapshotAttempt {
        private final Query query;
        private final long deadline;
        private final long id = random.getAsLong() | 1;
        private final Routes routes;
        private boolean knownToFit;
        private boolean isTooLarge;

        SnapshotAttempt(Query query, long deadline, boolean knownToFit) {
            this.knownToFit = knownToFit;
            this.query = query;
            this.deadline = deadline;
            this.routes = routesFor(query);
        }

        Future<Page> start() {
            return query.small() ? runSmall() : Future.future(this::run);
        }

        /**
         * The request for the page is also the second round of marks, and their end. Only a single partition needs no
         * first round, because the witnesses may answer before the mark is set (rule small-snapshot-checks-mark).
         */
        private Future<Page> runSmall() {
            if (routes.lanes.partitions().size() == 1) {
                return listMarked(LaneQuery.OWN_MARK);
            }
            return markAll(Step.MARK).compose(marked -> listMarked(id)).onFailure(cause -> markAll(Step.END));
        }

        private Future<Page> listMarked(long markId) {
            return scan(query, deadline, markId, () -> routes);
        }

        private void run(Promise<Page> done) {
            markAll(Step.MARK)
                    .compose(first -> FutureSequence.repeat(
                            Step.MARK, step -> markAll(step).compose(answers -> nextStep(step, answers))))
                    .compose(unchanged -> listMarked(id))
                    .andThen(result -> markAll(Step.END))
                    .onComplete(done::complete, cause -> retry(done, cause));
        }

        /** Each attempt costs a search for leaders, so the pauses grow with the time that has passed. */
        private void retry(Promise<Page> done, Throwable cause) {
            long pauseMillis = RETRY_DELAY_MILLIS + waitedMillis() / WAIT_PER_PAUSE;
            if (isTooLarge) {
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
            Query estimate = new Query(query.span(), query.limit(), false, query.bytes(), false, query.timeoutMillis());
            return scan(estimate, deadline, LaneQuery.ESTIMATE, () -> routesFor(query))
                    .onSuccess(page -> isTooLarge = exceedsLimits(page))
                    .expecting(page -> !isTooLarge)
                    .onSuccess(page -> knownToFit = true)
                    .mapEmpty();
        }

        private boolean exceedsLimits(Page estimate) {
            long bytes = estimate.items().stream()
                    .mapToLong(item -> item.bytes() + (query.values() ? item.size() : 0))
                    .sum();
            return estimate.more() || estimate.items().size() > 1 && bytes > query.bytes();
        }

        private Future<List<Answer>> markAll(Step step) {
            long millisLeft = step == Step.END ? Long.MAX_VALUE : Math.max(1, deadline - scheduler.nowMillis());
            List<Future<Answer>> answers = new ArrayList<>();
            routes.lanes.leaders().forEach((lane, partitions) -> {
                LaneQuery keys = new LaneQuery(partitions, query.span(), 0, query.values(), id);
                answers.add(transport.mark(lane.worker(), new SnapshotMark(keys, step), millisLeft));
            });
            return Future.all(answers).map(done -> done.list());
        }
    }

    /** The state of one step across its retries. */
    private final class StepRequest {
        private final ListStep step;
        private final PageMerger<ListedKey> merger;
        private final Promise<PageMerger<ListedKey>> done = Promise.promise();
        private int missing;
        private String lastFailure = "";

        StepRequest(ListStep step) {
            this.step = step;
            this.merger = step.newMerger();
        }

        Future<PageMerger<ListedKey>> start(Routes routes) {
            Scheduler.Cancellable timer = scheduler.schedule(
                    Math.max(1, step.deadline() - scheduler.nowMillis()),
                    () -> fail("Cannot list keys: no leader is ready for " + missing + " of the partitions."
                            + lastFailure));
            check(routes);
            return done.future().onComplete(result -> timer.cancel());
        }

        private void check(Routes routes) {
            if (routes.anyUnavailable) {
                fail("Cannot list keys: most replicas of a partition are down.");
            }
            if (!done.future().isComplete()) {
                missing = routes.lanes.partitions().size();
                CrossCheck check = new CrossCheck(witnesses, routes.lanes, step, merger);
                check.run().onComplete(unlisted -> onChecked(unlisted, check.lastFailure()), done::tryFail);
            }
        }

        private void onChecked(List<Integer> unlisted, String failure) {
            missing = unlisted.size();
            lastFailure = failure;
            if (unlisted.isEmpty()) {
                done.tryComplete(merger);
            } else if (!step.mayRetry()) {
                // Only a read tells a replaced leader so. After a small query, its large repeat sends these reads.
                if (!step.query().small()) {
                    search.find(unlisted);
                }
                fail("A lane may have lost its mark, or a small query would have to wait for a leader." + failure);
            } else if (!done.future().isComplete()) {
                Future.join(search.find(unlisted), scheduler.delay(RETRY_DELAY_MILLIS))
                        .onComplete(found -> check(routesTo(unlisted)));
            }
        }

        private void fail(String reason) {
            done.tryFail(new UnavailableException(reason));
        }
    }
}
