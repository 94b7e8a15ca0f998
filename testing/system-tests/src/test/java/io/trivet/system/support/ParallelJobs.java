package io.trivet.system.support;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Runs asynchronous jobs with limited concurrency, and stops at the first failure. */
public final class ParallelJobs {
    private final int jobs;
    private final IntFunction<Future<?>> work;
    private int next;

    private ParallelJobs(int jobs, IntFunction<Future<?>> work) {
        this.jobs = jobs;
        this.work = work;
    }

    /** Jobs are numbered from 0. Call this on the event loop that completes them. */
    public static Future<Void> run(int jobs, int concurrency, IntFunction<Future<?>> work) {
        ParallelJobs runner = new ParallelJobs(jobs, work);
        return Future.all(IntStream.range(0, concurrency)
                        .mapToObj(each -> runner.begin())
                        .toList())
                .mapEmpty();
    }

    private Future<Void> begin() {
        Promise<Void> end = Promise.promise();
        runNext(end);
        return end.future();
    }

    private void runNext(Promise<Void> end) {
        if (next >= jobs) {
            end.complete();
            return;
        }
        work.apply(next++).onSuccess(done -> runNext(end)).onFailure(failure -> {
            next = jobs;
            end.fail(failure);
        });
    }
}
