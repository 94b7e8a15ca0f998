package io.trivet.simulation.cluster;

import io.trivet.simulation.world.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** What happened in a run, line by line, if that was asked for. */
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
