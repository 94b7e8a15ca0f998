package io.trivet.system.load;

import io.trivet.core.data.Precondition;
import io.trivet.system.check.ClientSeconds;
import io.trivet.system.check.HttpCallMapper;
import io.trivet.system.check.KeyVersionChecker;
import io.trivet.system.cluster.TestHttpClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Cycles through the keys, reading and then updating each one. */
final class SteadyLoadClient {
    /** Leaves some CPU time for the cluster, whose nine processes may share two cores. */
    private static final long BETWEEN_VISITS_MILLIS = 4;

    private static final int UNCONDITIONAL_ONE_IN = 4;

    private final Vertx vertx;
    private final CheckingClient client;
    private final String name;
    private final List<KeyVersionChecker> keys;
    private final Random random;
    private final ClientSeconds seconds;
    private Promise<Void> end = Promise.promise();
    private boolean running;
    private int visits;
    private int writes;
    private long lastSuccess;
    private long longestGap;

    SteadyLoadClient(RetriedOperation.Sender sender, String name, List<KeyVersionChecker> keys, ClientSeconds seconds) {
        this.vertx = sender.vertx();
        this.client = new CheckingClient(sender);
        this.name = name;
        this.keys = new ArrayList<>(keys);
        this.seconds = seconds;
        this.random = new Random(name.hashCode());
        Collections.shuffle(this.keys, random);
    }

    /** The future completes after {@link #stop}, or fails on the first violation. */
    Future<Void> start() {
        running = true;
        end = Promise.promise();
        resetStatistics();
        seconds.started(name, System.nanoTime());
        visit();
        return end.future();
    }

    void stop() {
        running = false;
        seconds.stopped(name, System.nanoTime());
    }

    void nodeDown() {
        seconds.nodeDown(name, System.nanoTime());
    }

    void nodeUp() {
        if (running) {
            seconds.started(name, System.nanoTime());
        }
    }

    private void visit() {
        if (!running) {
            end.complete();
            return;
        }
        KeyVersionChecker history = keys.get(visits % keys.size());
        visits++;
        serve(history)
                .onSuccess(done -> vertx.setTimer(BETWEEN_VISITS_MILLIS, timer -> visit()))
                .onFailure(end::tryFail);
    }

    private Future<?> serve(KeyVersionChecker history) {
        return client.read(history).compose(answer -> {
            if (answer.isEmpty()) {
                return Future.succeededFuture();
            }
            succeeded();
            return change(history, answer.get()).onSuccess(kind -> {
                if (kind == RetriedOperation.Kind.DONE || kind == RetriedOperation.Kind.DECLINED) {
                    succeeded();
                }
            });
        });
    }

    private Future<RetriedOperation.Kind> change(KeyVersionChecker history, TestHttpClient.Answer read) {
        writes++;
        if (history.isCounter()) {
            return client.increment(history);
        }
        String value = name + " number " + writes;
        if (random.nextInt(UNCONDITIONAL_ONE_IN) == 0) {
            return client.put(history, value, Precondition.NONE);
        }
        return client.put(
                history,
                value,
                HttpCallMapper.stamp(read).map(Precondition::ifMatch).orElse(Precondition.ifAbsent()));
    }

    private void succeeded() {
        longestGap = longestGap();
        lastSuccess = System.nanoTime();
        seconds.succeeded(name, lastSuccess);
    }

    void resetStatistics() {
        lastSuccess = System.nanoTime();
        longestGap = 0;
    }

    /** Returns the longest time without a success in nanoseconds, including the current gap. */
    long longestGap() {
        return Math.max(longestGap, System.nanoTime() - lastSuccess);
    }

    String name() {
        return name;
    }
}
