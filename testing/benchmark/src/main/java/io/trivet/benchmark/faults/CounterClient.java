package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.CounterChecker.Violation;
import io.trivet.benchmark.faults.CounterStore.Counter;
import io.trivet.benchmark.faults.CounterStore.WriteOutcome;
import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** A client that reads and increments its own counters in turn. It retries a counter until the increment succeeds. */
final class CounterClient {
    private final String name;
    private final EntryPoint entryPoint;
    private final List<CounterChecker> keys;
    private final CounterStore store;
    private final Listener listener;
    private int increments;

    interface Listener {
        void succeeded(String client);

        void violated(String client, Violation violation);
    }

    CounterClient(
            String name, EntryPoint entryPoint, List<CounterChecker> keys, CounterStore store, Listener listener) {
        this.name = name;
        this.entryPoint = entryPoint;
        this.keys = List.copyOf(keys);
        this.store = store;
        this.listener = listener;
    }

    List<CounterChecker> keys() {
        return keys;
    }

    /** Completes with true if the store acknowledged the increment. */
    Future<Boolean> readAndIncrement() {
        CounterChecker key = keys.get(increments % keys.size());
        return store.read(entryPoint, key.key())
                .compose(current -> {
                    report(key.checkRead(current));
                    if (store.countsReads()) {
                        listener.succeeded(name);
                    }
                    return write(key, current);
                })
                .recover(CounterClient::ignoreNoAnswer);
    }

    private Future<Boolean> write(CounterChecker key, Counter current) {
        return store.write(entryPoint, key.key(), current).map(outcome -> {
            report(key.checkWrite(current.value() + 1, outcome));
            boolean done = outcome == WriteOutcome.DONE;
            if (done) {
                increments++;
                listener.succeeded(name);
            }
            return done;
        });
    }

    private static Future<Boolean> ignoreNoAnswer(Throwable failure) {
        return failure instanceof CounterStore.NoAnswerException
                ? Future.succeededFuture(false)
                : Future.failedFuture(failure);
    }

    /** Call this only after the load has stopped. */
    Future<Void> checkFinalValue(CounterChecker key) {
        return store.read(entryPoint, key.key()).map(current -> {
            report(key.checkFinalRead(current));
            return null;
        });
    }

    private void report(Optional<Violation> violation) {
        violation.ifPresent(each -> listener.violated(name, each));
    }
}
