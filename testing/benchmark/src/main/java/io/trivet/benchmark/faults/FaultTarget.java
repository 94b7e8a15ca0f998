package io.trivet.benchmark.faults;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/** A running cluster that {@link AvailabilityDemo} measures and injects faults into. */
interface FaultTarget extends AutoCloseable {
    String title();

    List<EntryPoint> entryPoints();

    CounterStore store();

    /** Chooses keys for one client, spread evenly over the leaders. */
    Future<List<String>> keys(String client, int count);

    /** Returns the faults that {@code --faults} cycles through. */
    List<String> faultRotation();

    /** Resolves a text such as {@code pause w2} or {@code kill leader} against the cluster's current state. */
    Future<Fault> fault(String text);

    Future<Boolean> isReady(EntryPoint entryPoint);

    /** Whether the cluster is healthy and balanced, so that the next round starts from the same state. */
    Future<Boolean> isFullyRecovered();

    @Override
    void close();

    /** The node that a client sends all its requests to. Clients never switch to another node. */
    record EntryPoint(String name, int port) {
        @Override
        public String toString() {
            return name + " (port " + port + ")";
        }
    }

    /**
     * A fault and its repair. Both actions block until they are done.
     *
     * @param kind groups similar faults in the summary
     * @param offline the entry points that the fault takes down
     */
    record Fault(String description, String kind, Set<EntryPoint> offline, Runnable inject, Runnable repair) {}
}
