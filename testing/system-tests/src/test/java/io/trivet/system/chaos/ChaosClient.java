package io.trivet.system.chaos;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.system.check.HttpCallMapper;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.load.CheckingClient;
import io.trivet.system.load.RetriedOperation;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/** Sends random operations, one at a time. The results are recorded and checked at the end of the run. */
final class ChaosClient {
    private static final int HOT_KEYS = 4;
    private static final int RETURN_HOME_ONE_IN = 50;

    private final RetriedOperation.Sender home;
    private final boolean pinned;
    private final long pauseMillis;
    private final List<String> keys;
    private final SplittableRandom random;
    private final LongSupplier numbers;
    private final Map<String, RowStamp> stamps = new HashMap<>();
    private final Promise<Void> end = Promise.promise();
    private CheckingClient client;
    private boolean running = true;

    /**
     * @param pinned whether to always try the home node first, so that requests are waiting when that node resumes.
     *     Otherwise the client stays for a while with the node that responded.
     * @param numbers supplies unique numbers, so that no value is written twice
     */
    ChaosClient(
            RetriedOperation.Sender home,
            boolean pinned,
            long pauseMillis,
            List<String> keys,
            SplittableRandom random,
            LongSupplier numbers) {
        this.home = home;
        this.pinned = pinned;
        this.pauseMillis = pauseMillis;
        this.client = new CheckingClient(home);
        this.keys = keys;
        this.random = random;
        this.numbers = numbers;
    }

    /** The future completes after {@link #stop}, or fails on an invalid response. */
    Future<Void> start() {
        next();
        return end.future();
    }

    void stop() {
        running = false;
    }

    private void next() {
        if (!running) {
            end.complete();
            return;
        }
        step().onSuccess(done -> {
                    switchTo(done.through());
                    if (pauseMillis == 0) {
                        next();
                    } else {
                        home.vertx().setTimer(pauseMillis, timer -> next());
                    }
                })
                .onFailure(end::tryFail);
    }

    private void switchTo(NodeUnderTest answered) {
        if (!pinned) {
            client = new CheckingClient(random.nextInt(RETURN_HOME_ONE_IN) == 0 ? home : home.at(answered));
        }
    }

    /**
     * Half of the operations use a few hot keys, to cause conflicts. Pinned clients mostly read, because a resumed
     * leader is the most likely source of a stale value.
     */
    private Future<RetriedOperation.Completion> step() {
        String key = keys.get(random.nextInt(random.nextInt(2) == 0 ? HOT_KEYS : keys.size()));
        int draw = random.nextInt(100);
        if (draw < (pinned ? 70 : 40)) {
            return client.perform(key, new Operation.Action.Get(), Precondition.NONE)
                    .onSuccess(completion -> rememberStamp(key, completion));
        }
        if (draw < (pinned ? 75 : 50)) {
            return client.perform(key, put(), Precondition.NONE);
        }
        if (draw < (pinned ? 85 : 75)) {
            return client.perform(
                    key, random.nextInt(8) == 0 ? new Operation.Action.Delete() : put(), ifUnchanged(key));
        }
        if (draw < 97) {
            return client.perform(key, new Operation.Action.Increment(1 + random.nextInt(3)), Precondition.NONE);
        }
        return client.perform(key, new Operation.Action.Delete(), Precondition.NONE);
    }

    private void rememberStamp(String key, RetriedOperation.Completion completion) {
        if (completion.kind() == RetriedOperation.Kind.DONE) {
            Answer answer = completion.answer();
            HttpCallMapper.stamp(answer).ifPresentOrElse(stamp -> stamps.put(key, stamp), () -> stamps.remove(key));
        }
    }

    private Precondition ifUnchanged(String key) {
        return stamps.containsKey(key) ? Precondition.ifMatch(stamps.get(key)) : Precondition.ifAbsent();
    }

    /** The values are far apart, so that increments never turn one value into another. */
    private Operation.Action put() {
        return new Operation.Action.Put(
                Bytes.utf8(Long.toString(numbers.getAsLong() * 1_000_000)), "text/plain", Operation.Action.NO_TTL);
    }
}
