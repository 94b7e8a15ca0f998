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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures availability like an ordinary HTTP client: writes increasing numbers to its keys and reads them back. It is
 * the only writer of these keys, so it can detect stale reads.
 */
final class ProbeClient {
    private static final long PAUSE_MILLIS = 60;

    private final ProbeHttpClient http;
    private final ProbeNodeOrder nodeOrder;
    private final Scheduler scheduler;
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
            ProbeNodeOrder nodeOrder,
            List<String> keys,
            Scheduler scheduler,
            Supplier<OperationId> ids,
            Listener listener) {
        this.http = http;
        this.nodeOrder = nodeOrder;
        this.keys = keys;
        this.scheduler = scheduler;
        this.ids = ids;
        this.listener = listener;
    }

    @FunctionalInterface
    interface Listener {
        void served(String target, String key, boolean read);
    }

    void start() {
        if (stopped) {
            return;
        }
        String key = keys.get(nextKey++ % keys.size());
        write(key).eventually(() -> read(key)).onComplete(done -> scheduler.schedule(PAUSE_MILLIS, this::start));
    }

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
        if (!expected.mayBeWritten(key, scheduler.nowMillis())) {
            return Future.succeededFuture();
        }
        OperationId id = expected.idFor(key, ids.get());
        long value = ++lastValue;
        return attempt(
                        key,
                        false,
                        target -> http.write(target, key, Long.toString(value), id)
                                .onSuccess(reply -> expected.noteNewestId(key, reply)))
                .onSuccess(reply -> expected.acknowledged(key, value, scheduler.wallClockMillis()))
                .onFailure(failure -> expected.failed(key, scheduler.nowMillis()))
                .mapEmpty();
    }

    private Future<Reply> read(String key) {
        long minimum = expected.minimum(key, scheduler.wallClockMillis());
        return attempt(key, true, target -> http.read(target, key)).onSuccess(reply -> {
            if (minimum > 0 && isStale(reply, minimum)) {
                stats.recordStaleRead();
            }
        });
    }

    /** A missing key also counts as stale: the body of that response is not a number. */
    private static boolean isStale(Reply reply, long minimum) {
        return !reply.content().matches("\\d{1,18}") || Long.parseLong(reply.content()) < minimum;
    }

    private Future<Reply> attempt(String key, boolean read, Function<ProbeNodeOrder.Target, Future<Reply>> call) {
        long startedAt = scheduler.nowMillis();
        stats.recordStart(startedAt);
        return new ProbeRequest(nodeOrder, scheduler, stats, call)
                .run()
                .onSuccess(answer -> {
                    stats.recordSuccess(
                            scheduler.nowMillis() - startedAt, answer.target().name());
                    listener.served(answer.target().name(), key, read);
                })
                .map(ProbeRequest.Answer::reply);
    }

    /**
     * Tracks the values that reads must return. A failed write may still take effect later and overwrite a newer value.
     * Its key is therefore not written until that has become impossible.
     */
    static final class ExpectedValues {
        /** Longer than the 30 s after which the cluster rejects an idempotency key. */
        private static final long IN_DOUBT_MILLIS = 35_000;
        /** Shorter than the keys' TTL of ten minutes. */
        private static final long NOT_EXPIRED_MILLIS = 540_000;

        private static final Pattern NEWEST_TIME = Pattern.compile("\"newest_time_ms\": ?(\\d{1,15})");

        private final Map<String, Long> newestIdMillis = new HashMap<>();
        private final Map<String, Acknowledged> acknowledged = new HashMap<>();
        private final Map<String, Long> inDoubtUntil = new HashMap<>();

        private record Acknowledged(long value, long at) {}

        void acknowledged(String key, long value, long now) {
            acknowledged.put(key, new Acknowledged(value, now));
        }

        void noteNewestId(String key, Reply reply) {
            Matcher reported = NEWEST_TIME.matcher(reply.content());
            if (reported.find()) {
                newestIdMillis.put(key, Long.parseLong(reported.group(1)));
            }
        }

        /** After the clocks were ahead, a key accepts only ids that follow the time that it has reported. */
        OperationId idFor(String key, OperationId current) {
            long millis = Math.max(current.timeMillis(), newestIdMillis.merge(key, 1L, Long::sum));
            return OperationId.of(millis, current.high(), current.low());
        }

        void failed(String key, long now) {
            inDoubtUntil.put(key, now + IN_DOUBT_MILLIS);
        }

        boolean mayBeWritten(String key, long now) {
            return inDoubtUntil.getOrDefault(key, now) <= now;
        }

        /** The lowest value that a read may return, or 0 if any result is acceptable. */
        long minimum(String key, long now) {
            Acknowledged last = acknowledged.get(key);
            return last == null || now - last.at() > NOT_EXPIRED_MILLIS ? 0 : last.value();
        }
    }
}
