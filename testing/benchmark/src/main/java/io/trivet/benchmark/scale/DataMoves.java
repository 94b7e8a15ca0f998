package io.trivet.benchmark.scale;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.LocalTrivet;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures how much a refill slows the clients down, and how fast rows move on an idle cluster. */
record DataMoves(LocalTrivet trivet, BenchmarkContext context, ScaleFigures figures, DataSet data) {
    private static final int REFILLED = 2;
    private static final Duration SAMPLE_TIME = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofHours(3);

    void run(Duration warmUp) {
        refillUnderLoad(warmUp);
        addWorker();
    }

    private void refillUnderLoad(Duration warmUp) {
        Measurement measurement = new Measurement(Workload.MIX, data, KeyGrowth.CONNECTIONS, Subject.TRIVET);
        Load load = context.wrk(measurement, "trivet", trivet.portsWithout(REFILLED), 0);
        load.warmUp(warmUp);
        String before = name("operations per second before a refill");
        figures.measure(before, trivet, load);

        trivet.runLocal("replace", "w" + REFILLED, "-d", "--yes");
        List<LoadSample> samples = new ArrayList<>();
        double seconds = awaitMoves(() -> samples.add(load.run(SAMPLE_TIME)));
        samples.forEach(figures::countErrors);
        String during = name("operations per second during a refill");
        figures.add(
                during, samples.stream().mapToDouble(LoadSample::rate).average().orElse(0));
        figures.add(name("seconds for this refill"), seconds);
        figures.compare(during, before);
    }

    /** Removes the worker again, so that later measurements have the same cluster. */
    private void addWorker() {
        int added = trivet.workers() + 1;
        trivet.runLocal("add");
        long rowsBefore = trivet.countRows(added);
        double seconds = awaitMoves(() -> context.cancellation().sleep(POLL_INTERVAL));
        String moved = name("rows moved per second");
        figures.add(moved, (trivet.countRows(added) - rowsBefore) / seconds);
        figures.compare(moved, name(KeyGrowth.LOADING));
        trivet.runLocal("remove", "w" + added, "--yes");
    }

    /** Repeats the step until no partition moves any more, and returns the seconds that this took. */
    private double awaitMoves(Runnable step) {
        long startNanos = System.nanoTime();
        do {
            step.run();
            if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                throw new UserError("The moves did not end within " + TIMEOUT.toHours() + " hours.");
            }
        } while (!trivet.isSettled());
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private String name(String figure) {
        return KeyGrowth.name(Subject.TRIVET, data, figure);
    }
}
