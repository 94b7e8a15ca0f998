package io.trivet.console.probe;

import io.trivet.console.probe.Caller.Said;
import io.trivet.core.Scheduler;
import io.trivet.core.data.OperationId;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client as anybody might write one: it writes a number and reads it back, key after key, one call at a time. Nobody
 * else writes its keys, so it knows what it may read.
 */
final class Client {
    private static final long REST = 60;

    private final Caller caller;
    private final Doors doors;
    private final Scheduler timing;
    private final Supplier<OperationId> ids;
    private final Passing passing;
    private final Notes notes = new Notes();
    private final Ledger ledger = new Ledger();
    private List<String> keys;
    private int turn;
    private long number;
    private boolean stopped;

    Client(
            Caller caller,
            Doors doors,
            List<String> keys,
            Scheduler timing,
            Supplier<OperationId> ids,
            Passing passing) {
        this.caller = caller;
        this.doors = doors;
        this.keys = keys;
        this.timing = timing;
        this.ids = ids;
        this.passing = passing;
    }

    /** Is told of every operation that was served. */
    @FunctionalInterface
    interface Passing {
        void passed(String door, String key, boolean read);
    }

    void start() {
        if (stopped) {
            return;
        }
        String key = keys.get(turn++ % keys.size());
        write(key).eventually(() -> read(key)).onComplete(done -> timing.schedule(REST, this::start));
    }

    /** From now on it goes round these. */
    void goRound(List<String> others) {
        keys = others;
    }

    void stop() {
        stopped = true;
    }

    Notes notes() {
        return notes;
    }

    private Future<Void> write(String key) {
        if (!ledger.mayBeWritten(key, timing.wallClockMillis())) {
            return Future.succeededFuture();
        }
        OperationId id = ids.get();
        long value = ++number;
        return attempt(key, false, door -> caller.write(door, key, Long.toString(value), id))
                .onSuccess(said -> ledger.acknowledged(key, value, timing.wallClockMillis()))
                .onFailure(failure -> ledger.failed(key, timing.wallClockMillis()))
                .mapEmpty();
    }

    private Future<Said> read(String key) {
        long least = ledger.least(key, timing.wallClockMillis());
        return attempt(key, true, door -> caller.read(door, key)).onSuccess(said -> {
            if (least > 0 && isOlder(said, least)) {
                notes.wrong();
            }
        });
    }

    /** Also when the key is gone: what is said then is no number. */
    private static boolean isOlder(Said said, long least) {
        return !said.content().matches("\\d{1,18}") || Long.parseLong(said.content()) < least;
    }

    private Future<Said> attempt(String key, boolean read, Function<Door, Future<Said>> call) {
        long begun = timing.nowMillis();
        return new Hedge(doors, timing, notes, call)
                .run()
                .onSuccess(answer -> {
                    notes.served(timing.nowMillis() - begun, answer.door().name());
                    passing.passed(answer.door().name(), key, read);
                })
                .map(Hedge.Answer::said);
    }
}
