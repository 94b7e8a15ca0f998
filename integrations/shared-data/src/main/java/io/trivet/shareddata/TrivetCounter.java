package io.trivet.shareddata;

import io.trivet.api.NotDoneException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.Counter;

/** A counter in one key. An absent key counts as 0. */
record TrivetCounter(CompoundOperations store, String key) implements Counter {
    @Override
    public Future<Long> get() {
        return store.start(() -> store.client().get(key))
                .map(found ->
                        parse(found.map(entry -> Buffer.buffer(entry.value())).orElse(null)));
    }

    @Override
    public Future<Long> incrementAndGet() {
        return addAndGet(1);
    }

    @Override
    public Future<Long> getAndIncrement() {
        return getAndAdd(1);
    }

    @Override
    public Future<Long> decrementAndGet() {
        return addAndGet(-1);
    }

    @Override
    public Future<Long> addAndGet(long delta) {
        return store.start(() -> store.client().increment(key, delta));
    }

    @Override
    public Future<Long> getAndAdd(long delta) {
        return addAndGet(delta).map(sum -> sum - delta);
    }

    @Override
    public Future<Boolean> compareAndSet(long expected, long value) {
        return store.update(
                key,
                (stored, unchanged) -> parse(stored) == expected
                        ? store.client()
                                .put(key, Long.toString(value), unchanged)
                                .map(true)
                        : Future.succeededFuture(false));
    }

    private long parse(Buffer stored) {
        try {
            return stored == null ? 0 : Long.parseLong(stored.toString().strip());
        } catch (NumberFormatException foreign) {
            throw new NotDoneException(
                    "not-a-number",
                    "The counter '" + key
                            + "' is not a 64-bit integer. Nothing was changed. Delete or correct the key.");
        }
    }
}
