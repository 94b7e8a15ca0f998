package io.trivet.console;

import io.trivet.console.ProbeHttpClient.Reply;
import io.trivet.core.Scheduler;
import io.trivet.core.data.OperationId;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client as anybody might write one: it writes a number and reads it back, key after key, one call at a time. Nobody
 * else writes its keys, so it knows what it may read.
 */
final class ProbeClient {
    private static final long PAUSE_MILLIS = 60;

    private final ProbeHttpClient http;
    private final NodeOrder doors;
    private final Scheduler timing;
    private final Supplier<OperationId> ids;
    private final Listener listener;
    private final ProbeStats stats = new ProbeStats();
    private final ExpectedValues expected = new ExpectedValues();
    private List<String> keys;
    private int nextKey;
    private long lastValue;
    private boolean stopped;

    ProbeClient(
            ProbeHttpClient http,
            NodeOrder doors,
            List<String> keys,
            Scheduler timing,
            Supplier<OperationId> ids,
            Listener listener) {
        this.http = http;
        this.doors = doors;
        this.keys = keys;
        this.timing = timing;
        this.ids = ids;
        this.listener = listener;
    }

    /** Is told of every operation that was served. */
    @FunctionalInterface
    interface Listener {
        void served(String door, String key, boolean read);
    }

    void start() {
        if (stopped) {
            return;
        }
        String key = keys.get(nextKey++ % keys.size());
        write(key).eventually(() -> read(key)).onComplete(done -> timing.schedule(PAUSE_MILLIS, this::start));
    }

    /** From now on it goes round these. */
    void useKeys(List<String> newKeys) {
        keys = newKeys;
    }

    void stop() {
        stopped = true;
    }

    ProbeStats stats() {
        return stats;
    }

    private Future<Void> write(String key) {
        if (!expected.mayBeWritten(key, timing.wallClockMillis())) {
            return Future.succeededFuture();
        }
        OperationId id = ids.get();
        long value = ++lastValue;
        return attempt(key, false, door -> http.write(door, key, Long.toString(value), id))
                .onSuccess(said -> expected.acknowledged(key, value, timing.wallClockMillis()))
                .onFailure(failure -> expected.failed(key, timing.wallClockMillis()))
                .mapEmpty();
    }

    private Future<Reply> read(String key) {
        long minimum = expected.minimum(key, timing.wallClockMillis());
        return attempt(key, true, door -> http.read(door, key)).onSuccess(said -> {
            if (minimum > 0 && isOlder(said, minimum)) {
                stats.recordStaleRead();
            }
        });
    }

    /** Also when the key is gone: what is said then is no number. */
    private static boolean isOlder(Reply said, long minimum) {
        return !said.content().matches("\\d{1,18}") || Long.parseLong(said.content()) < minimum;
    }

    private Future<Reply> attempt(String key, boolean read, Function<NodeOrder.Target, Future<Reply>> call) {
        long startedAt = timing.nowMillis();
        return new ProbeRequest(doors, timing, stats, call)
                .run()
                .onSuccess(answer -> {
                    stats.recordSuccess(
                            timing.nowMillis() - startedAt, answer.door().name());
                    listener.served(answer.door().name(), key, read);
                })
                .map(ProbeRequest.Answer::said);
    }

    /**
     * What a client may expect of its keys, which nobody else writes. A write that failed may take effect later, and in the
     * place of a newer one. So until it cannot do that any more its key is only read.
     */
    static final class ExpectedValues {
        /** Operation ids are refused after 30 s. */
        private static final long IN_DOUBT_MILLIS = 35_000;
        /** Keys are gone ten minutes after they were written last. */
        private static final long NOT_EXPIRED_MILLIS = 540_000;

        private final Map<String, Acknowledged> acknowledged = new HashMap<>();
        private final Map<String, Long> inDoubtUntil = new HashMap<>();

        private record Acknowledged(long value, long at) {}

        void acknowledged(String key, long value, long now) {
            acknowledged.put(key, new Acknowledged(value, now));
        }

        void failed(String key, long now) {
            inDoubtUntil.put(key, now + IN_DOUBT_MILLIS);
        }

        boolean mayBeWritten(String key, long now) {
            return inDoubtUntil.getOrDefault(key, now) <= now;
        }

        /** What a read has to show at least; 0 when it may show anything, or nothing. */
        long minimum(String key, long now) {
            Acknowledged last = acknowledged.get(key);
            return last == null || now - last.at() > NOT_EXPIRED_MILLIS ? 0 : last.value();
        }
    }
}
