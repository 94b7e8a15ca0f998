package io.trivet.benchmark.load;

import java.util.List;

/**
 * The counts and latencies from one run of a load.
 *
 * @param operations the number of acknowledged operations
 * @param errors the number of operations that were rejected, aborted or unanswered
 * @param remarks descriptions of the errors, for the report
 */
public record LoadSample(
        long operations, long errors, double seconds, LatencyHistogram latencies, List<String> remarks) {
    /** Combines samples that were taken concurrently. */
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
