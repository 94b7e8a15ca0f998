package io.trivet.client.impl.call;

import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.metrics.ClientMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import java.util.function.Supplier;

/** Reports whole calls to the metrics of Vert.x. The single attempts appear among the HTTP client metrics. */
final class CallMetrics<M> {
    private final ClientMetrics<M, ?, ?> metrics;

    private CallMetrics(ClientMetrics<M, ?, ?> metrics) {
        this.metrics = metrics;
    }

    static CallMetrics<?> create(VertxMetrics vertxMetrics, NodeAddress address, String name) {
        if (vertxMetrics == null) {
            return new CallMetrics<>(null);
        }
        return new CallMetrics<>(vertxMetrics.createClientMetrics(
                SocketAddress.inetSocketAddress(address.port(), address.host()), "trivet", name));
    }

    <T> Future<T> measure(String operation, Supplier<Future<T>> call) {
        if (metrics == null) {
            return call.get();
        }
        M metric = metrics.init();
        metrics.requestBegin(metric, operation, null);
        metrics.requestEnd(metric);
        return call.get().onComplete(result -> {
            if (result.succeeded()) {
                metrics.responseBegin(metric, null);
                metrics.responseEnd(metric);
            } else {
                metrics.requestReset(metric);
            }
        });
    }

    void close() {
        if (metrics != null) {
            metrics.close();
        }
    }
}
