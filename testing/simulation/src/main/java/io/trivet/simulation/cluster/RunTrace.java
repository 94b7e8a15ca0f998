package io.trivet.simulation.cluster;

import io.trivet.fixture.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Collects one line of text for each event of a run, if tracing is enabled. */
final class RunTrace {
    private final VirtualTime time;
    private final boolean enabled;
    private final List<String> lines = new ArrayList<>();

    RunTrace(VirtualTime time, boolean enabled) {
        this.time = time;
        this.enabled = enabled;
    }

    void add(Supplier<String> line) {
        if (enabled) {
            lines.add(String.format("%6d  %s", time.now(), line.get()));
        }
    }

    List<String> lines() {
        return lines;
    }
}
