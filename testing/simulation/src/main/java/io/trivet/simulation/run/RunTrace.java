package io.trivet.simulation.run;

import io.trivet.fixture.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Collects one line of text for each event of a run, if tracing is enabled. */
public final class RunTrace {
    private final VirtualTime time;
    private final boolean enabled;
    private final String prefix;
    private final List<String> lines;

    public RunTrace(VirtualTime time, boolean enabled) {
        this(time, enabled, "", new ArrayList<>());
    }

    private RunTrace(VirtualTime time, boolean enabled, String prefix, List<String> lines) {
        this.time = time;
        this.enabled = enabled;
        this.prefix = prefix;
        this.lines = lines;
    }

    /** Returns a trace that adds to the same lines, and starts each with this name. */
    public RunTrace named(String name) {
        return new RunTrace(time, enabled, name + ": ", lines);
    }

    public void add(Supplier<String> line) {
        if (enabled) {
            lines.add(String.format("%6d  %s", time.now(), prefix + line.get()));
        }
    }

    public List<String> lines() {
        return lines;
    }
}
