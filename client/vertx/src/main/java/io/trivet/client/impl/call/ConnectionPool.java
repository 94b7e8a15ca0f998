package io.trivet.client.impl.call;

import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The connections to one address. Unlike the pool of Vert.x, it lets a request leave the queue, so that a call that
 * failed as not done is never sent later. It also opens only a few connections at a time.
 */
final class ConnectionPool {
    private static final int MAX_CONNECTING = 16;

    /** Nodes close idle connections after more than 30 s. A write that meets such a close would be in doubt. */
    private static final long MAX_IDLE_MILLIS = 25_000;

    /** All nodes fail the calls for a partition without a quorum. A new connection for each call would flood them. */
    private static final long MIN_CLOSE_INTERVAL_MILLIS = 100;

    private final NodeConnector connector;
    private final NodeAddress address;
    private final boolean loadBalancer;
    private final int limit;
    private final Set<HttpClientConnection> open = new HashSet<>();
    private final ArrayDeque<Idle> idle = new ArrayDeque<>();
    private final Set<NodeExchange> waiting = new LinkedHashSet<>();
    private int connecting;
    private long mayCloseAt;
    private boolean retired;

    private record Idle(HttpClientConnection connection, long since) {}

    ConnectionPool(CallDispatcher client, NodeAddress address, int limit) {
        this.connector = client.connector();
        this.loadBalancer = client.options().isLoadBalancer();
        this.address = address;
        this.limit = limit;
    }

    void acquire(NodeExchange exchange) {
        if (idle.isEmpty()) {
            waiting.add(exchange);
            grow();
        } else {
            exchange.sendOn(idle.pop().connection());
        }
    }

    void withdraw(NodeExchange exchange) {
        waiting.remove(exchange);
    }

    /** Behind a load balancer, only a new connection can get past a failing node. */
    void release(HttpClientConnection connection, NodeResponse response) {
        if (response.headers().contains(HttpHeaders.CONNECTION, HttpHeaders.CLOSE, true)) {
            connection.close();
        } else if (loadBalancer && response.isNodeFailure() && ResponseTimes.now() >= mayCloseAt) {
            mayCloseAt = ResponseTimes.now() + MIN_CLOSE_INTERVAL_MILLIS;
            connection.close();
        } else {
            offer(connection);
        }
    }

    private void offer(HttpClientConnection connection) {
        if (!open.contains(connection)) {
            return;
        }
        if (!waiting.isEmpty()) {
            NodeExchange next = waiting.iterator().next();
            waiting.remove(next);
            next.sendOn(connection);
        } else if (retired) {
            connection.close();
        } else {
            idle.push(new Idle(connection, ResponseTimes.now()));
        }
    }

    boolean isExhausted() {
        return idle.isEmpty() && open.size() + connecting >= limit;
    }

    private void grow() {
        while (connecting < Math.min(MAX_CONNECTING, waiting.size()) && open.size() + connecting < limit) {
            connecting++;
            connector.connect(address).onComplete(this::onConnected, this::onConnectFailed);
        }
    }

    private void onConnected(HttpClientConnection connection) {
        connecting--;
        open.add(connection);
        // The request in progress gets the failure too.
        connection.exceptionHandler(failure -> connection.close());
        connection.closeHandler(closed -> {
            open.remove(connection);
            idle.removeIf(entry -> entry.connection() == connection);
            grow();
        });
        offer(connection);
        grow();
    }

    private void onConnectFailed(Throwable cause) {
        connecting--;
        List<NodeExchange> failed = List.copyOf(waiting);
        waiting.clear();
        failed.forEach(exchange -> exchange.abort(cause));
    }

    void closeIdle() {
        while (!idle.isEmpty()
                && (retired || ResponseTimes.now() - idle.getLast().since() > MAX_IDLE_MILLIS)) {
            idle.removeLast().connection().close();
        }
    }

    /** Closes each connection as soon as it is idle. */
    void retire() {
        retired = true;
        closeIdle();
    }
}
