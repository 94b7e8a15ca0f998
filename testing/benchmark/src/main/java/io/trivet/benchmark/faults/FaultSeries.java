package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.AvailabilityResult.Summary;
import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.benchmark.faults.FaultTarget.Fault;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.trivet.support.BlockingWait;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Injects and repairs one fault after another while the load runs. Blocks the calling thread. */
final class FaultSeries {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /** Long enough to restart a killed node on a busy machine. */
    private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(3);
    /** Long enough to move replicas back to a restarted worker. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);

    private final Vertx vertx;
    private final FaultTarget target;
    private final LoadGenerator load;
    private final AvailabilityOptions.Phases phases;
    private final TextReport report;
    private final Cancellation cancellation;
    private long drawnNanos;

    FaultSeries(
            Vertx vertx,
            FaultTarget target,
            LoadGenerator load,
            AvailabilityOptions.Phases phases,
            TextReport report,
            Cancellation cancellation) {
        this.vertx = vertx;
        this.target = target;
        this.load = load;
        this.phases = phases;
        this.report = report;
        this.cancellation = cancellation;
    }

    /** Runs one round per fault. Repeats void rounds, up to twice the planned number of rounds in total. */
    List<FaultRound> run(List<String> faults) {
        List<FaultRound> rounds = new ArrayList<>();
        Deque<String> remaining = new ArrayDeque<>(faults);
        try {
            while (!remaining.isEmpty()) {
                String heading = "Round %d of %d: ".formatted(rounds.size() + 1, rounds.size() + remaining.size());
                String fault = remaining.removeFirst();
                FaultRound round = runRound(fault, heading);
                rounds.add(round);
                if (round.faultWindow().isVoid() && rounds.size() + remaining.size() < 2 * faults.size()) {
                    report.println("  This machine stalled, so the round is void and will be repeated.");
                    remaining.addLast(fault);
                }
            }
            return rounds;
        } catch (UserError e) {
            // After Ctrl-C, the user still wants the results so far.
            if (!rounds.isEmpty()) {
                report.printSummaries(Summary.of(rounds));
            }
            throw e;
        }
    }

    private FaultRound runRound(String text, String heading) {
        awaitFullRecovery();
        Fault fault = await("Preparing the fault", target.fault(text));
        report.println("\n" + heading + fault.description());
        RoundRecorder recorder = load.startRecording();
        Runnable refresh = () -> refresh(fault, recorder);
        // Vary the fault's position within its second, so that the per-second counts are not biased.
        long jitter = ThreadLocalRandom.current().nextLong(ClientTimeline.NANOS_PER_SECOND);
        waitUntil(recorder.origin() + phases.before().toNanos() + jitter, refresh);
        try {
            recorder.faultInjected(fault, System.nanoTime());
            inject(fault, refresh);
            waitUntil(System.nanoTime() + phases.during().toNanos(), refresh);
        } finally {
            recorder.repairStarted(System.nanoTime());
            repair(fault, refresh);
        }
        waitUntil(System.nanoTime() + phases.after().toNanos(), refresh);
        FaultRound round = recorder.snapshot(fault, System.nanoTime());
        report.draw(round);
        return round;
    }

    private void inject(Fault fault, Runnable refresh) {
        Future<?> done = runInBackground(fault.inject());
        long startNanos = System.nanoTime();
        while (!done.isComplete()) {
            if (System.nanoTime() - startNanos > ACTION_TIMEOUT.toNanos()) {
                throw new UserError(
                        "'" + fault.description() + "' did not finish within " + ACTION_TIMEOUT.toSeconds() + " s.");
            }
            tick(refresh);
        }
        await("Injecting the fault", done);
    }

    /** Completes even after Ctrl-C. Otherwise the cluster would stay broken. */
    private void repair(Fault fault, Runnable refresh) {
        Future<?> done = runInBackground(fault.repair());
        while (!done.isComplete() && !cancellation.await(POLL_INTERVAL)) {
            refresh.run();
        }
        await("Repairing the fault", done);
    }

    private Future<?> runInBackground(Runnable action) {
        return vertx.executeBlocking(() -> {
            action.run();
            return true;
        });
    }

    private void waitUntil(long deadlineNanos, Runnable refresh) {
        while (System.nanoTime() - deadlineNanos < 0) {
            tick(refresh);
        }
    }

    private void tick(Runnable refresh) {
        if (load.hasFailed()) {
            await("Running the clients", load.stop());
        }
        refresh.run();
        cancellation.sleep(POLL_INTERVAL);
    }

    /** Checks whether the repaired nodes are ready, and redraws the round once a second. */
    private void refresh(Fault fault, RoundRecorder recorder) {
        if (recorder.hasRepairStarted()) {
            for (EntryPoint node : fault.offline()) {
                target.isReady(node).onSuccess(ready -> recorder.readinessChecked(node, ready, System.nanoTime()));
            }
        }
        if (report.canRedraw() && System.nanoTime() - drawnNanos > ClientTimeline.NANOS_PER_SECOND) {
            drawnNanos = System.nanoTime();
            report.draw(recorder.snapshot(fault, drawnNanos));
        }
    }

    void awaitFullRecovery() {
        long startNanos = System.nanoTime();
        while (!await("Checking the cluster", target.isFullyRecovered())) {
            if (System.nanoTime() - startNanos > RECOVERY_TIMEOUT.toNanos()) {
                throw new UserError("The cluster is not fully healthy after " + RECOVERY_TIMEOUT.toSeconds()
                        + " s, so no more faults are injected. Check its status and logs.");
            }
            cancellation.sleep(POLL_INTERVAL);
        }
    }

    private static <T> T await(String activity, Future<T> future) {
        return BlockingWait.result(activity, ACTION_TIMEOUT, future);
    }
}
