package io.trivet.client.impl.call;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.RequestOptions;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * One address with its connections and its health. Probes carry no token, and have a connection of their own.
 *
 * <p>An advertised address may lead to another program in the client's network. So it gets no call until a probe has
 * returned the node's id.
 */
public final class RemoteNode {
    private static final long PROBE_TIMEOUT_MILLIS = 5_000;
    private static final long MAX_PROBE_PAUSE_MILLIS = 5_000;
    private static final int MAX_PROBE_BYTES = 64 << 10;

    /** A node that has never answered faster was frozen or cold, rather than distant. */
    private static final long MAX_ROUND_TRIP_MILLIS = 400;

    private final CallDispatcher client;
    private final NodeAddress address;
    private final String expectedId;
    private final ConnectionPool calls;
    private final ConnectionPool longPolls;
    private final ConnectionPool urgentCalls;
    private final ConnectionPool probes;
    private boolean verified;
    private boolean ready;
    private long heardAt = Long.MIN_VALUE;
    private long readyAt = ResponseTimes.now();
    private long probedAt;
    private long fastestMillis = Long.MAX_VALUE;
    private Promise<Boolean> probe;

    /**
     * @param expectedId null for an address from the options, which is trusted
     */
    RemoteNode(CallDispatcher client, NodeAddress address, String expectedId) {
        this.client = client;
        this.address = address;
        this.expectedId = expectedId;
        calls = new ConnectionPool(client, address, client.options().getMaxConnections());
        longPolls = new ConnectionPool(client, address, client.options().getMaxConnections());
        urgentCalls = new ConnectionPool(client, address, client.options().getMaxConnections());
        probes = new ConnectionPool(client, address, 1);
        verified = isSeed();
        ready = isSeed();
    }

    NodeAddress address() {
        return address;
    }

    public String url() {
        return address.url();
    }

    boolean isSeed() {
        return expectedId == null;
    }

    boolean canBe(String id) {
        return isSeed() || expectedId.equals(id);
    }

    boolean isVerified() {
        return verified;
    }

    boolean isReady() {
        return ready;
    }

    /** Long polls must not block the write that they wait for, and urgent calls must not queue behind other calls. */
    ConnectionPool poolFor(NodeRequest<?> request) {
        if (request.urgent) {
            return urgentCalls;
        }
        return request.waitMillis > 0 ? longPolls : calls;
    }

    void onResponse(long sentAt) {
        heardAt = ResponseTimes.now();
        fastestMillis = Math.min(fastestMillis, heardAt - sentAt);
    }

    /** Returns how long a silence of this node is normal. A node in another region needs longer than the average. */
    long patienceMillis() {
        return client.times().patienceMillis() + roundTripMillis();
    }

    private long roundTripMillis() {
        return fastestMillis > MAX_ROUND_TRIP_MILLIS ? 0 : fastestMillis;
    }

    /** Keeps calls away from this node until a probe finds it ready. */
    public void suspect() {
        ready = false;
    }

    /** Another program may take over the address of a node that has stopped. */
    void onConnectionFailure() {
        ready = false;
        verified = isSeed();
    }

    boolean isSilent() {
        return heardAt < ResponseTimes.now() - patienceMillis();
    }

    /** Returns whether the node answers promptly, and suspects it otherwise. Concurrent callers share one probe. */
    Future<Boolean> probe() {
        if (client.isClosed()) {
            return Future.succeededFuture(false);
        }
        if (probe != null) {
            return probe.future();
        }
        Promise<Boolean> answered = Promise.promise();
        probe = answered;
        probedAt = ResponseTimes.now();
        NodeExchange exchange =
                new NodeExchange(probes, () -> new RequestOptions().setURI("/health/ready"), null, MAX_PROBE_BYTES);
        long verdict = client.context().setTimer(patienceMillis(), id -> {
            boolean heard = heardAt >= probedAt;
            ready &= heard;
            answered.tryComplete(heard);
        });
        long limit = client.context().setTimer(PROBE_TIMEOUT_MILLIS, id -> exchange.abort(new TimeoutException()));
        exchange.start().onComplete(response -> {
            client.context().cancelTimer(verdict);
            client.context().cancelTimer(limit);
            probe = null;
            if (response.succeeded()) {
                onProbed(response.result());
                client.times().recordProbe(ResponseTimes.now() - probedAt - roundTripMillis());
            } else {
                onConnectionFailure();
            }
            answered.tryComplete(response.succeeded());
        });
        return answered.future();
    }

    private void onProbed(NodeResponse response) {
        onResponse(probedAt);
        verified = canBe(response.headers().get("trivet-node"));
        // A load balancer may hide the health check behind a 404.
        ready = verified && response.status() < 500;
    }

    /** Closes idle connections, and probes a suspected node. Probes become rarer while the node stays away. */
    void maintain() {
        List.of(calls, longPolls, urgentCalls, probes).forEach(ConnectionPool::closeIdle);
        long now = ResponseTimes.now();
        if (ready) {
            readyAt = now;
        } else if (now - probedAt >= Math.min(MAX_PROBE_PAUSE_MILLIS, (now - readyAt) / 10)) {
            probe();
        }
    }

    void retire() {
        List.of(calls, longPolls, urgentCalls, probes).forEach(ConnectionPool::retire);
    }
}
