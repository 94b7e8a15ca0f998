package io.trivet.simulation.cluster;

import io.trivet.fixture.VirtualTime;
import java.util.Optional;

/**
 * The clock, trace and counters that all clusters of a run share, and the place of one cluster among them.
 *
 * @param site present if the cluster is one of several linked sites
 * @param clockOffset how far the wall clocks of this cluster are ahead
 */
record SimWorld(VirtualTime time, RunTrace trace, RunCounters counters, Optional<SimSite> site, long clockOffset) {
    static SimWorld of(RunOptions options) {
        VirtualTime time = new VirtualTime();
        return new SimWorld(time, new RunTrace(time, options.traced()), new RunCounters(), Optional.empty(), 0);
    }

    SimWorld forSite(SimSite linked, long offset) {
        return new SimWorld(time, trace.named(linked.toString()), counters, Optional.of(linked), offset);
    }
}
