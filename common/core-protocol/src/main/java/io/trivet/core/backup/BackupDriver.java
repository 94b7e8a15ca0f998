package io.trivet.core.backup;

import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Copies all keys with a prefix as they are at one moment, while clients keep writing.
 *
 * <p>Each round copies pages for a while, and then takes the changes that the leaders have noted. Once all partitions
 * are copied, a round also holds the writes, takes the last changes, and checks that there are no more. If every leader
 * confirms that, the copy equals the cluster at the moment before the checks were sent.
 */
public final class BackupDriver {
    /** More would hardly shorten a backup, but would slow down the clients. */
    private static final int CONCURRENT_PAGES = 2;

    /** The size of all responses when all partitions are asked at once. */
    private static final int ROUND_BYTES = 4 << 20;

    private static final int MAX_RESTARTS = 20;

    private final Scheduler scheduler;
    private final BackupSink sink;
    private final BackupSettings settings;
    private final Bytes prefix;
    private final List<PartitionCopy> copies;
    private final CopiedIntents intents = new CopiedIntents();
    private final Promise<Result> done = Promise.promise();
    private long lastPageMillis;
    private int holds;

    /**
     * @param momentMillis the moment of the backup, by the gateway's wall clock
     * @param holds how often the leaders have held their writes
     */
    public record Result(long momentMillis, int holds) {}

    /** The cluster could not deliver a backup. Users see the message. */
    public static final class FailedException extends RuntimeException {
        FailedException(String message) {
            super(message, null, false, false);
        }
    }

    public BackupDriver(
            UUID id,
            Bytes prefix,
            int partitions,
            BackupTransport transport,
            BackupSink sink,
            Scheduler scheduler,
            BackupSettings settings) {
        this.scheduler = scheduler;
        this.sink = sink;
        this.settings = settings;
        this.prefix = prefix;
        this.copies = IntStream.range(0, partitions)
                .mapToObj(partition -> new PartitionCopy(partition, id, transport, sink, settings, intents))
                .toList();
    }

    /** Fails with a {@link FailedException}, or with the failure of the sink. */
    public Future<Result> run() {
        lastPageMillis = scheduler.nowMillis();
        runRound();
        return done.future().andThen(result -> copies.forEach(PartitionCopy::end));
    }

    public int copiedPartitions() {
        return (int) copies.stream().filter(PartitionCopy::isCopied).count();
    }

    private void runRound() {
        long startMillis = scheduler.nowMillis();
        int holdsBefore = holds;
        List<PartitionCopy> uncopied =
                copies.stream().filter(copy -> !copy.isCopied()).toList();
        inPages(uncopied, this::copyPage, Deque::addFirst, startMillis + settings.roundMillis())
                .compose(paged -> sink.ready())
                .compose(ready -> takeChanges(0))
                .compose(all -> all && copiedPartitions() == copies.size()
                        ? holdAndCheck()
                        : Future.succeededFuture(Optional.empty()))
                .onFailure(done::fail)
                .onSuccess(result -> result.ifPresentOrElse(
                        done::complete, () -> goOn(lastPageMillis > startMillis && holds == holdsBefore)));
    }

    /** @param copying a pause would only give further leaders time to change, whose partitions then start again */
    private void goOn(boolean copying) {
        Optional<String> problem = reasonToGiveUp();
        if (problem.isPresent()) {
            done.fail(new FailedException(problem.get()));
        } else {
            scheduler.schedule(copying ? 1 : settings.pauseMillis(), this::runRound);
        }
    }

    private Optional<String> reasonToGiveUp() {
        for (PartitionCopy copy : copies) {
            if (copy.restarts() > MAX_RESTARTS) {
                return Optional.of("Partition " + copy.partition() + " had to be copied " + MAX_RESTARTS
                        + " times. Its leader keeps changing, or its keys change faster than the backup is read.");
            }
        }
        if (scheduler.nowMillis() - lastPageMillis < settings.patienceMillis()) {
            return Optional.empty();
        }
        if (copies.stream().anyMatch(PartitionCopy::isInDoubt)) {
            return Optional.of("A key is in doubt, because one of its replicas is damaged."
                    + " Start the workers that are down. If none can return, run 'trivet scrub --resolve'.");
        }
        long silent = copies.stream().filter(PartitionCopy::hasFailed).count();
        return Optional.of(
                silent > 0
                        ? "No leader is ready for " + silent + " of the " + copies.size() + " partitions."
                        : "The cluster is too busy: its leaders could not pause their writes at the same moment.");
    }

    /** Backups that waited for each other's places in different lanes would all stall, so a refused backup ends. */
    private Future<Status> copyPage(PartitionCopy copy) {
        return copy.copyPage(prefix).compose(status -> {
            if (copy.isResponsive()) {
                lastPageMillis = scheduler.nowMillis();
            }
            return status == Status.FULL
                    ? Future.failedFuture(new FailedException("Too many backups are running. Retry in a minute."))
                    : Future.succeededFuture(status);
        });
    }

    private Future<Optional<Result>> holdAndCheck() {
        return takeChanges(settings.holdMillis(holds++)).compose(all -> {
            Result result = new Result(scheduler.wallClockMillis(), holds);
            // The checks also end the holds, so they are sent even if the attempt has already failed.
            return askAll(started(), PartitionCopy::check).map(checks -> {
                boolean unchanged = Collections.frequency(checks, Status.DONE) == copies.size();
                if (unchanged) {
                    intents.applyCommitted(prefix, sink);
                }
                return Optional.of(result).filter(valid -> unchanged);
            });
        });
    }

    /**
     * Asks all partitions at once for a few changes, and then pages through the rest for a while. Large values may
     * change too fast for that, until a hold stops them. Returns true if all leaders have answered.
     */
    private Future<Boolean> takeChanges(int holdMillis) {
        List<PartitionCopy> asked = started();
        Step.TakeChanges few = new Step.TakeChanges(ROUND_BYTES / copies.size(), false, holdMillis);
        Step.TakeChanges page = new Step.TakeChanges(BackupSettings.PAGE_BYTES, true, 0);
        return askAll(asked, copy -> copy.takeChanges(few)).compose(statuses -> {
            List<PartitionCopy> behind = IntStream.range(0, asked.size())
                    .filter(i -> statuses.get(i) == Status.MORE)
                    .mapToObj(asked::get)
                    .toList();
            return inPages(
                            behind,
                            copy -> copy.takeChanges(page),
                            Deque::addLast,
                            scheduler.nowMillis() + settings.roundMillis())
                    .map(paged -> asked.stream().allMatch(PartitionCopy::isResponsive));
        });
    }

    private List<PartitionCopy> started() {
        return copies.stream().filter(PartitionCopy::isStarted).toList();
    }

    private static Future<List<Status>> askAll(List<PartitionCopy> asked, Function<PartitionCopy, Future<Status>> ask) {
        List<Future<Status>> responses = asked.stream().map(ask).toList();
        return Future.all(responses)
                .map(all -> responses.stream().map(Future::result).toList());
    }

    /**
     * Repeats the request for each partition while it has more, a few partitions at a time, and as fast as the sink
     * takes the rows.
     *
     * @param requeue decides whether a partition with more rows goes on at once, or after the others
     */
    private Future<Void> inPages(
            List<PartitionCopy> asked,
            Function<PartitionCopy, Future<Status>> ask,
            BiConsumer<Deque<PartitionCopy>, PartitionCopy> requeue,
            long untilMillis) {
        // A partition whose leader is silent comes last, so that its timeouts cannot use up every round.
        Deque<PartitionCopy> queue = asked.stream()
                .sorted(Comparator.comparing(PartitionCopy::hasFailed))
                .collect(Collectors.toCollection(ArrayDeque::new));
        Function<PartitionCopy, Future<Status>> askOnce =
                copy -> sink.ready().compose(ready -> ask.apply(copy)).andThen(status -> {
                    if (status.result() == Status.MORE) {
                        requeue.accept(queue, copy);
                    }
                });
        List<Future<Void>> workers = IntStream.range(0, CONCURRENT_PAGES)
                .mapToObj(i -> Future.<Void>future(finished -> nextPage(queue, askOnce, untilMillis, finished)))
                .toList();
        return Future.join(workers).mapEmpty();
    }

    private void nextPage(
            Deque<PartitionCopy> queue,
            Function<PartitionCopy, Future<Status>> ask,
            long untilMillis,
            Promise<Void> finished) {
        if (queue.isEmpty() || scheduler.nowMillis() >= untilMillis) {
            finished.complete();
            return;
        }
        // Requests can fail at once, and thousands of them would overflow the stack.
        ask.apply(queue.remove())
                .onFailure(finished::fail)
                .onSuccess(status -> scheduler.runAtEndOfTurn(() -> nextPage(queue, ask, untilMillis, finished)));
    }
}
