package io.trivet.doctor;

import io.trivet.core.Scheduler;
import io.trivet.membership.NodeInfo;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.NodeFacts.Link;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures the round trip to another node and the difference between the two clocks, as NTP does. */
record LinkProbe(RpcEndpoint endpoint, Scheduler scheduler, LongSupplier systemClock, Predicate<String> isRelayed) {
    static final long TIMEOUT_MILLIS = 1_000;

    /** The fastest round trip has waited least for a busy event loop. */
    private static final int ROUND_TRIPS = 5;

    /** Never fails. The result is empty if the node does not answer. */
    Future<Optional<Link>> measure(NodeInfo node) {
        return fastest(node, ROUND_TRIPS, scheduler.nowMillis() + TIMEOUT_MILLIS);
    }

    private Future<Optional<Link>> fastest(NodeInfo node, int roundTrips, long deadline) {
        if (roundTrips == 0) {
            return Future.succeededFuture(Optional.empty());
        }
        return roundTrip(node, deadline - scheduler.nowMillis())
                .compose(first -> fastest(node, roundTrips - 1, deadline)
                        .map(later -> Stream.concat(Stream.of(first), later.stream())
                                // One direct round trip is enough, because a busy node may be relayed for a moment.
                                .min(Comparator.comparing(Link::relayed).thenComparing(Link::roundTripMicros))))
                .otherwise(Optional.empty());
    }

    private Future<Link> roundTrip(NodeInfo node, long timeoutMillis) {
        String address = node.address(EventBusAddresses.MAIN_ENDPOINT);
        boolean relayed = isRelayed.test(address);
        long sentAtNanos = System.nanoTime();
        long sentAtMillis = systemClock.getAsLong();
        return endpoint.send(address, new RpcRequest.GetClock(), timeoutMillis).map(response -> {
            long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - sentAtNanos);
            long halfway = (sentAtMillis + systemClock.getAsLong()) / 2;
            return new Link(node.name(), micros, relayed, response.wallClockMillis() - halfway);
        });
    }
}
