package io.trivet.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/**
 * The Prometheus metrics of one node. Registering the same name and labels twice yields the same metric.
 *
 * <p>Labels are passed as alternating names and values. The values must come from a small fixed set, never from user
 * input.
 */
public final class Metrics {
    private static final String PREFIX = "trivet.";

    /** Timers use fixed buckets, because percentiles cannot be aggregated across nodes. */
    private static final Duration[] BUCKETS = {
        Duration.ofNanos(500_000),
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(20),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(200),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(2),
        Duration.ofSeconds(5)
    };

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /**
     * @param node the value of the {@code node} label on every metric
     */
    public Metrics(String node) {
        registry.config().commonTags("node", node);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
    }

    public Counter counter(String name, String help, String... labels) {
        return Counter.builder(PREFIX + name).description(help).tags(labels).register(registry);
    }

    /** Exports an existing counter. */
    public void functionCounter(String name, String help, DoubleSupplier count, String... labels) {
        // The registry holds only a weak reference to the source, but a strong one to the function.
        FunctionCounter.builder(PREFIX + name, count, source -> count.getAsDouble())
                .description(help)
                .tags(labels)
                .register(registry);
    }

    /** The value must be safe to read on the thread that handles a scrape. */
    public void gauge(String name, String help, DoubleSupplier value, String... labels) {
        Gauge.builder(PREFIX + name, value, DoubleSupplier::getAsDouble)
                .description(help)
                .tags(labels)
                .strongReference(true)
                .register(registry);
    }

    /** Returns a function that replaces all series of a gauge. Its argument has a value for each list of labels. */
    public Consumer<Map<List<String>, Long>> changingGauges(String name, String help) {
        MultiGauge gauges = MultiGauge.builder(PREFIX + name).description(help).register(registry);
        return values -> {
            List<MultiGauge.Row<?>> rows = new ArrayList<>();
            values.forEach(
                    (labels, value) -> rows.add(MultiGauge.Row.of(Tags.of(labels.toArray(String[]::new)), value)));
            gauges.register(rows, true);
        };
    }

    public Timer timer(String name, String help, String... labels) {
        return Timer.builder(PREFIX + name)
                .description(help)
                .tags(labels)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    public Collection<Gauge> findGauges(String name) {
        return registry.find(PREFIX + name).gauges();
    }

    /** Adds up all series of a {@link #functionCounter}. */
    public double sumOfCounters(String name) {
        return registry.find(PREFIX + name).functionCounters().stream()
                .mapToDouble(FunctionCounter::count)
                .sum();
    }

    /** Returns all metrics in Prometheus' text format. */
    public String scrape() {
        return registry.scrape();
    }
}
