package io.trivet.deploy.availability;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/** A store that is there to be measured, and how it is broken. */
interface FaultTarget extends AutoCloseable {
    /** What it is, in a few words. */
    String title();

    List<EntryPoint> entryPoints();

    CounterStore store();

    /** So many keys for one client, spread over whoever leads them. */
    Future<List<String>> keys(String client, int count);

    /** What is broken when nothing else is asked for: one after the other, and from the beginning again. */
    List<String> faultRotation();

    /** What is typed, such as {@code pause w2}; who that is may depend on the moment. */
    Future<Fault> fault(String text);

    /** Whether this entry point is to be expected to serve. */
    Future<Boolean> isReady(EntryPoint entryPoint);

    /** Whether nothing is left to be done after a fault, so that the next one meets all of it. */
    Future<Boolean> isFullyRecovered();

    @Override
    void close();

    /** Where a client asks: one port, and no other in its stead. */
    record EntryPoint(String name, int port) {
        static final String HOST = "127.0.0.1";

        @Override
        public String toString() {
            return name + " (port " + port + ")";
        }
    }

    /**
     * Something that is broken and mended again.
     *
     * @param description what is done, and to what
     * @param kind what it is summed up under
     * @param offline entry points that are broken themselves
     * @param inject does it; both return when it is done, and throw a Refusal if it cannot be
     */
    record Fault(String description, String kind, Set<EntryPoint> offline, Runnable inject, Runnable repair) {}
}
