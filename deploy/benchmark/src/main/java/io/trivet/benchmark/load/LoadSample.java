package io.trivet.benchmark.load;

import java.util.List;

/**
 * What one load found.
 *
 * @param operations that were acknowledged
 * @param errors operations that were not: refused, broken off, or without an answer
 * @param remarks what must not be overlooked
 */
public record LoadSample(
        long operations, long errors, double seconds, LatencyHistogram latencies, List<String> remarks) {
    /** That of several at the same time. */
    public static LoadSample merged(List<LoadSample> all) {
        return new LoadSample(
                all.stream().mapToLong(LoadSample::operations).sum(),
                all.stream().mapToLong(LoadSample::errors).sum(),
                all.stream().mapToDouble(LoadSample::seconds).average().orElse(0),
                LatencyHistogram.merged(all.stream().map(LoadSample::latencies).toList()),
                all.stream().flatMap(each -> each.remarks.stream()).toList());
    }

    public double rate() {
        return seconds == 0 ? 0 : operations / seconds;
    }
}
