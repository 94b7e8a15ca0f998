package io.trivet.activity;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/** The counters and histograms of one period. Those of several periods or nodes can be added up. */
final class ActivityCounts {
    /** Each bucket is 20 % wider than the one before, so a percentile is off by at most 10 %. */
    private static final double LOG_GROWTH = Math.log(1.2);

    private static final int BUCKETS = 100;

    /** The counters, and then the buckets of each histogram. Nodes exchange them in this order. */
    private final long[] values = new long[(1 + Histogram.values().length) * BUCKETS];

    enum Count {
        READ,
        WRITE,
        LIST,
        BATCH,
        TRANSACTION,
        LOCK,
        ERRORS,
        FAILOVERS,
        CPU_MICROS
    }

    enum Histogram {
        REQUEST,
        EVENT_LOOP_DELAY,
        COMMIT;

        private int start() {
            return (1 + ordinal()) * BUCKETS;
        }
    }

    void add(Count count, long amount) {
        values[count.ordinal()] += amount;
    }

    long get(Count count) {
        return values[count.ordinal()];
    }

    ActivityCounts addAll(ActivityCounts other) {
        Arrays.setAll(values, index -> values[index] + other.values[index]);
        return this;
    }

    void record(Histogram histogram, long micros) {
        int bucket = (int) Math.round(Math.log(Math.max(1, micros)) / LOG_GROWTH);
        values[histogram.start() + Math.min(bucket, BUCKETS - 1)]++;
    }

    long samples(Histogram histogram) {
        return Arrays.stream(values, histogram.start(), histogram.start() + BUCKETS)
                .sum();
    }

    Optional<Long> percentileMicros(Histogram histogram, int percent) {
        double rank = Math.max(1, samples(histogram) * percent / 100.0);
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            rank -= values[histogram.start() + bucket];
            if (rank <= 0) {
                return Optional.of(Math.round(Math.exp(LOG_GROWTH * bucket)));
            }
        }
        return Optional.empty();
    }

    JsonObject requestsToJson(double seconds) {
        JsonObject kinds = new JsonObject();
        long requests = 0;
        for (Count kind : EnumSet.range(Count.READ, Count.LOCK)) {
            kinds.put(kind.name().toLowerCase(Locale.ROOT), get(kind) / seconds);
            requests += get(kind);
        }
        JsonObject json = JsonObject.of("requests_per_second", requests / seconds, "kinds", kinds);
        percentileMicros(Histogram.REQUEST, 50).ifPresent(micros -> json.put("p50_micros", micros));
        percentileMicros(Histogram.REQUEST, 99).ifPresent(micros -> json.put("p99_micros", micros));
        return json.put("errors_per_second", get(Count.ERRORS) / seconds).put("failovers", get(Count.FAILOVERS));
    }

    void write(ByteWriter out) {
        Arrays.stream(values).forEach(out::writeVarint);
    }

    static ActivityCounts read(ByteReader in) {
        ActivityCounts counts = new ActivityCounts();
        Arrays.setAll(counts.values, index -> in.readVarint());
        return counts;
    }
}
