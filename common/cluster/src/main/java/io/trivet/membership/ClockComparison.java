package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.scheduler.NodeClock;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's system clock with those of the workers that hold replicas. It tells the {@link NodeClock} the
 * time on which a majority of them agrees. Without such a majority, it tells only the time that most have reached.
 *
 * <p>Each reading is kept as an <em>origin</em>: its time minus this node's monotonic time. Origins do not age, so
 * readings from different moments can be compared.
 */
final class ClockComparison {
    private static final Logger LOG = LoggerFactory.getLogger(ClockComparison.class);

    /** Slower readings are dropped. So a delay or a pause shifts a reading by at most half of this time. */
    static final long MAX_READING_MILLIS = 1_000;

    /** This is more than the errors of two readings can explain. */
    private static final long WRONG_MILLIS = 2_000;

    private static final long CHECK_MILLIS = 250;
    private static final long ROUTINE_MILLIS = 5_000;

    private final NodeClock clock;
    private final Scheduler scheduler;
    private final Supplier<WorkerSet> workers;
    private final IntFunction<Future<Long>> askForTime;
    private long nextRoutineMillis = Long.MIN_VALUE;
    private boolean reportedAsWrong;

    /** @param askForTime reads a worker's system clock, and fails if that worker does not answer in time */
    ClockComparison(
            NodeClock clock, Scheduler scheduler, Supplier<WorkerSet> workers, IntFunction<Future<Long>> askForTime) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.workers = workers;
        this.askForTime = askForTime;
    }

    static ClockComparison of(ClusterMembership membership, RpcEndpoint endpoint) {
        Supplier<WorkerSet> workers = () ->
                membership.maps().newest().map(ClusterMap::workersWithReplicas).orElse(WorkerSet.empty());
        return new ClockComparison(
                membership.clock(),
                membership.loop(),
                workers,
                worker -> membership
                        .nodeList()
                        .liveWorker(worker)
                        .map(node -> node.address(EventBusAddresses.MAIN_ENDPOINT))
                        .map(address -> endpoint.send(address, new RpcRequest.GetClock(), MAX_READING_MILLIS))
                        .orElseGet(() -> Future.failedFuture("the worker is silent"))
                        .map(RpcResponse.Clock::wallClockMillis));
    }

    void start() {
        boolean due = !clock.isConfirmed() || scheduler.nowMillis() >= nextRoutineMillis;
        Future<?> compared = due ? compare() : Future.succeededFuture();
        compared.onComplete(done -> scheduler.schedule(CHECK_MILLIS, this::start));
    }

    private Future<?> compare() {
        nextRoutineMillis = scheduler.nowMillis() + ROUTINE_MILLIS;
        Future<Long> before = readOwnOrigin();
        List<Future<Long>> readings = workers.get().stream()
                .mapToObj(worker -> readOrigin(() -> askForTime.apply(worker)))
                .toList();
        return Future.join(readings).onComplete(all -> {
            Future<Long> own = readOwnOrigin();
            // After a suspension of this machine, the earlier readings no longer fit its monotonic clock.
            if (before.succeeded() && own.succeeded() && agree(before.result(), own.result())) {
                evaluate(own.result(), readings);
            }
        });
    }

    private Future<Long> readOwnOrigin() {
        return readOrigin(() -> Future.succeededFuture(clock.systemMillis()));
    }

    private Future<Long> readOrigin(Supplier<Future<Long>> read) {
        long startMillis = scheduler.nowMillis();
        return read.get().compose(time -> {
            long elapsedMillis = scheduler.nowMillis() - startMillis;
            return elapsedMillis > MAX_READING_MILLIS
                    ? Future.failedFuture("the reading took too long")
                    : Future.succeededFuture(time - startMillis - elapsedMillis / 2);
        });
    }

    private void evaluate(long own, List<Future<Long>> readings) {
        List<Long> origins = readings.stream()
                .filter(Future::succeeded)
                .map(Future::result)
                .sorted()
                .toList();
        int majority = readings.size() / 2 + 1;
        if (origins.size() < majority) {
            return;
        }
        clock.onReachedByMajority(origins.get(origins.size() - majority));
        long median = origins.get(origins.size() / 2);
        if (origins.stream().filter(origin -> agree(origin, median)).count() >= majority) {
            judge(own, median);
        }
    }

    private static boolean agree(long origin, long other) {
        return Math.abs(origin - other) <= NodeClock.TOLERANCE_MILLIS;
    }

    /** A wrong clock must come closer than it took to be wrong. Otherwise partitions could move back and forth. */
    private void judge(long own, long agreed) {
        boolean wrong = clock.isWrong() ? !agree(own, agreed) : Math.abs(own - agreed) > WRONG_MILLIS;
        clock.onCompared(wrong ? agreed : own, wrong);
        if (wrong && !reportedAsWrong) {
            LOG.warn(
                    "The clock of this machine is {} s {} the clocks of most workers. This node uses their time"
                            + " instead, and leaves its clients and leaderships to other nodes. Check NTP.",
                    Math.round(Math.abs(own - agreed) / 1_000.0),
                    own > agreed ? "ahead of" : "behind");
        } else if (!wrong && reportedAsWrong) {
            LOG.info("The clock of this machine agrees with the clocks of most workers again");
        }
        reportedAsWrong = wrong;
    }
}
