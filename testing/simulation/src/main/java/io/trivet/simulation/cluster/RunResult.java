package io.trivet.simulation.cluster;

import java.util.List;
import java.util.Optional;

/** The result of one run. The trace and the digest are filled only if {@link RunOptions} asked for them. */
public record RunResult(
        long seed, String profile, Optional<String> violation, RunCounters counters, List<String> trace, long digest) {}
