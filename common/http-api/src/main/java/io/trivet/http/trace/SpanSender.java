package io.trivet.http.trace;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.common.Clock;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.routing.RequestTimeline.Phase;
import io.trivet.http.backend.FinishedRequest;
import io.vertx.core.MultiMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.logging.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Builds the spans of finished requests. The SDK sends them on its own thread, and drops them if its queue is full.
 * No other class of a node may name OpenTelemetry, so that a node without tracing loads none of it.
 */
final class SpanSender {
    private static final Logger SDK_LOG = Logger.getLogger("io.opentelemetry");
    private static final long FLUSH_NANOS = 2_000_000_000;

    private final OpenTelemetrySdk sdk;
    private final IntFunction<String> workerNames;

    static {
        SDK_LOG.setUseParentHandlers(false);
        SDK_LOG.addHandler(new SLF4JBridgeHandler());
    }

    SpanSender(String node, IntFunction<String> workerNames) {
        this.workerNames = workerNames;
        this.sdk = AutoConfiguredOpenTelemetrySdk.builder()
                .addPropertiesSupplier(
                        () -> Map.of("otel.service.name", "trivet", "otel.exporter.otlp.protocol", "http/protobuf"))
                .addPropertiesCustomizer(set -> Map.of("otel.metrics.exporter", "none", "otel.logs.exporter", "none"))
                .addResourceCustomizer((resource, set) ->
                        resource.toBuilder().put("service.instance.id", node).build())
                .disableShutdownHook()
                .build()
                .getOpenTelemetrySdk();
    }

    /** Returns the id of the trace, if the sampler has chosen the request. */
    Optional<String> send(FinishedRequest request, FinishedRequest.Timing timing) {
        long clockOffset = Clock.getDefault().now() - System.nanoTime();
        Context caller =
                sdk.getPropagators().getTextMapPropagator().extract(Context.root(), timing.headers(), MultiMap::get);
        String name = timing.method() + " " + request.route();
        Span span = start(name, SpanKind.SERVER, caller, clockOffset + timing.startNanos());
        if (!span.isRecording()) {
            return Optional.empty();
        }
        timing.timeline().longestFirst().forEach(phase -> send(phase, caller.with(span), clockOffset));
        span.setAttribute("http.request.method", timing.method())
                .setAttribute("http.route", request.route())
                .setAttribute("http.response.status_code", request.status())
                .setAttribute("client.address", request.address())
                .setAttribute("user.name", request.user())
                .setAttribute("trivet.key", request.firstKey())
                .setAttribute("trivet.bytes", request.bytes())
                .setStatus(request.status() >= 500 ? StatusCode.ERROR : StatusCode.UNSET)
                .end(clockOffset + timing.startNanos() + request.micros() * 1_000, NANOSECONDS);
        return Optional.of(span.getSpanContext().getTraceId());
    }

    private void send(Phase phase, Context parent, long clockOffset) {
        Span span = start(phase.name(), SpanKind.INTERNAL, parent, clockOffset + phase.startNanos());
        if (phase.worker() != RequestTimeline.NO_WORKER) {
            span.setAttribute("trivet.worker", workerNames.apply(phase.worker()))
                    .setAttribute("trivet.outcome", phase.outcome())
                    .setStatus(phase.outcome().equals(RequestTimeline.SERVED) ? StatusCode.UNSET : StatusCode.ERROR);
        }
        span.end(clockOffset + phase.startNanos() + phase.nanos(), NANOSECONDS);
    }

    private Span start(String name, SpanKind kind, Context parent, long epochNanos) {
        return sdk.getTracer("io.trivet")
                .spanBuilder(name)
                .setSpanKind(kind)
                .setParent(parent)
                .setStartTimestamp(epochNanos, NANOSECONDS)
                .startSpan();
    }

    /** Blocks for a short time, to send the last spans. */
    boolean close() {
        return sdk.shutdown().join(FLUSH_NANOS, NANOSECONDS).isSuccess();
    }
}
