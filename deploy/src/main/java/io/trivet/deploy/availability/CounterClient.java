package io.trivet.deploy.availability;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Goes round its own keys: reads one, and counts it up. It stays at a key until that is done. */
final class CounterClient {
    private final String name;
    private final FaultTarget.EntryPoint entryPoint;
    private final List<CounterChecker> keys;
    private final CounterStore store;
    private final Listener listener;
    private int increments;

    /** Who is told what it gets. */
    interface Listener {
        void succeeded(String client);

        void violated(String client, CounterChecker.Violation violation);
    }

    CounterClient(
            String name,
            FaultTarget.EntryPoint entryPoint,
            List<CounterChecker> keys,
            CounterStore store,
            Listener listener) {
        this.name = name;
        this.entryPoint = entryPoint;
        this.keys = List.copyOf(keys);
        this.store = store;
        this.listener = listener;
    }

    List<CounterChecker> keys() {
        return keys;
    }

    /** Whether the number was counted up, and acknowledged. */
    Future<Boolean> readAndIncrement() {
        CounterChecker key = keys.get(increments % keys.size());
        return store.read(entryPoint, key.key())
                .compose(current -> {
                    report(key.checkRead(current));
                    listener.succeeded(name);
                    return write(key, current);
                })
                .recover(CounterClient::ignoreNoAnswer);
    }

    private Future<Boolean> write(CounterChecker key, CounterStore.Counter current) {
        return store.write(entryPoint, key.key(), current).map(outcome -> {
            report(key.checkWrite(current.value() + 1, outcome));
            boolean done = outcome == CounterStore.WriteOutcome.DONE;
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

    /** The last look at a key, when nothing is written any more. */
    Future<Void> checkFinalValue(CounterChecker key) {
        return store.read(entryPoint, key.key()).map(current -> {
            report(key.checkFinalRead(current));
            return null;
        });
    }

    private void report(Optional<CounterChecker.Violation> violation) {
        violation.ifPresent(each -> listener.violated(name, each));
    }
}
