package io.trivet.simulation.model;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.link.LinkSettings;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunTrace;
import java.util.Optional;

/**
 * The clock, trace and counters that all clusters of a run share, and the place of one cluster among them.
 *
 * @param site present if the cluster is one of several linked sites
 * @param clockOffset how far the wall clocks of this cluster are ahead
 */
public record SimWorld(VirtualTime time, RunTrace trace, RunCounters counters, Optional<Site> site, long clockOffset) {
    /** The part of a linked site that its workers need. */
    public interface Site {
        LinkSettings settings();

        void onKnown(Bytes key, Row row);

        void onPurge(Bytes key, Row tombstone);
    }

    public static SimWorld of(RunOptions options) {
        VirtualTime time = new VirtualTime();
        return new SimWorld(time, new RunTrace(time, options.traced()), new RunCounters(), Optional.empty(), 0);
    }

    public SimWorld forSite(Site linked, long offset) {
        return new SimWorld(time, trace.named(linked.toString()), counters, Optional.of(linked), offset);
    }
}
